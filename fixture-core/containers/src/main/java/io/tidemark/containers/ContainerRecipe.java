package io.tidemark.containers;

import com.github.dockerjava.api.DockerClient;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/** Describes the container of a node: its program, its files, its network and its ports. */
record ContainerRecipe(String name, ContainerOptions options, NodeSpec spec, ClusterStorage storage) {
    /**
     * Copies what the program needs, and returns its container without starting it.
     *
     * @param setup what the program reads first
     */
    GenericContainer<?> prepare(byte[] setup, PublishedPorts ports) throws IOException {
        JvmCommand command = JvmCommand.ofNode(
                        name,
                        storage.folder(),
                        options.program(),
                        storage.write(setupFile(), setup),
                        Integer.toString(ports.controlPort()))
                .withPluginsOf(spec.properties());
        storage.addLibraries(command.classPath());
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(options.image()));
        if (options.network() != null) {
            container.withNetwork(options.network()).withNetworkAliases(options.hostOf(spec.nodeId()));
        }
        options.change().accept(container);
        storage.applyTo(container);
        ports.applyTo(container);
        return container
                .withCommand(new ContainerCommand(command).arguments())
                .withCreateContainerCmdModifier(create -> create.withEntrypoint("java"))
                .withStartupCheckStrategy(new NoCheck())
                .waitingFor(new NoWait());
    }

    /** Deletes the setup from the folder of the cluster, where it stays if the program has not read it. */
    void deleteSetup() throws IOException {
        Files.deleteIfExists(storage.folder().resolve(setupFile()));
    }

    private String setupFile() {
        return ".setup-of-node-" + spec.nodeId();
    }

    /** The test notices itself if the container ends. Testcontainers would only check one container in each second. */
    private static final class NoCheck extends StartupCheckStrategy {
        @Override
        public boolean waitUntilStartupSuccessful(GenericContainer<?> container) {
            return true;
        }

        @Override
        public StartupStatus checkStartupState(DockerClient client, String containerId) {
            return StartupStatus.SUCCESSFUL;
        }
    }

    /** The node itself says when it is ready. Testcontainers would wait for its ports before that. */
    private static final class NoWait extends AbstractWaitStrategy {
        @Override
        protected void waitUntilReady() {}
    }
}
