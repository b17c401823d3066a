package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.LinkFault;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.evidence.Evidence;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The evidence describes the beginning, the trigger and the end of each kind of fault in a sentence. */
@Timeout(120)
class FaultSentencesIT {
    private static final Duration SHORT = Duration.ofMillis(5);

    @Test
    void aRequestFaultHasABeginningATriggerAndAnEnd() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("tickets").start()) {
            RequestFault fault =
                    cluster.requests().on("PRODUCE").topic("tickets").once().loseAnswer();
            send(cluster);
            fault.heal();

            assertThat(sentencesOf(cluster))
                    .containsExactly(
                            "From then on, a fault loses the response to PRODUCE requests from clients about topic tickets, once.",
                            "The fault loses the response to the PRODUCE request of [shop] to node 1 about tickets-0.",
                            "The fault no longer loses the response to PRODUCE requests from clients about topic tickets. It was triggered once.");
        }
    }

    @Test
    void eachKindOfRequestFaultIsASentence() {
        try (Cluster cluster = Cluster.builder().start()) {
            RequestRule rule = cluster.requests().fromClient("shop");
            List<RequestFault> faults = List.of(
                    rule.times(2).answer(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                    rule.onNumber(3).answerAfterwards(ErrorCode.REQUEST_TIMED_OUT),
                    rule.after(1).leaveUnanswered(),
                    rule.withProbability(0.5).halfOpen(),
                    rule.toBroker(1).forgetConnections(),
                    rule.forgetIdleConnections(SHORT),
                    rule.group("billing").drop(SHORT),
                    rule.transactionalId("shop").closeConnection(),
                    rule.timesForEachClient(2).resetConnection(),
                    rule.when(() -> true).delay(SHORT),
                    rule.delay(SHORT, SHORT),
                    rule.partition("tickets", 0).delayAnswer(SHORT),
                    rule.limitBandwidth(1_000),
                    rule.hold(),
                    rule.holdAnswer(),
                    rule.cutOff(),
                    rule.duplicate(),
                    rule.answerOutOfOrder(),
                    rule.answerOneRecord(),
                    rule.splitBatches(),
                    rule.delayRecords(SHORT),
                    rule.withholdRecords());
            faults.forEach(RequestFault::heal);

            assertThat(sentencesOf(cluster))
                    .hasSize(2 * faults.size())
                    .doesNotHaveDuplicates()
                    .allSatisfy(FaultSentencesIT::assertIsSentence);
        }
    }

    @Test
    @Tag("slow")
    void eachKindOfFaultOfNodesLinksAndDisksIsASentence() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .topic("tickets", topic -> topic.replicas(0, 1, 2))
                .start()) {
            Chaos chaos = Chaos.on(cluster);
            chaos.disk(1).slow(SHORT);
            send(cluster);
            chaos.disk(1)
                    .slowReads(SHORT)
                    .slowColdReads(SHORT)
                    .slowLoading(SHORT)
                    .slowLogDirectory(0, SHORT)
                    .fullAfter(1 << 30)
                    .heal();
            chaos.disk(3).failReads("tickets", 0).failWrites("tickets", 0).heal();
            chaos.disk(2).flipBit("tickets", 0, 0).heal();
            chaos.leadership().elect("tickets", 0, 2);
            chaos.openTransaction("import", cluster.partition("tickets", 0), "seat-2");
            chaos.transaction("import").fence().moveCoordinator();
            chaos.replicationOf(1).topic("tickets").stall().heal();
            try (LinkFault stall = cluster.links().stallReplication(1)) {
                stall.awaitTriggered(Duration.ofSeconds(30));
            }
            chaos.cut(1, 2)
                    .cutOneWay(1, 3)
                    .isolate(3)
                    .isolateFromControllers(3)
                    .split(Set.of(1), Set.of(2, 3))
                    .holdMarkers(1)
                    .healLinks();
            chaos.skew(3, Duration.ofSeconds(-5))
                    .refuseConnections(3)
                    .acceptConnections(3)
                    .pause(3)
                    .resume(3);
            chaos.quotas().limit("alice", QuotaKey.PRODUCER_BYTE_RATE, 1_000);
            cluster.clock().advance(SHORT);
            chaos.pinBootstrapAddress(1);
            chaos.stop(3)
                    .restart(3)
                    .moveBroker(3)
                    .kill(3)
                    .restart(3)
                    .losePower(3)
                    .heal();

            assertThat(sentencesOf(cluster))
                    .allSatisfy(FaultSentencesIT::assertIsSentence)
                    .contains(
                            "Broker 3 was killed.",
                            "Broker 3 now has a clock that is 5 s behind.",
                            "Broker 1 now has a disk on which writes take 5 ms longer.",
                            "Broker 1 has a healthy disk again.",
                            "From then on, a fault cuts node 3 off from all other nodes.");
        }
    }

    private static void assertIsSentence(String text) {
        assertThat(text).matches("[A-Z][a-z]* .*\\.").doesNotContain("%s", "PT0", "on purpose", "null");
    }

    private static void send(Cluster cluster) throws Exception {
        cluster.clients()
                .producer(String.class, String.class, Map.of("client.id", "shop"))
                .send(new ProducerRecord<>("tickets", "seat-1"))
                .get();
    }

    private static List<String> sentencesOf(Cluster cluster) {
        return Evidence.of(cluster, "test", null).events().stream()
                .filter(event -> event.kind() == Kind.FAULT || event.kind() == Kind.TRIGGERED)
                .map(TimelineEvent::text)
                .toList();
    }
}
