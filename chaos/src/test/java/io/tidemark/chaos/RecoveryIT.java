package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.PartitionHandle;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.state.TimelineEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Heals and restarts succeed in every order, beside other faults and after an interrupt. */
@Timeout(120)
class RecoveryIT {
    private static Cluster.Builder threeBrokers() {
        return Cluster.builder().brokers(3).topic("orders");
    }

    private static void send(Cluster cluster, String value) throws Exception {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            producer.send(new ProducerRecord<>("orders", 0, "key", value)).get();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void healBringsAFailedLogDirectoryOnline(boolean healsWholeCluster) throws Exception {
        try (Cluster cluster = threeBrokers().config("log.dirs", "a,b").start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.disk(1).failLogDirectory(0);
            send(cluster, "one");
            assertThat(cluster.partition("orders", 0)).eventually().hasIsr(2, 3);

            if (healsWholeCluster) {
                cluster.heal();
                cluster.awaitHealthy(Duration.ofSeconds(20));
            } else {
                chaos.heal();
            }

            assertThat(cluster.partition("orders", 0)).hasFullIsr().hasLogEndOffset(1, 1);
        }
    }

    static Stream<Named<UnaryOperator<Chaos>>> faultsOfBroker3() {
        return Stream.of(
                Named.of("kill", chaos -> chaos.kill(3)),
                Named.of("pause", chaos -> chaos.pause(3)),
                Named.of("isolate", chaos -> chaos.isolate(3)),
                Named.of("stall", chaos -> chaos.kill(3).stallReplication(3).restart(3)));
    }

    @ParameterizedTest
    @MethodSource("faultsOfBroker3")
    void healWaitsForItsOwnNodesAndLeavesTheFaultsOfOthers(UnaryOperator<Chaos> fault) {
        try (Cluster cluster = threeBrokers().start();
                Chaos ofClass = fault.apply(Chaos.on(cluster))) {
            PartitionHandle orders = cluster.partition("orders", 0);
            assertThat(orders).eventually().hasIsr(1, 2);

            try (Chaos ofTest = Chaos.on(cluster)) {
                ofTest.kill(2);
            }
            assertThat(orders).hasIsr(1, 2);

            ofClass.heal();
            assertThat(orders).hasFullIsr();
        }
    }

    @Test
    void changeIsUndoneWhenTheQuorumIsBack() {
        try (Cluster cluster = threeBrokers().start();
                Chaos outer = Chaos.on(cluster)) {
            try (Chaos inner = Chaos.on(cluster)) {
                inner.leadership().elect("orders", 0, 2);
                outer.kill(1001);
            }
            outer.heal();

            assertThat(cluster.partition("orders", 0)).hasLeader(1);
        }
    }

    @Test
    void recoverFailsWhileAReplicaOfAnotherBrokerIsMissing() {
        try (Cluster cluster = threeBrokers().start()) {
            cluster.broker(3).kill();

            assertThat(catchThrowable(() -> cluster.recover(Set.of(2), Duration.ofSeconds(1), node -> {})))
                    .hasMessageContainingAll("has not recovered 1000 ms after the heal", "broker 3");
        }
    }

    @Test
    @Tag("slow")
    void healWaitsForAFollowerThatAnotherChaosOnlyDelays() {
        try (Cluster cluster = threeBrokers().start();
                Chaos inner = Chaos.on(cluster);
                Chaos outer = Chaos.on(cluster)) {
            inner.kill(3);
            outer.requests().on("FETCH").fromNodes(3).toBroker(1).delay(Duration.ofSeconds(7));

            inner.heal();

            assertThat(cluster.partition("orders", 0)).hasFullIsr();
        }
    }

    @Test
    void brokerWhoseReadsFailKeepsFollowingTheMetadata() {
        try (Cluster cluster = Cluster.builder().topic("orders").start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.disk(1).failReads();

            cluster.node(1)
                    .awaitMetadata(
                            cluster.controller().snapshot().metadataOffset().orElseThrow() + 1, Duration.ofSeconds(20));

            assertThat(cluster.partition("orders", 0)).hasLeader(1);
        }
    }

    @Test
    void tornLogOfAKilledBrokerIsReadUpToTheDamage() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            send(cluster, "one");
            send(cluster, "two");
            cluster.broker(1).kill();
            Path log = cluster.broker(1).logDirectory().resolve("orders-0/00000000000000000000.log");
            byte[] torn = Files.readAllBytes(log);
            // The second batch keeps only its offset and its length.
            Arrays.fill(torn, torn.length / 2 + Long.BYTES + Integer.BYTES, torn.length, (byte) 0);
            Files.write(log, torn);

            assertThat(cluster.partition("orders", 0).recordsOn(1))
                    .extracting(record -> record.valueText())
                    .containsExactly("one");
        }
    }

    @Test
    @Tag("slow")
    void healReturnsIfItsBrokerCannotCopyARecordThatAnotherChaosHasDamaged() throws Exception {
        try (Cluster cluster = threeBrokers().start();
                Chaos outer = Chaos.on(cluster)) {
            try (Chaos inner = Chaos.on(cluster)) {
                inner.kill(3);
                send(cluster, "one");
                outer.disk(1).flipBit("orders", 0, 0);
            }
            assertThat(cluster).hasRunningNodes(1, 2, 3, 1001).hasUnderReplicatedPartitions("orders-0");
            assertThat(cluster.timeline())
                    .anyMatch(event -> event.kind() == TimelineEvent.Kind.WARNING
                            && event.text().contains("had not recovered"));

            outer.heal();
            assertThat(cluster).hasNoUnderReplicatedPartitions();
        }
    }

    @Test
    void healLeavesTheFaultsThatAnotherChaosHasOnTheSameNode() {
        try (Cluster cluster = Cluster.builder().topic("orders").start();
                Chaos outer = Chaos.on(cluster)) {
            Runnable write = () -> cluster.broker(1).send(KafkaRequests.produce("orders", 0, -1, -1, -1, "one"));
            outer.refuseConnections(1).disk(1).slow(Duration.ofMillis(1));

            try (Chaos inner = Chaos.on(cluster)) {
                inner.refuseConnections(1).disk(1).slow(Duration.ofMillis(2));
            }

            assertThat(catchThrowable(write::run)).hasMessageContaining("gave no answer");
            outer.acceptConnections(1);
            long delayed = cluster.broker(1).disk().triggerCount();
            write.run();
            assertThat(cluster.broker(1).disk().triggerCount()).isGreaterThan(delayed);
        }
    }

    @Test
    void combinedNodeRestartsWhileItRefusesTheConnectionsOfItsOwnBroker() throws Exception {
        try (Cluster cluster = Cluster.builder().combined(true).topic("orders").start();
                Chaos outer = Chaos.on(cluster)) {
            outer.refuseConnections(1);

            try (Chaos inner = Chaos.on(cluster)) {
                inner.stop(1);
            }
            outer.heal();

            send(cluster, "after");
            assertThat(cluster.topic("orders")).hasValues("after");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodesRestartOneByOneWithoutAQuorum(boolean isCombined) throws Exception {
        try (Cluster cluster =
                        threeBrokers().controllers(3).combined(isCombined).start();
                Chaos chaos = Chaos.on(cluster)) {
            send(cluster, "one");
            cluster.nodes().forEach(node -> chaos.killSilently(node.id()));

            for (ClusterNode node : cluster.nodes()) {
                chaos.restart(node.id());
                assertThat(node.snapshot().metadataOffset())
                        .as("the answer of %s", node)
                        .isPresent();
            }

            send(cluster, "two");
            assertThat(cluster.topic("orders")).hasValues("one", "two");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatTheLeaderCannotServeAreHeldUntilTheHeal(boolean isDamaged) throws Exception {
        try (Cluster cluster = threeBrokers().start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.holdHighWatermark("orders", 0);
            cluster.clients()
                    .producer(String.class, String.class, Map.of("acks", "1"))
                    .send(new ProducerRecord<>("orders", "one"))
                    .get();
            if (isDamaged) {
                chaos.disk(1).flipBit("orders", 0, 0);
            } else {
                chaos.disk(1).failReads("orders", 0);
            }
            chaos.healRequests();
            assertThat(cluster.partition("orders", 0)).hasHighWatermark(0);
            assertThat(cluster.timeline()).noneMatch(event -> event.kind() == TimelineEvent.Kind.WARNING);

            chaos.heal();

            assertThat(cluster.topic("orders")).hasValues("one");
        }
    }

    @Test
    void nothingIsAbsentBecauseARestartedBrokerHasNoMetadata() {
        try (Cluster cluster = Cluster.builder().topic("orders").start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(1001).kill(1).restart(1);

            assertThat(catchThrowable(() -> assertThat(cluster.topic("orders")).doesNotExist()))
                    .isNotNull();
            assertThat(catchThrowable(() -> assertThat(cluster).hasNoOfflinePartitions()))
                    .isNotNull();
        }
    }

    @Test
    void interruptedFaultsAndHealsAreHealed() throws Exception {
        try (Cluster cluster = threeBrokers().start();
                Chaos chaos = Chaos.on(cluster)) {
            send(cluster, "one");
            List<Runnable> calls = List.of(
                    () -> chaos.losePower(1),
                    () -> chaos.stop(2),
                    () -> chaos.refuseConnections(3),
                    () -> chaos.kill(1).restart(1),
                    () -> chaos.kill(2).heal());
            for (Runnable call : calls) {
                Thread.currentThread().interrupt();
                Throwable failure = catchThrowable(call::run);
                assertThat(Thread.interrupted())
                        .as("the interrupt is kept beside %s", failure)
                        .isTrue();

                chaos.heal();

                assertThat(cluster).hasRunningNodes(1, 2, 3, 1001).hasNoUnderReplicatedPartitions();
                assertThat(cluster.topic("orders")).hasValues("one");
            }
        }
    }

    @Test
    void interruptedThreadHealsWhenItCloses() {
        try (Cluster cluster = threeBrokers().start()) {
            try (Chaos chaos = Chaos.on(cluster)) {
                chaos.kill(1);
                Thread.currentThread().interrupt();
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }

            assertThat(cluster).hasRunningNodes(1, 2, 3, 1001);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void earlyPowerLossKeepsTheIdsOfTheLogDirectories(long seed) throws Exception {
        try (Cluster cluster = Cluster.builder().config("log.dirs", "a,b").start()) {
            Path format = cluster.broker(1).logDirectory().resolve("meta.properties");
            String before = Files.readString(format);

            cluster.broker(1).losePower(seed);

            assertThat(format).hasContent(before);
        }
    }

    @Test
    void savedFolderOpensIfAPowerLossTookTheFormatOfItsBrokers(@TempDir Path folder) throws Exception {
        try (Cluster cluster = threeBrokers().start()) {
            send(cluster, "one");
            cluster.saveTo(folder);
        }
        Files.writeString(folder.resolve("broker-1/meta.properties"), "#\ncluster.id=to");
        Files.delete(folder.resolve("broker-2/meta.properties"));

        try (Cluster opened = threeBrokers().from(folder).start()) {
            assertThat(opened.topic("orders")).eventually().hasValues("one");
        }
    }
}
