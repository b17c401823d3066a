package io.tidemark.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaHistory.Moment;
import io.tidemark.state.ReplicaState;
import io.tidemark.state.Replicas;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the text and the chart of the evidence with expected files. To accept an intended change, run with
 * {@code -Dio.tidemark.golden.write=true}, which writes new files beside the sources, and check the page before you commit
 * it.
 */
class EvidenceTest {
    private static final long START_MS = 1_700_000_000_000L;

    @TempDir
    private Path folder;

    private final List<TimelineEvent> events = new ArrayList<>();
    private long lag;
    private final SortedSet<String> clients = new TreeSet<>(Set.of("producer-1", "tidemark-consumer-1"));

    @ParameterizedTest
    @ValueSource(strings = {"cluster.txt", "cluster.html"})
    void tellsWhatWentWrong(String file) throws IOException {
        evidence().writeTo(folder);

        String told = Files.readString(folder.resolve(file));
        if (Boolean.getBoolean("io.tidemark.golden.write")) {
            Files.writeString(Path.of("src/test/resources/io/tidemark/evidence", file), told);
        }
        assertThat(told).isEqualTo(golden(file));
    }

    @Test
    void theLinesOfFaultsBeginBelowLabelsThatAreMovedToTheLeft() throws IOException {
        add(0, Kind.CONNECTION, "producer-1", "connects");
        fault(900, Action.OTHER, 2, "From then on, a fault stalls the replication to broker 2.");
        fault(901, Action.OTHER, 3, "From then on, a fault stalls the replication to broker 3.");
        evidenceOf(well()).writeTo(folder);

        String page = Files.readString(folder.resolve("cluster.html"));
        List<Double> baselines = numbersIn(page, "<text [^>]* y=\"([\\d.]+)\"[^>]*>From then on");
        assertThat(baselines).hasSize(2);
        assertThat(numbersIn(page, "<line [^>]* y1=\"([\\d.]+)\"[^>]*><title>[^<]*From then on"))
                .hasSize(2)
                .allMatch(top -> top > Collections.max(baselines));
    }

    private static List<Double> numbersIn(String page, String pattern) {
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .map(match -> Double.valueOf(match.group(1)))
                .toList();
    }

    @Test
    void theConsoleIsToldTheMostTelling() {
        assertThat(evidence().findings()).isEqualTo("""
                  orders-0: records 7 to 8 are in the leader's log and not committed, so consumers cannot read that far: the high watermark stands while the ISR is smaller than min.insync.replicas
                  orders-0 refuses writes with acks=all since +900 ms: its ISR [2] is smaller than min.insync.replicas 2; out of sync: broker 1 (killed) and broker 3
                  orders-0: read_committed consumers stop at offset 4 of 7, held up by transaction import, Ongoing since +300 ms and not committed
                  Group billing had no member from +510 ms to +950 ms; its committed offsets were then: orders-0 at offset 3
                  Group billing has not read and committed everything: it lacks 4 records of orders-0 from offset 3
                  Done to the cluster: 4
                    +500 ms  Broker 1 was killed.
                    +520 ms  A fault now loses the response to PRODUCE requests from clients.
                    +570 ms  The fault no longer loses the response to PRODUCE requests from clients. It was triggered 10 times.
                    +1000 ms  A fault still stalls the replication to broker 3. It was triggered 2 times.
                  Triggered faults: 3
                    +540 ms  The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0.
                    +560 ms  The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0. It was triggered 10 times in all.
                    +940 ms  The fault that stalls the replication to broker 3 holds back traffic from node 2 to node 3 (replica-fetcher).
                """);
        assertThat(evidence().lastEvents()).isEqualTo("""
                  +540 ms  TRIGGERED The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0.
                  +560 ms  TRIGGERED The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0. It was triggered 10 times in all.
                  +570 ms  FAULT The fault no longer loses the response to PRODUCE requests from clients. It was triggered 10 times.
                  +600 ms  LEADER orders-0: leader 2, leader epoch 1, ISR [2, 3]
                  +900 ms  ISR orders-0: ISR [2]
                  +940 ms  TRIGGERED The fault that stalls the replication to broker 3 holds back traffic from node 2 to node 3 (replica-fetcher).
                  +950 ms  GROUP billing: generation 3 with 1 member
                  +1000 ms  FAULT A fault still stalls the replication to broker 3. It was triggered 2 times.
                """);
    }

