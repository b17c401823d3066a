package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests where the nodes of declared clusters run, by the child processes of this JVM. */
@Isolated
class BackendChoiceIT {
    /**
     * Waits until there is this number of node processes. The shells beside them have another command. After the first
     * start, another Java process archives the classes of nodes and then ends.
     */
    private static void awaitNodeProcesses(long count) {
        await("%d processes of nodes".formatted(count))
                .atMost(Duration.ofSeconds(60))
                .until(() -> ProcessHandle.current()
                                .children()
                                .filter(child ->
                                        child.info().command().orElse("").matches(".*java(\\.exe)?"))
                                .count()
                        == count);
    }

    @Test
    void aMatrixRunsATestOnEachBackend() {
        InnerRun.of(EachBackend.class).passed(2);
    }

    static class EachBackend {
        @ClusterMatrix(backends = {BackendType.IN_JVM, BackendType.PROCESSES})
        void runs(Cluster cluster, TestInfo test) {
            assertThat(cluster.brokers()).hasSize(1);
            awaitNodeProcesses(test.getDisplayName().contains("backend=processes") ? 2 : 0);
        }
    }

    @Test
    void aParameterOfTheRunIsForClustersThatChooseNone() {
        InnerRun.with(BackendType.PROPERTY, "processes", OneOfEach.class).passed(2);
    }

    static class OneOfEach {
        @Test
        @KafkaCluster(combined = true)
        void withoutAChoice(Cluster cluster) {
            awaitNodeProcesses(1);
        }

        @Test
        @KafkaCluster(backend = BackendType.IN_JVM)
        void withAChoice(Cluster cluster) {
            awaitNodeProcesses(0);
        }
    }

    @Test
    void aTestThatNeedsMoreThanTheBackendOfTheRunIsAborted() {
        try (Cluster running =
                Cluster.builder().backend(BackendType.IN_JVM).brokers(2).start()) {
            System.setProperty(ExistingClusterBackend.PROPERTY, running.bootstrapServers());

            InnerRun.with(BackendType.PROPERTY, "running", OnARunningCluster.class)
                    .ended(1, 0, 3);
            InnerRun.with(BackendType.PROPERTY, "running", SharesATopic.class, DeclaresItToo.class)
                    .passed(3);
            InnerRun.with(BackendType.PROPERTY, "running", RefusedAtItsEnd.class, ClusterInCode.class, Pair.class)
                    .ended(0, 0, 3);
            // Build tools report tests, and not the class around them.
            InnerRun.with(BackendType.PROPERTY, "running", RefusedClass.class, RefusedBeforeItsTests.class)
                    .ended(0, 0, 4);
            // The test has chosen what cannot work, so it is wrong on every run.
            assertThat(InnerRun.of(ChoosesTheRunningCluster.class).failure())
                    .isInstanceOf(UnsupportedByBackendException.class);
        } finally {
            System.clearProperty(ExistingClusterBackend.PROPERTY);
        }
    }

    static class OnARunningCluster {
        @Test
        @KafkaCluster(topics = @Topic(name = "orders"))
        void usesIt(Cluster cluster) {
            assertThat(cluster.topics()).contains("orders");
        }

        @Test
        @KafkaCluster
        void killsABroker(Cluster cluster) {
            cluster.broker(1).kill();
        }

        @Test
        @KafkaCluster(brokers = 3)
        void needsAnotherBroker(Cluster cluster) {}

        @Test
        void needsAConfig(@KafkaCluster(config = "num.partitions=3") Cluster cluster) {}
    }

    @KafkaCluster(shared = true, topics = @Topic(name = "orders"))
    static class SharesATopic {
        @RepeatedTest(2)
        void usesIt(Cluster cluster) {
            assertThat(cluster.topics()).contains("orders");
        }
    }

    @KafkaCluster(topics = @Topic(name = "orders"))
    static class DeclaresItToo {
        @Test
        void usesIt(Cluster cluster) {
            assertThat(cluster.topics()).contains("orders");
        }
    }

    @KafkaCluster
    static class RefusedAtItsEnd {
        @Test
        void passes() {}

        @AfterEach
        void stopABroker(Cluster cluster) {
            cluster.broker(1).stop();
        }
    }

    static class Pair {
        @Test
        @KafkaCluster(name = "europe")
        @KafkaCluster(name = "asia")
        void mirrors() {}
    }

    @KafkaCluster(brokers = 3)
    static class RefusedClass {
        @BeforeAll
        static void doesNotRun() {
            throw new IllegalStateException("There is no cluster");
        }

        @Test
        void first() {}

        @Test
        void second() {}

        @AfterAll
        static void doesNotRunEither() {
            throw new IllegalStateException("There was no cluster");
        }
    }

    @KafkaCluster
    static class RefusedBeforeItsTests {
        @BeforeAll
        static void stopABroker(Cluster cluster) {
            cluster.broker(1).stop();
        }

        @Test
        void first() {}

        @Test
        void second() {}
    }

    @ExtendWith(UnsupportedTestExtension.class)
    static class ClusterInCode {
        @Test
        void killsABroker() {
            try (Cluster cluster =
                    Cluster.builder().backend(BackendType.RUNNING).start()) {
                cluster.broker(1).kill();
            }
        }
    }

    static class ChoosesTheRunningCluster {
        @Test
        @KafkaCluster(backend = BackendType.RUNNING)
        void killsABroker(Cluster cluster) {
            cluster.broker(1).kill();
        }
    }

    @Test
    void anUnknownBackendIsRefused() {
        assertThat(InnerRun.with(BackendType.PROPERTY, "docker", OneOfEach.class)
                        .failure())
                .hasMessageContaining(
                        "There is no backend [docker]: set tidemark.backend to one of [in-jvm, processes");
    }
}
