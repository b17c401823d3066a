package io.tidemark.dropin.hooks;

import io.tidemark.dropin.fixtures.ContainerCalls;
import io.tidemark.dropin.fixtures.DockerCalls;
import io.tidemark.dropin.patch.Diversion;
import io.tidemark.dropin.patch.Patch;
import io.tidemark.dropin.patch.Patcher;
import java.util.List;

/** The changes to the containers of Testcontainers. */
final class ContainerPatches {
    private static final String CONTAINERS = "org.testcontainers.containers";

    private ContainerPatches() {}

    /** A type comes after those that it extends, because defining it loads them. */
    static List<Patch> of(Patcher patcher) {
        if (!patcher.has(CONTAINERS + ".KafkaContainer")
                && !patcher.has("org.testcontainers.kafka.KafkaContainer")
                && !patcher.has("org.testcontainers.redpanda.RedpandaContainer")
                && !patcher.has("io.strimzi.test.container.StrimziKafkaContainer")) {
            return List.of();
        }
        Patch.Edit ofContainer = Diversion.ifPresent(
                ContainerCalls.class,
                "toString",
                "isCreated",
                "isRunning",
                "isHealthy",
                "getHost",
                "getDockerImageName",
                "getDockerClient",
                "getCurrentContainerInfo",
                "getLogs",
                "followOutput",
                "execInContainer",
                "execInContainerWithUser",
                "copyFileToContainer",
                "copyFileFromContainer");
        return List.of(
                Patch.of(
                        CONTAINERS,
                        "ContainerState",
                        "BindMode",
                        ofContainer,
                        Diversion.to(ContainerCalls.class, "getMappedPort")),
                Patch.of(CONTAINERS, "Container", "BindMode", ofContainer),
                Patch.of(
                                CONTAINERS,
                                "GenericContainer",
                                "BindMode",
                                ofContainer,
                                Diversion.to(ContainerCalls.class, "start", "stop", ContainerCalls.BEFORE_REAL_START))
                        .using(
                                "containerId",
                                "containerInfo",
                                "createContainerCmdModifiers",
                                "copyToFileContainerPathMap",
                                "configure()",
                                "containerIsStarted()",
                                "containerIsStopping()",
                                "containerIsStopped()"),
                Patch.of(
                        CONTAINERS,
                        "KafkaContainer",
                        "BindMode",
                        Diversion.ifPresent(ContainerCalls.class, "containerIsStarted")),
                Patch.of(
                        "org.testcontainers.shaded.com.github.dockerjava.core",
                        "DockerClientImpl",
                        "SSLConfig",
                        Diversion.ifPresent(
                                DockerCalls.class,
                                "pauseContainerCmd",
                                "unpauseContainerCmd",
                                "killContainerCmd",
                                "stopContainerCmd",
                                "startContainerCmd",
                                "restartContainerCmd",
                                "inspectContainerCmd",
                                "logContainerCmd",
                                "execCreateCmd")),
                Patch.of(
                        "org.testcontainers.junit.jupiter",
                        "TestcontainersExtension",
                        "Testcontainers",
                        Diversion.ifPresent(ContainerCalls.class, "isDockerAvailable")));
    }
}
