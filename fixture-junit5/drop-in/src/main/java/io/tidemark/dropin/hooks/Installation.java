package io.tidemark.dropin.hooks;

import io.tidemark.dropin.fixtures.ContainerCalls;
import io.tidemark.dropin.fixtures.Refusal;
import io.tidemark.dropin.fixtures.SpringCalls;
import io.tidemark.dropin.fixtures.StrimziCalls;
import io.tidemark.dropin.patch.Diversion;
import io.tidemark.dropin.patch.JUnitEdits;
import io.tidemark.dropin.patch.Patch;
import io.tidemark.dropin.patch.Patcher;
import java.io.IOException;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Lists the patches, and applies each of them once to the class loader of the drop-in. */
final class Installation {
    private static final String SPRING = "org.springframework.kafka.test";
    private static final String CONTAINERS = "org.testcontainers.containers";
    private static final String STRIMZI = "io.strimzi.test.container";
    private static final String HOOKS = Installation.class.getPackageName();

    private static final Patcher PATCHER = new Patcher(Installation.class.getClassLoader());
    private static final Set<String> PATCHED = new HashSet<>();

    private Installation() {}

    /** Replaces the fixtures on the class path. */
    static synchronized void ofFixtures() {
        if (!PATCHED.add(HOOKS) || !isOn()) {
            return;
        }
        List<Patch> patches = new ArrayList<>(ofSpring());
        patches.addAll(ofContainers());
        patches.forEach(Installation::apply);
    }

    /** Puts the drop-in around the tests of Jupiter. */
    static synchronized void ofJupiter() {
        if (isOn()) {
            apply(Patch.of(
                    "org.junit.jupiter.engine.extension",
                    "MutableExtensionRegistry",
                    "ExtensionRegistry",
                    JUnitEdits.defaultExtension(HOOKS + ".JupiterHook")));
        }
    }

    /** Puts the drop-in around the tests of JUnit 4, unless that belongs to a parent loader, which cannot see this one. */
    static synchronized void ofJUnit4() {
        if (isOn() && PATCHER.defines("org.junit.runners.MethodSorters")) {
            apply(Patch.of(
                    "org.junit.runners",
                    "ParentRunner",
                    "MethodSorters",
                    JUnitEdits.aroundEachTest(HOOKS + ".JUnit4Hook")));
        }
    }

    private static List<Patch> ofSpring() {
        Diversion ofAll = Diversion.to(SpringCalls.class, "afterPropertiesSet", "destroy");
        Patch.Edit[] withZooKeeper = {
            ofAll,
            Diversion.to(
                    SpringCalls.class,
                    "bounce",
                    "restart",
                    "getBrokerAddress",
                    "getKafkaServer",
                    "getKafkaServers",
                    "getZkPort",
                    "getZookeeper",
                    "getZooKeeperClient",
                    "getZookeeperConnectionString"),
            Diversion.ofField(SpringCalls.class, "addTopics", "zookeeper")
        };
        if (!PATCHER.has(SPRING + ".EmbeddedKafkaKraftBroker")) {
            // Up to 3.0, there is one class. Later, it is the interface of the two below.
            return List.of(
                    Patch.of(SPRING, "EmbeddedKafkaBroker", "EmbeddedKafkaBroker$EmbeddedZookeeper", withZooKeeper));
        }
        return List.of(
                Patch.of(SPRING, "EmbeddedKafkaZKBroker", "EmbeddedKafkaBroker", withZooKeeper),
                Patch.of(
                        SPRING,
                        "EmbeddedKafkaKraftBroker",
                        "EmbeddedKafkaBroker",
                        ofAll,
                        Diversion.to(SpringCalls.class, "getBrokersAsString", "getCluster"),
                        Diversion.ofField(SpringCalls.class, "addTopics", "cluster")));
    }

    /** A type comes after those that it extends, because defining it loads them. */
    private static List<Patch> ofContainers() {
        if (!PATCHER.has(CONTAINERS + ".KafkaContainer")
                && !PATCHER.has("org.testcontainers.kafka.KafkaContainer")
                && !PATCHER.has(STRIMZI + ".StrimziKafkaContainer")) {
            return List.of();
        }
        Diversion ofContainer = Diversion.to(
                ContainerCalls.class,
                "start",
                "stop",
                "toString",
                "isCreated",
                "isRunning",
                "isHealthy",
                "getHost",
                "getMappedPort",
                "getDockerImageName",
                "getDockerClient",
                "getContainerInfo",
                "getCurrentContainerInfo",
                "getLogs",
                "followOutput",
                "execInContainer",
                "execInContainerWithUser",
                "copyFileToContainer",
                "copyFileFromContainer");
        return List.of(
                Patch.of(CONTAINERS, "ContainerState", "BindMode", ofContainer),
                Patch.of(CONTAINERS, "Container", "BindMode", ofContainer),
                Patch.of(CONTAINERS, "GenericContainer", "BindMode", ofContainer),
                Patch.of(
                        "org.testcontainers.junit.jupiter",
                        "TestcontainersExtension",
                        "Testcontainers",
                        Diversion.to(ContainerCalls.class, "isDockerAvailable")),
                Patch.of(
                        STRIMZI,
                        "StrimziKafkaContainer",
                        "WaitException",
                        Diversion.to(
                                StrimziCalls.class,
                                "getInternalZooKeeperConnect",
                                "getBootstrapControllers",
                                "getNetworkBootstrapServers",
                                "getNetworkBootstrapControllers")),
                Patch.of(
                        STRIMZI,
                        "StrimziKafkaCluster",
                        "WaitException",
                        Diversion.to(
                                StrimziCalls.class, "start", "stop", "getZookeeper", "getInternalZooKeeperConnect")));
    }

    private static void apply(Patch patch) {
        try {
            if (PATCHED.add(patch.className())) {
                PATCHER.apply(patch);
            }
        } catch (IOException
                | ClassNotFoundException
                | UnmodifiableClassException
                | RuntimeException
                | LinkageError e) {
            throw new Refusal("change the class " + patch.className(), e.toString(), e);
        }
    }

    private static boolean isOn() {
        String value = System.getProperty(Refusal.PROPERTY, "");
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "true", "" -> true;
            case "false" -> false;
            default ->
                throw new IllegalArgumentException(
                        Refusal.PROPERTY + " cannot be [" + value + "]: set it to true or false");
        };
    }
}
