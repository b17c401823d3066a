package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.ReplicaRecord;
import java.util.List;

/**
 * Tells whether the application and the test have both gone on after a record that has failed. Tests of error handling have this
 * form: a bad record, and then a good one whose result they check.
 */
final class Progress {
    private final Facts facts;
    private final Failure failure;

    Progress(Facts facts, Failure failure) {
        this.facts = facts;
        this.failure = failure;
    }

    /** Returns true if a record at which an error was logged is behind its consumers, and is not what the test waits for. */
    boolean hasPassed(TopicPartition partition, long offset, When logged) {
        boolean isBehind = facts.isSettled(partition, offset)
                || facts.deliveries(partition)
                        .filter(sent -> sent.covers(offset) && sent.when().isBefore(logged))
                        .reduce((earlier, later) -> later)
                        .filter(sent -> isBehindConsumer(sent, offset, logged))
                        .isPresent();
        return isBehind && hasTestPassed(partition, offset);
    }

    /** Returns true if the test has sent later input, and does not wait for this record. */
    boolean hasTestPassed(TopicPartition partition, long offset) {
        return hasLaterInput(partition, offset) && !isAwaited(partition, offset);
    }

    /** Returns the same for the input that a dead letter is a copy of. */
    boolean hasPassedSourceOf(ReplicaRecord deadLetter) {
        List<Boolean> ofCopies = facts.applicationLogs()
                .filter(log -> !TopicCauses.isForDeadLetters(log.state().topic()))
                .flatMap(log -> log.records().stream()
                        .filter(record -> Facts.contentOf(record).equals(Facts.contentOf(deadLetter)))
                        .reduce((earlier, later) -> later)
                        .map(record -> hasTestPassed(log.partition(), record.offset()))
                        .stream())
                .toList();
        // The test waits for this very dead letter if it checks such a topic.
        return ofCopies.contains(true) && !TopicCauses.isForDeadLetters(failure.symptom.topic());
    }

    private boolean isBehindConsumer(Delivery sent, long offset, When logged) {
        Account account = facts.account;
        // A consumer that has died may still commit while it closes.
        return failure.connected.contains(sent.clientId())
                && (facts.isCommittedPast(sent, offset)
                        || (account.positions().getOrDefault(new Account.Reader(sent.clientId(), sent.partition()), 0L)
                                        > offset
                                && account.client(sent.clientId())
                                        .last(ApiKey.FETCH)
                                        .filter(logged::isBefore)
                                        .isPresent()
                                && facts.deliveries(sent.partition())
                                        .noneMatch(again -> again.covers(offset)
                                                && again.groupId().equals(sent.groupId())
                                                && logged.isBefore(again.when()))));
    }

    private boolean hasLaterInput(TopicPartition partition, long offset) {
        return !facts.valid(partition, offset + 1, Long.MAX_VALUE).isEmpty()
                || facts.writes(partition)
                        .filter(write -> write.covers(offset))
                        .anyMatch(failed -> facts.account.writes().stream().anyMatch(write -> follows(write, failed)));
    }

    /** A write to another topic may be the application's report of the error, also through a producer that the test shares. */
    private static boolean follows(Write write, Write failed) {
        return failed.when().isBefore(write.when())
                && write.partition().topic().equals(failed.partition().topic());
    }

    /** Returns true if the failure names the record, or expects a result for each input. */
    private boolean isAwaited(TopicPartition partition, long offset) {
        long inputs = facts.account.writes().stream()
                .filter(write -> write.isAcknowledged()
                        && failure.testStart.isBefore(write.when())
                        && write.partition().topic().equals(partition.topic()))
                .mapToLong(write -> write.batch().recordCount())
                .sum();
        return failure.symptom
                        .counts()
                        .filter(both -> both.expected() == inputs && both.actual() < inputs)
                        .isPresent()
                || facts.valid(partition, offset, offset + 1).stream()
                        .anyMatch(record ->
                                record.value() != null && failure.symptom.names(String.valueOf(record.valueText())));
    }
}