    @Test
    void saysThatAPartitionHasNoLeader() {
        leader(700, 0, "leader none, leader epoch 2, ISR [1]", List.of(1));
        Evidence evidence = evidenceOf(new PartitionState(
                "orders", 0, "id", OptionalInt.empty(), 2, 3, List.of(1), List.of(), replicas(), false, 12, 7));

        assertThat(evidence.findings())
                .startsWith(
                        "  orders-0 has no leader since +0 ms: no client can write to it or read from it. Its ISR is"
                                + " [1]");
    }

    @Test
    void namesRecordsOfATransactionThatNobodyKnows() {
        add(
                0,
                Kind.TRANSACTION,
                "shop",
                "Ongoing with orders-0",
                new EventDetail.Transaction("Ongoing", List.of("orders-0")));
        add(5, Kind.TRANSACTION, "shop", "CompleteCommit", new EventDetail.Transaction("CompleteCommit", List.of()));

        assertThat(evidenceOf(partition()).findings())
                .contains("held up by records of a transaction that no coordinator has open");
    }

    @Test
    void saysNothingOfAClusterThatIsWell() {
        assertThat(evidenceOf(well()).findings()).isEmpty();
    }

    @Test
    void anUnusedAddressIsNoCause() {
        clients.clear();
        add(0, Kind.CONNECTION, "test", "takes the address of the cluster");

        assertThat(evidenceOf(well()).findings()).isEmpty();
    }

    @Test
    void whatHappenedBeforeTheTestIsMarkedAndComesLast() {
        fault(0, Action.PAUSE, 2, "Broker 2 was paused.");
        fault(1, Action.HEAL, "cluster", "The cluster was healed.");
        fault(2, Action.KILL, 3, "Broker 3 was killed.");
        add(3, Kind.CONNECTION, "test", "begins", Mark.TEST_BEGINS);
        assertThat(evidenceOf(well()).findings()).isEmpty();

        events.add(2, new TimelineEvent(START_MS + 1, Kind.WARNING, "Producer", "has the setting [linger.msec]"));
        fault(4, Action.STOP, 1, "Broker 1 was stopped.");

        assertThat(evidenceOf(well()).findings().lines())
                .containsExactly(
                        "  Done to the cluster: 1",
                        "    +4 ms  Broker 1 was stopped.",
                        "  Before this test: The Producer has the setting [linger.msec]");
        assertThat(evidenceOf(partition()).findings())
                .endsWith("  Done to the cluster before this test: 1\n    +2 ms  Broker 3 was killed.\n");
        assertThat(evidenceOf(well()).lastEvents())
                .contains("Broker 3 was killed. (before this test)\n")
                .endsWith("Broker 1 was stopped.\n");
    }

    @Test
    void tellsAMistakeOfTheTestFirst() {
        add(0, Kind.WARNING, "Producer of the test", "has the setting [linger.msec], which it does not know");

        assertThat(evidenceOf(partition()).findings())
                .startsWith("  The Producer of the test has the setting [linger.msec], which it does not know\n");
    }

    @Test
    void saysOnceWhoWasRefusedWhatAndWhy() {
        String refusal = "User:shop at 127.0.0.1 may not READ topic orders: no ACL allows it";
        add(10, Kind.REFUSAL, "broker 1", refusal);
        add(20, Kind.REFUSAL, "broker 2", refusal);

        assertThat(evidenceOf(well()).findings()).isEqualTo("  Refused: " + refusal + "\n");
    }

    @Test
    void aGroupThatGotAMemberBeforeItsFirstCommitWasNotEmptyLater() {
        add(0, Kind.GROUP, "billing", "generation 2 with 0 members", Mark.GROUP_EMPTY);
        add(1, Kind.GROUP, "billing", "generation 3 with 1 member");
        add(2, Kind.OFFSET, "billing", "committed 3 of orders-0", new EventDetail.Offset("orders-0", 3, true));
        add(3, Kind.GROUP, "billing", "generation 4 with 2 members");

        assertThat(evidenceOf(well()).findings()).isEmpty();
    }

