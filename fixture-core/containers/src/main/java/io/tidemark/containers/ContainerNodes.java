package io.tidemark.containers;

import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend;
import io.tidemark.internal.nodes.backends.apache.KafkaCapabilities;
import io.tidemark.internal.nodes.backends.process.ProcessBackend;
import io.tidemark.internal.nodes.backends.process.ProcessNode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs each node of a {@link ContainerBackend} in a container of its own. Apart from kills and pauses, it works as {@link ProcessBackend}
 * does, or as {@link ApacheKafkaBackend} if the containers run Apache Kafka. Thread-safe.
 */
final class ContainerNodes implements NodeRunner {
    /** A port that is only open on the loopback address of the container cannot be published. */
    private static final String ANY_HOST = "0.0.0.0";

    private static final String NO_FILES = Capability.FILES
            + " is not possible here, because the containers do not share the folder of the cluster with this machine."
            + " On Linux and macOS, choose a directory() that the engine sees; otherwise run the nodes in processes";

    private final ContainerOptions options;
    private final NodeRoutes routes = new NodeRoutes();
    private final FolderSharing sharing;
    private final KafkaCapabilities ofApacheKafka = new KafkaCapabilities(true);
    /** Null before the first node is created, and after the end of the cluster. */
    private volatile @Nullable ClusterStorage storage;

    ContainerNodes(ContainerOptions options, FolderSharing sharing) {
        this.sharing = sharing;
        this.options = options;
    }

    @Override
    public String name() {
        return options.isApacheKafka() ? "apache-kafka-containers" : "containers";
    }

    @Override
    public boolean noticesCrashes() {
        return !options.isApacheKafka();
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> all =
                options.isApacheKafka() ? EnumSet.copyOf(ofApacheKafka.all()) : EnumSet.allOf(Capability.class);
        // The engine holds the ports.
        all.remove(Capability.ADDRESS_FAULTS);
        if (copiesFiles()) {
            all.remove(Capability.FILES);
        }
        return Collections.unmodifiableSet(all);
    }

    @Override
    public String limitation() {
        return Stream.of(options.isApacheKafka() ? ofApacheKafka.limitation() : "", copiesFiles() ? NO_FILES : "")
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.joining(". "));
    }

    @Override
    public BackendNode create(NodeSpec declared, NodeListener listener) {
        BrokerConfig config = BrokerConfig.of(declared.properties(), BrokerConfig.UnknownNames.REJECT);
        ofApacheKafka.restrictTo(config);
        String name = ProcessBackend.nameOf(config);
        ClusterStorage files = storageAt(ProcessBackend.folder(config));
        NodeSpec spec = TokenKeys.copy(files.addNode(declared, config.metadataLogDir()), files);
        ProcessNode node = new ProcessNode(
                name,
                spec.listeningAt((boundName, address) -> ANY_HOST + ":" + HostPort.portOf(address)),
                (setup, lineListener) -> {
                    NodeContainer container =
                            new NodeContainer(new ContainerRecipe(name, options, spec, files), routes);
                    container.launch(setup, lineListener);
                    return container;
                },
                listener);
        routes.add(spec.nodeId(), node);
        return node;
    }

    private synchronized ClusterStorage storageAt(Path folder) {
        ClusterStorage files = storage;
        if (files == null || !files.isAt(folder)) {
            releaseCluster();
            files = ClusterStorage.open(options.image(), folder, sharing);
            storage = files;
        }
        return files;
    }

    @Override
    public void forget(int nodeId) {
        routes.remove(nodeId);
        ClusterStorage files = storage;
        if (files != null) {
            files.removeNode(nodeId);
        }
    }

    @Override
    public boolean copiesFiles() {
        ClusterStorage files = storage;
        return files != null && !files.isShared();
    }

    @Override
    public void copyFiles(Path path) {
        ClusterStorage files = storage;
        if (files != null) {
            files.copyHere(path);
        }
    }

    @Override
    public synchronized void releaseCluster() {
        ClusterStorage files = storage;
        storage = null;
        if (files != null) {
            files.close();
        }
    }
}
