package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.model.Topics.INPUT;
import static io.tidemark.chaos.model.Transcript.arguments;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.assertions.PartitionAssert;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.assertions.TransactionAssert;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.time.Duration;
import java.util.List;

/** What the assertions on the topics, partitions and transactions of applications must say. */
final class LogChecks {
    private LogChecks() {}

    static void add(Trial trial, Claims claims) {
        String topic = trial.pick(List.of(INPUT, Topics.INTERMEDIATE, Topics.OUTPUT, Topics.OUTPUT));
        Selection selection = Selection.draw(trial, topic);
        Claims.About<TopicAssert> records = claims.about(
                "assertThat(cluster.topic('" + topic + "'))" + selection.java(),
                () -> selection.apply(assertThat(trial.cluster.topic(topic))));
        RecordChecks.ofJson(records, selection.records(trial.applications, topic));
        int number = trial.below(trial.applications.topics.partitions(topic));
        Claims.About<PartitionAssert> partition = claims.partition(topic, number);
        List<Written> log = trial.applications.topics.log(topic).of(number);
        leader(trial, partition, topic, number, log);
        long open = log.stream()
                .filter(written -> written.is(Outcome.OPEN))
                .map(Written::transaction)
                .distinct()
                .count();
        partition.passesOnlyFor(open, "hasOpenTransactions", PartitionAssert::hasOpenTransactions);
        if (topic.equals(INPUT)) {
            producers(trial, claims, partition, log);
        }
    }

    private static void leader(
            Trial trial, Claims.About<PartitionAssert> partition, String topic, int number, List<Written> log) {
        var metadata = Wire.metadata(trial.cluster, topic, number);
        int leader = metadata.leaderId();
        partition.passesOnlyFor(leader, "hasLeader", PartitionAssert::hasLeader);
        assertThat(trial.cluster.partition(topic, number).followers())
                .as("the followers of %s-%s", topic, number)
                .isEqualTo(metadata.replicaNodes().stream()
                        .filter(id -> id != leader)
                        .sorted()
                        .toList());
        partition.passesOnlyFor(metadata.leaderEpoch(), "hasLeaderEpoch", PartitionAssert::hasLeaderEpoch);
        partition.passes("hasElr()", it -> it.hasElr());
        partition.fails("hasElr(" + leader + ")", it -> it.hasElr(leader));
        if (log.stream().allMatch(written -> written.transaction() == null || written.is(Outcome.OPEN))) {
            partition.passesOnlyFor(
                    log.size(), "hasLogEndOffset", "" + leader, (it, offset) -> it.hasLogEndOffset(leader, offset));
        }
    }

    /** Each transaction of the input has a producer of its own, and one record. */
    private static void producers(
            Trial trial, Claims claims, Claims.About<PartitionAssert> partition, List<Written> log) {
        List<Written> transactional =
                log.stream().filter(written -> written.transaction() != null).toList();
        List<Long> ids = transactional.stream()
                .map(written -> written.transaction().handle.producerId())
                .toList();
        long[] all = ids.stream().mapToLong(id -> id).toArray();
        partition.passes("hasProducers(" + arguments(ids) + ")", it -> it.hasProducers(all));
        partition.passesIf(ids.isEmpty(), "hasProducers()", it -> it.hasProducers());
        for (Written written : transactional) {
            Transaction each = written.transaction();
            long id = each.handle.producerId();
            boolean isOpen = written.is(Outcome.OPEN);
            partition.passesIf(
                    isOpen,
                    "hasOpenTransaction(" + id + ", " + written.offset() + ")",
                    it -> it.hasOpenTransaction(id, written.offset()));
            var transaction = claims.about(
                    "assertThat(cluster.transaction('" + each.id + "'))",
                    () -> assertThat(trial.cluster.transaction(each.id)));
            String name = INPUT + "-" + written.partition();
            transaction.later().passesIf(isOpen, "hasPartitions('" + name + "')", it -> it.hasPartitions(name));
            transaction.passesOnlyFor(id, "hasProducerId", (it, other) -> it.hasProducerId(other));
            transaction.passesOnlyFor(
                    Wire.transactionCoordinator(trial.cluster, each.id),
                    "hasCoordinator",
                    TransactionAssert::hasCoordinator);
            for (int minutes : List.of(1, 2)) {
                transaction.passesIf(
                        minutes == 1,
                        "hasTimeout(Duration.ofMinutes(" + minutes + "))",
                        it -> it.hasTimeout(Duration.ofMinutes(minutes)));
            }
            if (isOpen) {
                int epoch = each.handle.producerEpoch();
                transaction.passesOnlyFor(epoch, "hasProducerEpoch", TransactionAssert::hasProducerEpoch);
                partition.passesOnlyFor(epoch, "hasProducerEpoch", "" + id, (it, n) -> it.hasProducerEpoch(id, n));
                partition.passesOnlyFor(0, "hasLastSequence", "" + id, (it, n) -> it.hasLastSequence(id, n));
            }
        }
    }
}