    @Test
    void writesAreRefusedOnlySinceTheTopicItselfNeedsMoreReplicas() {
        add(0, Kind.CONFIG, "topic [orders]", "min.insync.replicas=2", minIsrOf(Optional.of("orders")));
        add(1, Kind.TOPIC, "orders", "deleted", Mark.TOPIC_DELETED);
        add(2, Kind.CONFIG, "topic [defaults]", "min.insync.replicas=2", minIsrOf(Optional.of("defaults")));
        add(3, Kind.ISR, "orders-0", "ISR [2]", new EventDetail.Isr(List.of(2)));
        assertThat(evidenceOf(partition()).findings())
                .contains("under-replicated")
                .doesNotContain("refuses");

        add(9, Kind.CONFIG, "the brokers' default", "min.insync.replicas=2", minIsrOf(Optional.empty()));
        assertThat(evidenceOf(partition()).findings()).contains("refuses writes with acks=all since +9 ms");
    }

    @Test
    void findingsDoNotDependOnTheWordsOfEvents() {
        String findings = evidence().findings();
        events.replaceAll(event -> event.kind() == Kind.FAULT || event.kind() == Kind.TRIGGERED
                ? event
                : new TimelineEvent(
                        event.timestampMs(), event.kind(), event.subject(), "?", event.leader(), event.detail()));

        assertThat(evidenceOf(partition()).findings())
                .isEqualTo(findings)
                .contains("min.insync.replicas 2", "had no member", "transaction import");
    }

    @Test
    void whatHappenedBeforeAResetBelongsToAnotherTest() {
        add(0, Kind.WARNING, "Producer of the test", "has the setting [linger.msec]");
        add(1, Kind.REFUSAL, "broker 1", "the certificate has expired");
        add(2, Kind.TRIGGERED, "node 2", "hold: PRODUCE");
        fault(3, Action.RESET, "cluster", "The cluster was reset.");

        assertThat(evidenceOf(well()).findings()).isEmpty();
    }

    private static PartitionState well() {
        return new PartitionState(
                "orders",
                0,
                "id",
                OptionalInt.of(1),
                0,
                0,
                List.of(1),
                List.of(),
                List.of(new ReplicaState(1, NodeState.RUNNING, Replicas.leader(0, 0, 3, 3, 3))),
                false,
                12,
                7);
    }

    /**
     * Returns the evidence of a cluster whose leader is killed while a transaction is open, and whose only other
     * in-sync replica is cut off from replication.
     */
    private Evidence evidence() {
        events.clear();
        lag = 4;
        leader(0, 1, "leader 1, leader epoch 0, ISR [1, 2, 3]", List.of(1, 2, 3));
        add(1, Kind.CONFIG, "topic [orders]", "min.insync.replicas=2", minIsrOf(Optional.of("orders")));
        add(50, Kind.CONNECTION, "broker 1", "producer-1 connects");
        add(
                100,
                Kind.TRANSACTION,
                "shop",
                "Ongoing with orders-0",
                new EventDetail.Transaction("Ongoing", List.of("orders-0")));
        add(180, Kind.TRANSACTION, "shop", "CompleteCommit", new EventDetail.Transaction("CompleteCommit", List.of()));
        add(
                300,
                Kind.TRANSACTION,
                "import",
                "Ongoing with orders-0",
                new EventDetail.Transaction("Ongoing", List.of("orders-0")));
        add(400, Kind.OFFSET, "billing", "committed 3 of orders-0", new EventDetail.Offset("orders-0", 3, true));
        fault(500, Action.KILL, 1, "Broker 1 was killed.");
        add(510, Kind.GROUP, "billing", "generation 2 with 0 members", Mark.GROUP_EMPTY);
        fault(520, Action.OTHER, "requests", "A fault now loses the response to PRODUCE requests from clients.");
        add(
                540,
                Kind.TRIGGERED,
                "node 2",
                "The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0.",
                new EventDetail.Trigger(Optional.of("shop"), true));
        add(
                560,
                Kind.TRIGGERED,
                "node 2",
                "The fault loses the response to the PRODUCE request of [shop] to node 2 about orders-0. It was triggered 10 times in all.",
                new EventDetail.Trigger(Optional.of("shop"), true));
        fault(
                570,
                Action.OTHER,
                "requests",
                "The fault no longer loses the response to PRODUCE requests from clients. It was triggered 10 times.");
        add(590, Kind.LOG, "controller 1001", "INFO QuorumController: fences <broker 1>");
        leader(600, 2, "leader 2, leader epoch 1, ISR [2, 3]", List.of(2, 3));
        add(900, Kind.ISR, "orders-0", "ISR [2]", new EventDetail.Isr(List.of(2)));
        add(910, Kind.LOG, "broker 3", "WARN ReplicaFetcher: nothing from broker 2", Mark.PROBLEM_LOGGED);
        add(
                940,
                Kind.TRIGGERED,
                "link 2 -> 3",
                "The fault that stalls the replication to broker 3 holds back traffic from node 2 to node 3 (replica-fetcher).",
                new EventDetail.Trigger(Optional.empty(), true));
        add(950, Kind.GROUP, "billing", "generation 3 with 1 member");
        fault(
                1_000,
                Action.OTHER,
                "links",
                "A fault still stalls the replication to broker 3. It was triggered 2 times.");
        return evidenceOf(partition());
    }

