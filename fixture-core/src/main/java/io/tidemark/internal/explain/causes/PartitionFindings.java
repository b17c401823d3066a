package io.tidemark.internal.explain.causes;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes what is wrong with partitions, in one sentence for all partitions that have the same cause. */
public final class PartitionFindings {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final int MOST_NAMES = 4;

    private final TestTimeline timeline;
    /** By the end of the sentence about several partitions: their names, and the sentence about each one alone. */
    private final Map<String, Map<String, String>> byCause = new LinkedHashMap<>();
    /** The causes with which partitions still serve their clients. */
    private final Set<String> harmless = new HashSet<>();

    /** The events that have set {@code min.insync.replicas}, by topic. The default of the brokers has no topic. */
    private final Map<Optional<String>, TimelineEvent> minIsrSettings = new HashMap<>();

    private final List<Span> openTransactions;
    private final boolean knowsAllTransactions;

    /** @param isShown selects the partitions */
    public PartitionFindings(CollectedEvidence evidence, Predicate<PartitionState> isShown) {

        this.timeline = evidence.timeline();
        this.openTransactions =
                Span.in(timeline.events()).stream().filter(Span::isOpen).toList();
        this.knowsAllTransactions = knowsAllTransactions(evidence);
        timeline.events().forEach(this::noteMinIsr);
        for (PartitionState partition : new PartitionRanking(evidence).sorted()) {
            if (isShown.test(partition)) {
                leader(partition);
                // Records that wait are a fact. Refusals come only if a client writes with acks=all.
                if (lacksReplicas(partition)) {
                    notCommitted(partition);
                    inSync(partition);
                } else {
                    inSync(partition);
                    notCommitted(partition);
                }
                heldUp(partition);
            }
        }
    }

    /** Returns false for a partition about which there is nothing to say. */
    static boolean isImpaired(PartitionState partition) {
        return partition.leader().isEmpty()
                || partition.isr().size() < partition.replicaIds().size()
                || !partition.lastStableOffset().equals(partition.highWatermark());
    }

    public List<String> sentences(boolean withHarmful, boolean withHarmless) {
        return byCause.entrySet().stream()
                .filter(cause -> harmless.contains(cause.getKey()) ? withHarmless : withHarmful)
                .map(cause -> sentence(cause.getKey(), cause.getValue()))
                .toList();
    }

    private static String sentence(String cause, Map<String, String> partitions) {
        int count = partitions.size();
        if (count == 1) {
            return partitions.values().iterator().next();
        }
        return count + " partitions ("
                + partitions.keySet().stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
                + (count > MOST_NAMES ? " and " + (count - MOST_NAMES) + " more" : "") + ") " + cause;
    }

    private void add(PartitionState partition, String ofSeveral, String ofOne) {
        byCause.computeIfAbsent(ofSeveral, cause -> new LinkedHashMap<>())
                .put(partition.name(), partition.name() + ofOne);
    }

    private static String brokers(PartitionState partition, Predicate<Integer> which) {
        return partition.replicaIds().stream()
                .filter(which)
                .sorted()
                .map(id -> "broker " + id + stateOf(partition, id))
                .collect(Collectors.joining(" and "));
    }

    private void leader(PartitionState partition) {
        if (partition.leader().isEmpty()) {
            String replicas = "; replicas: " + brokers(partition, id -> true);
            add(
                    partition,
                    "have no leader: no client can write to them or read from them" + replicas,
                    " has no leader" + since(lastOf(partition, Kind.LEADER))
                            + ": no client can write to it or read from it. Its ISR is " + partition.isr() + replicas);
        }
    }

    private void inSync(PartitionState partition) {
        String who = brokers(partition, id -> !partition.isr().contains(id));
        if (who.isEmpty() || partition.leader().isEmpty()) {
            return;
        }
        TimelineEvent setting = minIsrSetting(partition.topic());
        if (lacksReplicas(partition)) {
            String cause = " is smaller than min.insync.replicas " + minIsrOf(partition) + "; out of sync: " + who;
            add(
                    partition,
                    "refuse writes with acks=all: their ISR" + cause,
                    " refuses writes with acks=all"
                            + since(later(lastOf(partition, Kind.ISR, Kind.LEADER), setting)) + ": its ISR "
                            + partition.isr()
                            + cause);
        } else {
            String cause = " under-replicated: " + who + " out of sync";
            harmless.add("are" + cause);
            add(partition, "are" + cause, " is" + cause + ", ISR " + partition.isr());
        }
    }

    /** Returns true if replicas are out of sync, and fewer than {@code min.insync.replicas} remain. */
    private boolean lacksReplicas(PartitionState partition) {
        return partition.isr().size()
                < Math.min(minIsrOf(partition), partition.replicaIds().size());
    }

