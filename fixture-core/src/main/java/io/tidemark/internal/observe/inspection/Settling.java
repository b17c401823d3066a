package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Waits before a read for what is only under way: a leader that takes over, records that the ISR is about to fetch, and the
 * markers of decided transactions. It waits neither for what a fault holds back nor for what is written meanwhile. Partitions
 * without uncommitted records and open transactions cost one view, which the caller gets to read. Thread-safe.
 */
public final class Settling {
    private static final long PATIENCE_MS = 10_000;

    /** How long the fetch may take by which a leader learns that its follower has all records. */
    private static final Duration LAST_FETCH = Duration.ofSeconds(3);

    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final BiConsumer<String, String> warnings;

    /** Where partitions stood when a wait was given up. Nobody waits for them again until they move. */
    private final Set<Progress> stuck = ConcurrentHashMap.newKeySet();

    /** When a partition was first seen in a state with nothing to replicate, by the text of that state. */
    private final Map<String, Long> idleSinceNanos = new ConcurrentHashMap<>();

    private record Leadership(String topicId, int partition, int leaderEpoch) {
        Leadership(PartitionState state) {
            this(state.topicId(), state.partition(), state.leaderEpoch());
        }
    }

    private record Progress(Leadership leadership, OptionalLong highWatermark, OptionalLong lastStableOffset) {
        Progress(PartitionState state) {
            this(new Leadership(state), state.highWatermark(), state.lastStableOffset());
        }
    }

    /** @param warnings receives the subject and the text of a wait that was given up */
    public Settling(ClusterNodes nodes, ClusterControl control, BiConsumer<String, String> warnings) {
        this.nodes = nodes;
        this.control = control;
        this.warnings = warnings;
    }

    /** Returns a view in which the selected partitions have settled. It may have no others. */
    public ClusterView await(Selection selection) {
        return await(selection.viewOf(nodes), selection);
    }

    /** Returns the given view if the selected partitions have settled in it, and otherwise a later one in which they have. */
    public ClusterView await(ClusterView first, Selection selection) {
        ClusterView view = awaitReplication(first, selection);
        if (!view.hasTopic(InternalTopics.TRANSACTION_STATE)
                || selection.in(view).stream().noneMatch(Settling::hasOpenTransaction)) {
            return view;
        }
        if (!DecidedTransactions.on(nodes, awaitReplication(Selection.topic(InternalTopics.TRANSACTION_STATE)))
                .isEmpty()) {
            awaitMarkers(nodes.view(), selection);
        }
        return awaitReplication(selection);
    }

    /** Waits until the coordinator of an id has loaded it, and has completed its transaction if that is decided. */
    public void awaitTransaction(String transactionalId) {
        Selection stateLog = Selection.storing(InternalTopics.TRANSACTION_STATE, transactionalId);
        awaitCompletion(TransactionInspection.decided(nodes, awaitReplication(stateLog), transactionalId), stateLog);
    }

    /** Waits like {@link #awaitTransaction} for all ids. */
    public void awaitTransactions() {
        awaitCompletion(
                DecidedTransactions.on(nodes, awaitReplication(Selection.topic(InternalTopics.TRANSACTION_STATE))),
                Selection.topic(InternalTopics.TRANSACTION_STATE));
    }

    private void awaitCompletion(List<TransactionSnapshot> seen, Selection stateLog) {
        if (!seen.isEmpty()) {
            awaitNone(
                    nodes.view(),
                    nodes::view,
                    now -> seen.stream().anyMatch(decided(now)::isCompleting) ? stateLog.in(now) : List.of());
        }
    }

    /**
     * Returns the state by which the records of a settled partition are read, see {@link InheritedRecords}.
     *
     * @throws IllegalStateException if the partition has not settled, so that a reader would miss records
     */
    public PartitionState readable(PartitionState state) {
        if (isStuck(state)) {
            throw new IllegalStateException("The records of " + state.name()
                    + " cannot all be seen: its replication or a transaction marker has not finished within "
                    + PATIENCE_MS + " ms, and no fault explains it. See the log lines in cluster.timeline().\n"
                    + state);
        }
        return InheritedRecords.committedIn(state, nodes, control);
    }

    private ClusterView awaitReplication(Selection selection) {
        return awaitReplication(selection.viewOf(nodes), selection);
    }