    private Evidence evidenceOf(PartitionState partition) {
        return new Evidence(
                "OrdersTest.ordersAreKept",
                "Cluster abc (seed 7)",
                events,
                List.of(partition),
                new TreeMap<>(),
                new TreeMap<>(Map.of("billing", new TreeMap<>(Map.of("orders-0", lag)))),
                List.of(
                        history(1, moment(0, true, 0, 0, 0), moment(100, true, 2, 0, 0), moment(200, true, 4, 4, 4)),
                        history(
                                2,
                                moment(110, false, 2, 0, 0),
                                moment(210, false, 4, 4, 4),
                                moment(600, true, 7, 7, 4),
                                moment(700, true, 9, 7, 4)),
                        history(3, moment(120, false, 2, 0, 0), moment(620, false, 7, 7, 4))),
                clients,
                "java.lang.AssertionError: 3 orders < 9\n\tat OrdersTest.ordersAreKept(OrdersTest.java:12)\n");
    }

    private static PartitionState partition() {
        return new PartitionState(
                "orders", 0, "id", OptionalInt.of(2), 1, 2, List.of(2), List.of(), replicas(), false, 12, 7);
    }

    private static List<ReplicaState> replicas() {
        return List.of(
                new ReplicaState(1, NodeState.KILLED, null),
                new ReplicaState(2, NodeState.RUNNING, Replicas.leader(1, 0, 9, 7, 4)),
                new ReplicaState(3, NodeState.RUNNING, Replicas.follower(1, 0, 7, 7, 4)));
    }

    private void leader(long afterMs, int leader, String text, List<Integer> isr) {
        events.add(new TimelineEvent(
                START_MS + afterMs,
                Kind.LEADER,
                "orders-0",
                text,
                leader > 0 ? OptionalInt.of(leader) : OptionalInt.empty(),
                new EventDetail.Isr(isr)));
    }

    private void add(long afterMs, Kind kind, String subject, String text) {
        add(afterMs, kind, subject, text, Mark.NONE);
    }

    private void add(long afterMs, Kind kind, String subject, String text, EventDetail detail) {
        events.add(new TimelineEvent(START_MS + afterMs, kind, subject, text, detail));
    }

    private void fault(long afterMs, Action action, String subject, String sentence) {
        add(afterMs, Kind.FAULT, subject, sentence, new EventDetail.Fault(action, OptionalInt.empty(), true));
    }

    private void fault(long afterMs, Action action, int brokerId, String sentence) {
        add(
                afterMs,
                Kind.FAULT,
                "broker " + brokerId,
                sentence,
                new EventDetail.Fault(action, OptionalInt.of(brokerId), true));
    }

    private static EventDetail minIsrOf(Optional<String> topic) {
        return new EventDetail.Config(topic, topic.isEmpty(), "min.insync.replicas", Optional.of("2"));
    }

    private static ReplicaHistory history(int brokerId, Moment... moments) {
        return new ReplicaHistory("orders", 0, brokerId, List.of(moments));
    }

    private static Moment moment(long afterMs, boolean leads, long end, long highWatermark, long stable) {
        return new Moment(START_MS + afterMs, leads, end, highWatermark, stable);
    }

    private static String golden(String file) throws IOException {
        try (InputStream in = EvidenceTest.class.getResourceAsStream(file)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }
}
