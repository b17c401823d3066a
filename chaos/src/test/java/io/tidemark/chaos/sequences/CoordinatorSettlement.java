package io.tidemark.chaos.sequences;

import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits until the cluster and the members of a {@link CoordinatorStage} have done all that follows from a step. */
final class CoordinatorSettlement {
    /** How long the facts must stand until they count as settled. */
    private static final Duration QUIET = Duration.ofMillis(200);

    /** The same for facts that look unfinished, or are not the expected ones. */
    private static final Duration LONG_QUIET = Duration.ofSeconds(6);

    private static final List<String> UNFINISHED = List.of("Prepar", "Assigning", "Reconciling", Group.UNCOVERED);

    private final CoordinatorStage stage;
    private final List<Group> groups;
    private Map<String, String> settled = Map.of();
    private SortedMap<String, String> facts = new TreeMap<>();
    private String seen = "";
    private long unchangedSinceNanos;

    CoordinatorSettlement(CoordinatorStage stage, List<Group> groups) {
        this.stage = stage;
        this.groups = groups;
    }

    /** Waits until each partition has a leader, each replica on a broker that is up is in sync, and all brokers know it. */
    void awaitPartitions() {
        stage.await("the partitions to settle", this::arePartitionsSettled);
        long offset = stage.partition(Coordinator.GROUP.topic, 0).metadataOffset();
        if (stage.isKafka) {
            stage.await("the metadata of the brokers", this::doBrokersKnowLeaders);
        } else {
            stage.liveBrokers().forEach(broker -> stage.cluster.broker(broker).awaitMetadata(offset, Stage.PATIENCE));
        }
    }

    /**
     * Returns the settled facts.
     *
     * @param look lets the members act, and reads the facts
     * @param expected the facts on which to end the wait, by topic; empty if there are none
     */
    SortedMap<String, String> await(
            Supplier<SortedMap<String, String>> look, Map<Integer, List<Map<String, String>>> expected) {
        seen = "";
        // On Kafka, the pause makes two looks enough.
        if (!Wait.upTo(Stage.PATIENCE.multipliedBy(2), "the facts to settle")
                .every(stage.isKafka ? QUIET : Duration.ofMillis(10))
                .until(() -> isSettled(look, expected))) {
            throw new AssertionError("The facts have not settled; the last ones were " + facts);
        }
        settled = facts;
        return new TreeMap<>(facts);
    }

    private boolean isSettled(
            Supplier<SortedMap<String, String>> look, Map<Integer, List<Map<String, String>>> expected) {
        long startNanos = System.nanoTime();
        awaitPartitions();
        facts = look.get();
        // The logs of the coordinators must stand too, unless each heartbeat adds to them.
        String now = facts + " " + (groups.stream().anyMatch(Group::hasRestlessEpoch) ? "" : stage.partitions);
        if (!now.equals(seen)) {
            seen = now;
            unchangedSinceNanos = System.nanoTime();
            return false;
        }
        Map<Integer, Map<String, String>> topics = Outcomes.byTopic(facts);
        boolean isAsExpected = expected.entrySet().stream()
                .allMatch(topic -> topic.getValue().stream()
                        .anyMatch(possible -> Trace.differing(possible, topics.getOrDefault(topic.getKey(), Map.of()))
                                .isEmpty()));
        if (isAsExpected && expected.keySet().equals(topics.keySet())) {
            return true;
        }
        Duration quiet = isAsExpected && !looksUnfinished() ? QUIET : LONG_QUIET;
        return startNanos - unchangedSinceNanos >= quiet.toNanos();
    }

    private boolean looksUnfinished() {
        return facts.entrySet().stream()
                .anyMatch(fact -> !fact.getValue().equals(settled.get(fact.getKey()))
                        && UNFINISHED.stream().anyMatch(fact.getValue()::contains));
    }

    private boolean arePartitionsSettled() {
        List<PartitionState> partitions = stage.cluster.partitionsNow();
        Map<String, String> topicIds = new HashMap<>();
        stage.topicIds.forEach((name, id) -> topicIds.put(name, id.toString()));
        partitions.stream()
                .filter(partition -> partition.partition() == 0)
                .forEach(partition -> topicIds.remove(partition.topic(), partition.topicId()));
        if (!topicIds.isEmpty() || !partitions.stream().allMatch(this::isSettled)) {
            return false;
        }
        stage.partitions = partitions.stream()
                .collect(Collectors.toMap(
                        PartitionState::name, partition -> partition, (one, other) -> one, TreeMap::new));
        return true;
    }

    private boolean isSettled(PartitionState partition) {
        List<Integer> live = stage.liveBrokers().stream()
                .filter(partition.replicaIds()::contains)
                .toList();
        return stage.exists(partition.topic())
                && partition.isr().equals(live)
                && partition.highWatermark().isPresent()
                && live.stream().allMatch(broker -> {
                    ReplicaSnapshot log =
                            Objects.requireNonNull(partition.replica(broker)).log();
                    return log != null
                            && !log.loading()
                            && log.topicId().toString().equals(partition.topicId())
                            && log.leaderEpoch() == partition.leaderEpoch()
                            && log.logEndOffset() == partition.highWatermark().getAsLong();
                });
    }

    /** Compares the topics and leaders that each broker tells its clients. Kafka's offsets of the metadata are costly to find. */
    private boolean doBrokersKnowLeaders() {
        Set<String> leaders = stage.partitions.values().stream()
                .map(partition -> partition.topicId() + " " + partition.partition() + " " + partition.leaderEpoch())
                .collect(Collectors.toSet());
        return stage.liveBrokers().stream()
                .allMatch(broker -> stage
                        .requests
                        .send(broker, new MetadataRequest().setTopics(null))
                        .as(MetadataResponse.class)
                        .topics()
                        .stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> topic.topicId() + " " + partition.partitionIndex() + " "
                                        + partition.leaderEpoch()))
                        .collect(Collectors.toSet())
                        .equals(leaders));
    }
}
