package io.tidemark.chaos.model;

import static io.tidemark.chaos.model.Topics.INPUT;
import static io.tidemark.chaos.model.Transcript.arguments;

import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.util.List;

/** Writes the input of applications. */
final class InputCalls {
    private InputCalls() {}

    static void write(Trial trial) {
        write(trial, INPUT, trial.below(trial.shape.partitions()));
    }

    static void write(Trial trial, String topic, int partition) {
        String value = value(trial);
        trial.call(
                "topics.write(" + arguments(List.of(topic, partition, value)) + ")",
                () -> trial.applications.topics.write(topic, partition, value));
    }

    /** Returns new JSON, for which an application sometimes has no output. */
    private static String value(Trial trial) {
        return trial.newName("[") + trial.below(4) + "]";
    }

    static void writeInTransaction(Trial trial) {
        openTransaction(trial);
        if (trial.below(3) > 0) {
            trial.check();
            endTransactions(trial);
        }
    }

    static void endAnyTransaction(Trial trial) {
        if (trial.applications.topics.log(INPUT).transactions.stream()
                .noneMatch(each -> each.outcome == Outcome.OPEN)) {
            openTransaction(trial);
        }
        endTransactions(trial);
    }

    private static void openTransaction(Trial trial) {
        Transaction transaction = new Transaction(trial.newName("input"), trial.depth());
        int partition = trial.below(trial.shape.partitions());
        String value = value(trial);
        transaction.handle = trial.get(
                "var %s = %s.openTransaction('%s', cluster.partition('%s', %s), '%s')"
                        .formatted(transaction.id, trial.chaosName(), transaction.id, INPUT, partition, value),
                () -> trial.scope().openTransaction(transaction.id, trial.cluster.partition(INPUT, partition), value));
        trial.applications.topics.add(
                INPUT, new Written(partition, transaction.handle.firstOffset(), "", value, transaction));
        trial.applications.topics.log(INPUT).transactions.add(transaction);
    }

    static void endTransactions(Trial trial) {
        for (Transaction open : trial.applications.topics.log(INPUT).transactions) {
            if (open.outcome != Outcome.OPEN) {
                continue;
            }
            if (trial.below(3) == 0) {
                trial.call(open.id + ".commit()", open.handle::commit);
                open.outcome = Outcome.COMMITTED;
            } else {
                trial.call(open.id + ".abort()", open.handle::abort);
                open.outcome = Outcome.ABORTED;
            }
        }
    }
}
