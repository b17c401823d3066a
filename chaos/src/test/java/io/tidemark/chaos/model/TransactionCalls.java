package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.assertions.TransactionAssert;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Begins transactions, and ends them in every way. */
final class TransactionCalls {
    private TransactionCalls() {}

    static void ofClient(Trial trial) {
        Transaction transaction = new Transaction(trial.newName("app"), trial.depth());
        String id = transaction.id;
        String value = RecordCalls.value(trial);
        Producer<String, String> producer = trial.get(
                "var %s = TransactionCalls.begin(cluster, '%s')".formatted(id, id), () -> begin(trial.cluster, id));
        long offset = trial.get(
                "%s.send(new ProducerRecord<>('orders', 0, 'key0', '%s')).get()".formatted(id, value),
                () -> Wire.result(producer.send(new ProducerRecord<>("orders", 0, "key0", value)))
                        .offset());
        add(trial, new Written(0, offset, "key0", value, transaction));
        if (trial.below(4) > 0) {
            trial.call(id + ".commitTransaction()", producer::commitTransaction);
            transaction.outcome = Outcome.COMMITTED;
        } else {
            trial.call(id + ".abortTransaction()", producer::abortTransaction);
            transaction.outcome = Outcome.ABORTED;
        }
        trial.check();
        trial.call(id + ".close()", producer::close);
    }

    static Producer<String, String> begin(Cluster cluster, String id) {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", id, "client.id", id));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    static void open(Trial trial) {
        int partition = trial.below(trial.shape.partitions());
        openIn(trial, partition);
        if (trial.below(5) == 0) {
            NodeCalls.killLeader(trial, partition);
        }
    }

    static Transaction openIn(Trial trial, int partition) {
        Transaction transaction = new Transaction(trial.newName("open"), trial.depth());
        String value = RecordCalls.value(trial);
        transaction.handle = trial.get(
                "var %s = %s.openTransaction('%s', cluster.partition('orders', %s), '%s')"
                        .formatted(transaction.id, trial.chaosName(), transaction.id, partition, value),
                () -> trial.scope().openTransaction(transaction.id, trial.orders(partition), value));
        add(trial, new Written(partition, transaction.handle.firstOffset(), "", value, transaction));
        return transaction;
    }

    static void orphan(Trial trial) {
        String value = RecordCalls.value(trial);
        trial.chaos("orphanTransaction(cluster.partition('orders', 0), '" + value + "')", chaos -> {
            long offset = chaos.orphanTransaction(trial.orders(0), value).firstOffset();
            add(trial, new Written(0, offset, "", value, new Transaction("", trial.depth())));
        });
        if (trial.below(2) == 0) {
            NodeCalls.killLeader(trial, 0);
        }
    }

    private static void add(Trial trial, Written written) {
        trial.model.records.transactions.add(written.transaction());
        trial.model.records.acknowledged.add(written);
    }

    static void end(Trial trial) {
        Transaction open = anyOpen(trial);
        if (trial.model.records.committedOffset.isPresent()) {
            long offset = trial.model.records.of(0).size();
            trial.underFault(
                    Overlaps.ANY_NODE,
                    () -> trial.call(
                            open.id + ".sendOffset('billing', cluster.partition('orders', 0), " + offset + ")",
                            () -> open.handle.sendOffset("billing", trial.orders(0), offset)));
            open.offset = OptionalLong.of(offset);
            trial.check();
        }
        open.outcome = Outcome.ABORTED;
        switch (trial.below(6)) {
            case 0 -> trial.underFault(Overlaps.ANY_NODE, () -> trial.call(open.id + ".abort()", open.handle::abort));
            case 1 ->
                trial.underFault(
                        Overlaps.ANY_NODE,
                        () -> trial.chaos(
                                "transaction('" + open.id + "').fence()",
                                chaos -> chaos.transaction(open.id).fence()));
            case 2 -> {
                trial.chaos(
                        "transaction('" + open.id + "').expire()",
                        chaos -> chaos.transaction(open.id).expire());
                timeOutOthers(trial);
            }
            default -> commit(trial, open);
        }
        if (trial.below(5) == 0) {
            NodeCalls.killLeader(trial, 0);
        }
    }

    private static void commit(Trial trial, Transaction open) {
        trial.underFault(Overlaps.ANY_NODE, () -> trial.call(open.id + ".commit()", open.handle::commit));
        open.outcome = Outcome.COMMITTED;
        if (open.offset.isPresent()) {
            trial.model.records.committedOffset = open.offset;
        }
    }

    static Transaction anyOpen(Trial trial) {
        return trial.model.records.transactions.stream()
                .filter(each -> each.outcome == Outcome.OPEN && each.handle != null)
                .findFirst()
                .orElseGet(() -> openIn(trial, 0));
    }

    static void advanceClock(Trial trial) {
        trial.call(
                "cluster.clock().advance(Duration.ofMinutes(2))",
                () -> trial.cluster.clock().advance(Duration.ofMinutes(2)));
        timeOutOthers(trial);
    }

    /** A transaction's age is measured by wall clocks, so it is known only while none of them has been set back. */
    private static void timeOutOthers(Trial trial) {
        trial.model.records.change(
                Outcome.OPEN,
                trial.model.hasMovedClock ? Outcome.UNKNOWN : Outcome.ABORTED,
                each -> !each.id.isEmpty());
        trial.model.hasMovedClock = true;
    }

    static void holdMarkers(Trial trial) {
        Transaction open = openIn(trial, 0);
        long stableOffset = trial.orders(0).lastStableOffset();
        int coordinator = trial.cluster.transaction(open.id).coordinator();
        Claims whileOpen = new Claims(trial);
        about(trial, whileOpen, open).fails("isHanging()", TransactionAssert::isHanging);
        whileOpen.check();
        trial.chaos("holdMarkers(" + coordinator + ")", chaos -> chaos.holdMarkers(coordinator));
        trial.injected(Kind.LINK, coordinator);
        commit(trial, open);
        Claims claims = new Claims(trial);
        if (trial.model.records.knowsOutcomes()) {
            claims.partition(0)
                    .passesOnlyFor(stableOffset, "hasLastStableOffset", (it, offset) -> it.hasLastStableOffset(offset));
        }
        var transaction = about(trial, claims, open);
        transaction.passes("isHanging()", TransactionAssert::isHanging);
        transaction.fails("isNotHanging()", TransactionAssert::isNotHanging);
        claims.check();
    }

    private static Claims.About<TransactionAssert> about(Trial trial, Claims claims, Transaction open) {
        return claims.about(
                "assertThat(cluster.transaction('" + open.id + "'))",
                () -> assertThat(trial.cluster.transaction(open.id)));
    }
}