    private ClusterView awaitReplication(ClusterView first, Selection selection) {
        Map<Leadership, Long> goals = new HashMap<>();
        return awaitNone(
                first,
                () -> selection.viewOf(nodes),
                view -> selection.in(view).stream()
                        .filter(state -> isReplicating(state, view, goals))
                        .toList());
    }

    /** @param goals the log end offset with which each leader was first seen */
    private boolean isReplicating(PartitionState state, ClusterView view, Map<Leadership, Long> goals) {
        HeldWork held = new HeldWork(view, control);
        if (state.highWatermark().isEmpty()) {
            return !held.holdsLeader(state);
        }
        long highWatermark = state.highWatermark().getAsLong();
        long goal = goals.computeIfAbsent(
                new Leadership(state),
                first -> state.logEndOffset(state.leader().orElseThrow()).orElse(0));
        for (int id : state.isr()) {
            if (isFetching(state, id, goal, held)) {
                return true;
            }
        }
        return highWatermark < goal
                ? highWatermark < held.reachableHighWatermark(state, goal) && !waitsForNextWrite(state, held)
                : !ClusterView.hasLeaderInOffice(state) && !held.holdsLeader(state);
    }

    private boolean waitsForNextWrite(PartitionState state, HeldWork held) {
        if (!held.hasNothingToReplicate(state)) {
            return false;
        }
        if (HeldWork.tellsFollowers(state)) {
            return true;
        }
        long nowNanos = System.nanoTime();
        long sinceNanos = idleSinceNanos.computeIfAbsent(state.toString(), first -> nowNanos);
        return nowNanos - sinceNanos > LAST_FETCH.toNanos();
    }

    private static boolean isFetching(PartitionState state, int brokerId, long goal, HeldWork held) {
        long end = state.logEndOffset(brokerId).orElse(goal);
        return end < goal && end < held.reachableEnd(state, brokerId, goal);
    }

    /** Waits until the leaders have appended the markers of those decided transactions that had records in the first view. */
    private void awaitMarkers(ClusterView first, Selection selection) {
        Map<String, Long> ends = new HashMap<>();
        selection
                .in(first)
                .forEach(state -> ends.put(state.name(), state.highWatermark().orElse(0)));
        awaitNone(first, nodes::view, view -> {
            DecidedTransactions decided = decided(view);
            List<PartitionState> open = decided.isEmpty()
                    ? List.of()
                    : selection.in(view).stream()
                            .filter(Settling::hasOpenTransaction)
                            .toList();
            Map<String, List<ProducerState>> producers = TransactionInspection.open(nodes, open);
            return open.stream()
                    .filter(state -> producers.getOrDefault(state.name(), List.of()).stream()
                            .anyMatch(producer ->
                                    producer.transactionStartOffset().orElseThrow()
                                                    < ends.getOrDefault(state.name(), 0L)
                                            && decided.isMarkerUnderWay(producer.producerId(), state)))
                    .toList();
        });
    }

    private static boolean hasOpenTransaction(PartitionState state) {
        return !state.lastStableOffset().equals(state.highWatermark());
    }

    private DecidedTransactions decided(ClusterView view) {
        return new DecidedTransactions(DecidedTransactions.on(nodes, view), new HeldWork(view, control));
    }

    /** A halted node does not fail the wait: it holds work back like a killed one, and the evidence must still be read. */
    private ClusterView awaitNone(
            ClusterView first, Supplier<ClusterView> look, Function<ClusterView, List<PartitionState>> busy) {
        if (busy.apply(first).stream().allMatch(this::isStuck)) {
            return first;
        }
        List<PartitionState> left = new ArrayList<>();
        ClusterView last = Wait.upTo(PATIENCE_MS, "replication and transaction markers")
                .until(look, view -> {
                    left.clear();
                    left.addAll(busy.apply(view));
                    left.removeIf(this::isStuck);
                    return left.isEmpty();
                });
        for (PartitionState state : left) {
            stuck.add(new Progress(state));
            warnings.accept(state.name(), "had not settled after " + PATIENCE_MS + " ms, and the test went on");
        }
        return last;
    }

    private boolean isStuck(PartitionState state) {
        return !stuck.isEmpty() && stuck.contains(new Progress(state));
    }
}
