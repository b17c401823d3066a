package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs each node as a process of Apache Kafka. Its jars are in the folder that the system property
 * {@code tidemark.kafka.jars} names, by default {@code target/kafka}.
 *
 * <pre>{@code
 * BackendNode node = new ApacheKafkaBackend().create(spec, listener);
 * node.start().get();
 * }</pre>
 */
public final class ApacheKafkaBackend implements NodeRunner {
    private static final int ANY_PORT = 0;

    private final KafkaCluster cluster;
    private final KafkaCapabilities capabilities = new KafkaCapabilities(JvmProcess.canPause());

    /**
     * Creates the backend without starting anything.
     *
     * @throws IllegalStateException if the jars of Apache Kafka are missing; the message says how to get them
     */
    public ApacheKafkaBackend() {
        this(KafkaJars.folder());
    }

    /**
     * Creates the backend like {@link #ApacheKafkaBackend()}, but with the jars in the given folder.
     *
     * @throws IllegalStateException if the folder does not have the jars of one version of Apache Kafka
     */
    public ApacheKafkaBackend(Path jars) {
        this(jars, ANY_PORT);
    }

    /**
     * Creates the backend for one node in a container, where it alone uses ports.
     *
     * @param firstPort the first of the ports at which the node listens behind its proxy
     */
    ApacheKafkaBackend(Path jars, int firstPort) {
        this.cluster = new KafkaCluster(KafkaJars.in(jars), new RequestThreads(), new AtomicLong(), firstPort);
    }

    @Override
    public String name() {
        return "apache-kafka";
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.copyOf(capabilities.all());
        all.add(Capability.METRICS);
        return Collections.unmodifiableSet(all);
    }

    @Override
    public String limitation() {
        return capabilities.limitation();
    }

    @Override
    public void check(NodeSpec spec) {
        NodeFiles.check(spec, cluster.kafka());
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        ApacheKafkaNode node = new ApacheKafkaNode(cluster, spec, listener);
        capabilities.restrictTo(node.config());
        return node;
    }
}
