package io.tidemark.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import io.tidemark.backend.NodeSpec;
import io.tidemark.backend.process.JvmCommand;
import io.tidemark.node.ClusterListeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * Describes the container of a node: the jars that this JVM uses for nodes, the folder of the cluster at the same path as
 * on this machine, and each port published on the loopback address of this machine with the same number.
 */
record ContainerRecipe(String name, ContainerOptions options, NodeSpec spec, Path folder) {
    /**
     * @param setupFile the file that the program reads first, in the shared folder
     * @param controlPort the port at which the test controls the program
     */
    GenericContainer<?> container(Path setupFile, int controlPort) {
        JvmCommand command = JvmCommand.ofNode(
                        name, folder, options.program(), setupFile.toString(), Integer.toString(controlPort))
                .withPluginsOf(spec.properties());
        ContainerCommand inContainer = ContainerCommand.of(command);
        List<Mount> mounts = new ArrayList<>(inContainer.mounts());
        mounts.add(ContainerCommand.mount(folder, folder.toString()));
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(options.image()));
        if (options.network() != null) {
            container.withNetwork(options.network()).withNetworkAliases(options.hostOf(spec.nodeId()));
        }
        Set<Integer> ports = new TreeSet<>(spec.ports());
        ports.add(controlPort);
        options.change().accept(container);
        return container
                .withCommand(inContainer.arguments().toArray(String[]::new))
                .withCreateContainerCmdModifier(create -> configure(create, mounts, ports))
                .withStartupCheckStrategy(new NoCheck())
                .waitingFor(new NoWait());
    }

    private void configure(CreateContainerCmd create, List<Mount> mounts, Set<Integer> ports) {
        Objects.requireNonNull(create.getHostConfig())
                .withMounts(mounts)
                // SELinux would refuse the access to the mounts, or change the labels of the user's files.
                .withSecurityOpts(List.of("label=disable"))
                .withPortBindings(ports.stream()
                        .map(port -> new PortBinding(
                                Binding.bindIpAndPort(ClusterListeners.HOST, port), new ExposedPort(port)))
                        .toList());
        create.withExposedPorts(ports.stream().map(ExposedPort::new).toList()).withEntrypoint("java");
        String owner = owner();
        if (!owner.isEmpty()) {
            create.withUser(owner);
        }
    }

    /**
     * Returns the user and the group of the shared folder, so that this JVM can delete the files of the node. Empty if the
     * engine or the system assigns the files to this user anyway.
     */
    private String owner() {
        List<String> security = DockerClientFactory.instance().getInfo().getSecurityOptions();
        if (security != null && security.contains("name=rootless")) {
            return "";
        }
        try {
            Map<String, Object> attributes = Files.readAttributes(folder, "unix:uid,gid");
            return attributes.get("uid") + ":" + attributes.get("gid");
        } catch (UnsupportedOperationException | IOException e) {
            return "";
        }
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
