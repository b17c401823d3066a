package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.lifecycle.transactions.TransactionalProducer;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.HeldAppend;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.TransactionInspection;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The buttons of the page's own transaction. They follow from what its coordinator reports. Thread-safe. */
final class TransactionControls {
    private static final String ID = "live-page";
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(200);
    private static final Selection STATE_LOG = Selection.storing(InternalTopics.TRANSACTION_STATE, ID);

    private final Cluster cluster;
    private final RunningCluster running;
    private final Supplier<String> values;

    /** @param values gives the value of the record with which a transaction is opened */
    TransactionControls(Cluster cluster, Supplier<String> values) {
        this.cluster = cluster;
        this.running = ClusterInternals.running(cluster);
        this.values = values;
    }

    /** Returns the buttons for a view of the cluster. A transaction is opened in the selected partition. */
    Controls.Group group(ClusterView view, @Nullable PartitionState selected) {
        if (view.metadata() == null || !STATE_LOG.in(view).stream().allMatch(ClusterView::hasLeaderInOffice)) {
            return unknown("Its coordinator is down, paused or still loading.");
        }
        Optional<TransactionSnapshot> found;
        try {
            found = TransactionInspection.of(running.nodes(), ID);
        } catch (ClusterException e) {
            return unknown("Its coordinator does not answer.");
        }
        Optional<HeldAppend> held = held(view, STATE_LOG);
        // The coordinator reports the earlier state until the write of the next one is committed.
        boolean isChanging = held.filter(HeldAppend::hasBegun).isPresent();
        Optional<TransactionSnapshot> decided = found.filter(TransactionSnapshot::isPrepared);
        Optional<TransactionSnapshot> open = found.filter(TransactionControls::isOpen);
        boolean canOpen = selected != null && open.isEmpty() && decided.isEmpty() && !isChanging;
        Selection written = selected == null
                ? Selection.named(List.of())
                : Selection.partition(selected.topic(), selected.partition());

        List<String> notes = held.map(append -> List.of(
                        (isChanging ? "Its next state is written, and waits for " : "A change of it would wait for ")
                                + awaited(append) + "."))
                .or(() -> decided.map(state -> List.of("It waits for its markers in " + state.partitions() + ".")))
                .orElse(List.of());
        String ending = held.map(TransactionControls::awaited).orElse("");
        String opening = held.or(() -> held(view, written))
                .map(TransactionControls::awaited)
                .orElse("");
        boolean canEnd = open.isPresent() && !isChanging;
        return new Controls.Group(
                heading(found.map(TransactionSnapshot::state).orElse("none")),
                List.of(
                        new Button("Open a transaction", "", canOpen, opening, () -> open(written)),
                        new Button("Commit", "", canEnd, ending, () -> end(open.orElseThrow(), true)),
                        new Button("Abort", "", canEnd, ending, () -> end(open.orElseThrow(), false))),
                notes);
    }

    private static Controls.Group unknown(String reason) {
        return new Controls.Group(
                heading("unknown"),
                List.of(Button.disabled("Open a transaction"), Button.disabled("Commit"), Button.disabled("Abort")),
                List.of(reason));
    }

    private static String heading(String state) {
        return "Transaction " + ID + " " + Html.element("span", "note", state);
    }

    private static boolean isOpen(TransactionSnapshot transaction) {
        return transaction.state().equals("Ongoing");
    }

    private Optional<HeldAppend> held(ClusterView view, Selection selection) {
        return selection.in(view).stream()
                .flatMap(partition -> HeldAppend.of(partition, view, running.control()).stream())
                .findFirst();
    }

    private static String awaited(HeldAppend append) {
        String partition = append.partition().name();
        if (append.lacksLeader()) {
            return "a leader of " + partition;
        }
        return append.followers().isEmpty()
                ? "more in-sync replicas of " + partition
                : append.followers().stream().map(id -> "broker " + id).collect(Collectors.joining(" and "))
                        + " to copy " + partition + " or to leave its ISR";
    }

    /** Writes one record with one producer epoch. So no retry can write it twice, or begin a second transaction. */
    private void open(Selection written) {
        PartitionState state = written.in(running.view()).getFirst();
        TopicPartition partition = new TopicPartition(state.topic(), state.partition());
        List<String> value = List.of(values.get());
        TransactionalProducer producer = outlastingFaults(
                List.of(STATE_LOG), () -> TransactionalProducer.initialize(running.nodes(), ID, TIMEOUT, "initialize"));
        running.faultLog()
                .add(
                        "transactions",
                        "opening " + ID + " in " + partition,
                        "The live page opens the transaction " + ID + " in " + partition + ".");
        outlastingFaults(List.of(STATE_LOG, written), () -> {
            try {
                producer.append(partition, cluster.clock().now().toEpochMilli(), value);
            } catch (ClusterException e) {
                if (Thread.currentThread().isInterrupted() || !hasEndedIn(partition, producer)) {
                    throw e;
                }
            }
            return producer;
        });
    }

    /** Returns true if a partition has the marker of a producer's transaction, which has raised its epoch there (KIP-890). */
    private boolean hasEndedIn(TopicPartition partition, TransactionalProducer producer) {
        return cluster.partition(partition.topic(), partition.partition()).producersIfPresent().stream()
                .flatMap(List::stream)
                .anyMatch(known -> known.producerId() == producer.producerId()
                        && known.producerEpoch() > producer.producerEpoch());
    }

    private void end(TransactionSnapshot open, boolean commit) {
        TransactionalProducer producer =
                TransactionalProducer.resume(running.nodes(), ID, open.producerId(), open.producerEpoch());
        outlastingFaults(List.of(STATE_LOG), () -> {
            producer.end(commit);
            return producer;
        });
        running.settling().awaitTransaction(ID);
    }

    /**
     * Runs a change whose repetition has no further effect. If it fails while a fault holds back writes to some partitions, its write may still be
     * committed later. So this waits until nothing is held back, and then runs it again for its real result.
     */
    private <T> T outlastingFaults(List<Selection> written, Supplier<T> change) {
        while (true) {
            boolean wasHeld = isHeld(written);
            try {
                return change.get();
            } catch (ClusterException e) {
                if (Thread.currentThread().isInterrupted() || (!wasHeld && !isHeld(written))) {
                    throw e;
                }
            }
            Wait.withoutLimit("the end of a fault that holds back the transaction " + ID)
                    .every(LOOK_INTERVAL)
                    .failingOn(running::requireOpen)
                    .until(() -> !isHeld(written));
        }
    }

    private boolean isHeld(List<Selection> written) {
        ClusterView view = running.view();
        return view.metadata() == null
                || written.stream().anyMatch(selection -> held(view, selection).isPresent());
    }
}