    private int minIsrOf(PartitionState partition) {
        TimelineEvent setting = minIsrSetting(partition.topic());
        return setting != null && setting.detail() instanceof EventDetail.Config config
                ? Integer.parseInt(config.value().orElseThrow())
                : 1;
    }

    private static String stateOf(PartitionState partition, int brokerId) {
        ReplicaState replica = partition.replica(brokerId);
        return replica == null || replica.log() != null ? "" : " (" + replica.nodeState() + ")";
    }

    private void notCommitted(PartitionState partition) {
        OptionalLong end = partition.leader().isPresent()
                ? partition.logEndOffset(partition.leader().getAsInt())
                : OptionalLong.empty();
        OptionalLong committed = partition.highWatermark();
        if (end.isEmpty() || committed.isEmpty() || end.getAsLong() <= committed.getAsLong()) {
            return;
        }
        String behind = brokers(
                partition,
                id -> partition.isr().contains(id) && partition.logEndOffset(id).orElse(-1) < end.getAsLong());
        String cause = " in the leader's log and not committed"
                + (lacksReplicas(partition)
                        ? ", so consumers cannot read that far: the high watermark stands while the ISR is smaller than min.insync.replicas"
                        : "")
                + (behind.isEmpty() ? "" : "; in the ISR and behind: " + behind);
        long first = committed.getAsLong();
        long last = end.getAsLong() - 1;
        add(
                partition,
                "have records that are" + cause,
                ": " + (first == last ? "record " + first + " is" : "records " + first + " to " + last + " are")
                        + cause);
    }

    private void heldUp(PartitionState partition) {
        OptionalLong stable = partition.lastStableOffset();
        OptionalLong committed = partition.highWatermark();
        if (stable.isEmpty() || committed.isEmpty() || stable.getAsLong() >= committed.getAsLong()) {
            return;
        }
        String who = openTransactions.stream()
                .filter(span -> span.partitions().contains(partition.name()))
                .map(span -> "transaction " + span.transactionalId() + ", " + span.state() + since(span.from())
                        + (span.state().equals("Ongoing") ? " and not committed" : ""))
                .collect(Collectors.joining(" and "));
        if (who.isEmpty()) {
            who = knowsAllTransactions ? "records of a transaction that no coordinator has open" : "a transaction";
        }
        String cause = ", held up by " + who;
        add(
                partition,
                "stop read_committed consumers" + cause,
                ": read_committed consumers stop at offset " + stable.getAsLong() + " of " + committed.getAsLong()
                        + cause);
    }

    /** Returns false if the events may lack a transaction, because the log of a coordinator was not read. */
    private static boolean knowsAllTransactions(CollectedEvidence evidence) {
        TestTimeline timeline = evidence.timeline();
        boolean hasEvents = timeline.events().stream().anyMatch(event -> event.kind() == Kind.TRANSACTION);
        return timeline.events().stream().noneMatch(Gaps::isGap)
                && evidence.partitions().stream()
                        .filter(partition -> partition.topic().equals(InternalTopics.TRANSACTION_STATE))
                        .map(PartitionState::highWatermark)
                        .allMatch(end -> end.isPresent() && (hasEvents || end.getAsLong() == 0));
    }

    /** Returns the event that has set {@code min.insync.replicas} of a topic, or else that of the brokers. */
    private @Nullable TimelineEvent minIsrSetting(String topic) {
        return minIsrSettings.getOrDefault(Optional.of(topic), minIsrSettings.get(Optional.<String>empty()));
    }

    private void noteMinIsr(TimelineEvent event) {
        if (event.detail() == Mark.TOPIC_DELETED) {
            minIsrSettings.remove(Optional.of(event.subject()));
        } else if (event.detail() instanceof EventDetail.Config config
                && config.name().equals(MIN_ISR)
                && (config.topic().isPresent() || config.isDefaultOfBrokers())) {
            minIsrSettings.compute(
                    config.topic(), (topic, before) -> config.value().orElse("").matches("\\d{1,9}") ? event : null);
        }
    }

    private static @Nullable TimelineEvent later(@Nullable TimelineEvent one, @Nullable TimelineEvent other) {
        return one != null && other != null && other.timestampMs() > one.timestampMs() ? other : one;
    }

    private @Nullable TimelineEvent lastOf(PartitionState partition, Kind... kinds) {
        List<TimelineEvent> all = timeline.about(partition.name(), kinds);
        return all.isEmpty() ? null : all.getLast();
    }

    private String since(@Nullable TimelineEvent event) {
        return event == null
                ? ""
                : " since " + timeline.timeOf(event.timestampMs())
                        + (timeline.isEarlier(event) ? " (before this test)" : "");
    }
}
