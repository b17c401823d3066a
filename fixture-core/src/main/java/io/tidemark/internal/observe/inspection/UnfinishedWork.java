package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListTransactionsRequest;
import io.tidemark.broker.protocol.message.ListTransactionsResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Waits for work that must finish before the clock is advanced: records that are not committed yet, and transactions
 * whose outcome is decided but not yet written to their partitions. If the clock advanced first, this work would get
 * the new time as its timestamp and expire too late.
 */
public final class UnfinishedWork {
    private static final String ONGOING = "Ongoing";
    private static final List<String> UNFINISHED = List.of(ONGOING, "PrepareCommit", "PrepareAbort");

    private static final long PATIENCE_MS = 10_000;
    /** Shorter than without faults, because a fault may be what keeps the work from finishing. */
    private static final long PATIENCE_WITH_FAULTS_MS = 500;

    private final ClusterNodes nodes;
    private final ClusterControl control;

    public UnfinishedWork(ClusterNodes nodes, ClusterControl control) {
        this.nodes = nodes;
        this.control = control;
    }

    /** Returns when all work that had begun before the call is finished, or when it takes too long. */
    public void awaitDone() {
        ClusterView before = nodes.view();
        Map<String, Long> ends = new HashMap<>();
        for (PartitionState partition : before.partitions()) {
            partition
                    .leader()
                    .ifPresent(
                            leader -> partition.logEndOffset(leader).ifPresent(end -> ends.put(partition.name(), end)));
        }
        long patienceMs = isFaulty(before) ? PATIENCE_WITH_FAULTS_MS : PATIENCE_MS;
        Wait.upTo(patienceMs, "replication and transaction markers")
                .until(() -> isCommitted(ends) && areTransactionsEnded());
    }

    private boolean isFaulty(ClusterView view) {
        return view.states().values().stream().anyMatch(state -> state != NodeState.RUNNING)
                || !control.links().holds().isEmpty()
                || control.requestFaults().isActive();
    }

    private boolean isCommitted(Map<String, Long> ends) {
        return nodes.view().partitions().stream()
                .allMatch(partition ->
                        partition.highWatermark().orElse(Long.MAX_VALUE) >= ends.getOrDefault(partition.name(), 0L));
    }

    private boolean areTransactionsEnded() {
        return !nodes.viewOfMetadata().hasTopic(InternalTopics.TRANSACTION_STATE)
                || nodes.brokers().stream().allMatch(this::hasEndedItsTransactions);
    }

    private boolean hasEndedItsTransactions(Node coordinator) {
        ListTransactionsResponse listed = CoordinatorRequests.ask(
                coordinator,
                new ListTransactionsRequest().setStateFilters(UNFINISHED),
                ListTransactionsResponse.class,
                PATIENCE_MS);
        if (listed == null) {
            return true;
        }
        return listed.errorCode() == ErrorCode.NONE.code()
                && listed.transactionStates().stream()
                        .allMatch(transaction -> transaction.transactionState().equals(ONGOING))
                && TransactionInspection.describe(coordinator, listed).stream().noneMatch(this::isTimedOut);
    }

    /** Returns true if the transaction has exceeded its timeout, so that it is about to be aborted. */
    private boolean isTimedOut(TransactionSnapshot transaction) {
        long timeoutMs = transaction.timeout().toMillis();
        return transaction.state().equals(ONGOING)
                && timeoutMs < Integer.MAX_VALUE
                && transaction.startTime().stream()
                        .allMatch(start -> start.toEpochMilli() + timeoutMs < control.wallTimeMs());
    }
}
