package io.tidemark.internal.nodes.backends.process;

import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each node in a JVM of its own. {@code kill} is then a real SIGKILL, and {@code pause} a real SIGSTOP.
 *
 * <p>A power loss affects only data that was written since the last start of the node. Data that an earlier run has
 * written and not forced is kept. Other faults work as with {@link io.tidemark.internal.nodes.backends.InProcessBackend}, which runs the
 * node inside the process.
 *
 * <pre>{@code
 * BackendNode node = new ProcessBackend().create(spec, listener);
 * node.start().get();
 * }</pre>
 */
public final class ProcessBackend implements NodeRunner {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessBackend.class);

    @Override
    public String name() {
        return "processes";
    }

    @Override
    public boolean noticesCrashes() {
        return true;
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> capabilities = EnumSet.allOf(Capability.class);
        if (!Shell.isPresent()) {
            capabilities.remove(Capability.PAUSE);
        }
        return Collections.unmodifiableSet(capabilities);
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        BrokerConfig config = BrokerConfig.of(spec.properties(), BrokerConfig.UnknownNames.REJECT);
        String name = nameOf(config);
        ClassArchive archive = new ClassArchive(
                Path.of(System.getProperty("java.io.tmpdir")),
                JvmCommand.ofNode(name, folder(config))
                        .withPluginsOf(spec.properties())
                        .withOptions("-Djava.net.preferIPv6Addresses="
                                + (InetAddress.getLoopbackAddress() instanceof Inet6Address)));
        ProcessNode node = new ProcessNode(
                name, spec, (setup, lineListener) -> launch(archive.prepare(), setup, lineListener), listener);
        node.started().thenRunAsync(archive::onStarted);
        return node;
    }

    private static NodeProcess launch(JvmCommand command, byte[] setup, Consumer<String> lineListener) {
        JvmProcess process = JvmProcess.start(command, lineListener);
        try {
            process.input().write(setup);
            process.input().flush();
        } catch (IOException e) {
            // It has exited already, which fails the start of the node.
            LOG.debug("{} does not read its configuration", command.name(), e);
        }
        return process;
    }

    /** Returns the name of a node in messages, for example {@code broker 1}. */
    public static String nameOf(BrokerConfig config) {
        return (config.isBroker() ? "broker " : "controller ") + config.nodeId();
    }

    /** Returns the folder that contains the node's own folder, and creates it if necessary. */
    public static Path folder(BrokerConfig config) {
        Path own = config.metadataLogDir().toAbsolutePath();
        Path parent = own.getParent();
        try {
            return Files.createDirectories(parent == null ? own : parent);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create a folder for node " + config.nodeId(), e);
        }
    }
}
