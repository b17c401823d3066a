package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.internal.replay.OriginalRun.Moment;
import io.tidemark.chaos.internal.replay.OriginalRun.Saved;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The records that a test and its application have written, in the order in which the brokers got them. Immutable. */
final class OriginalRecords {
    static final int MOST_RECORDS = 1_000;

    final List<Sent> all = new ArrayList<>();
    private final List<Moment> moments;
    private final Account account;

    private final List<Saved> atCommits;

    /** @param moment the last one before it */
    record Sent(
            TopicPartition partition,
            ReplicaRecord record,
            long nanos,
            Moment moment,
            String clientId,
            Consumption consumption) {
        String topic() {
            return partition.topic();
        }

        /** Returns a record that sends it again. */
        ProducerRecord<byte[], byte[]> copy() {
            ProducerRecord<byte[], byte[]> copy = new ProducerRecord<>(
                    topic(), partition.partition(), record.timestampMs(), record.key(), record.value());
            record.headers().forEach(header -> copy.headers().add(header.name(), header.value()));
            return copy;
        }

        /** Returns true if a producer of the fixture has sent it, and so the test. */
        boolean isOfFixture() {
            return FixtureClients.includes(clientId);
        }
    }

    /**
     * What the consumers have done with a record.
     *
     * @param deliveryNanos when the first one has got it
     * @param commitNanos when each group has first committed it
     * @param atCommit the stores at the last of these commits
     */
    record Consumption(Optional<Long> deliveryNanos, List<Long> commitNanos, Optional<Saved> atCommit) {
        static final Consumption NONE = new Consumption(Optional.empty(), List.of(), Optional.empty());

        boolean isDeliveredBefore(long nanos) {
            return deliveryNanos.filter(delivery -> delivery - nanos < 0).isPresent();
        }

        boolean hasCommitBefore(long nanos) {
            return commitNanos.stream().anyMatch(commit -> commit - nanos < 0);
        }

        /** One group alone may be a listener of the test, which is quicker than the application. */
        boolean hasAllCommitsBefore(long nanos) {
            return !commitNanos.isEmpty() && commitNanos.stream().allMatch(commit -> commit - nanos < 0);
        }
    }

    OriginalRecords(Cluster cluster, List<Moment> moments, List<Saved> atCommits) {
        this.atCommits = atCommits;
        this.moments = moments;
        this.account = ClusterAccount.of(cluster);
        long startNanos = moments.getFirst().nanos();
        if (!account.hasAllWrites() && account.writes().getFirst().when().nanos() - startNanos > 0) {
            throw tooMany();
        }
        Map<TopicPartition, List<Write>> writes = account.writes().stream()
                .filter(write ->
                        write.when().nanos() - startNanos >= 0 && (write.isAcknowledged() || write.acks() == 0))
                .collect(Collectors.groupingBy(Write::partition));
        if (writes.values().stream()
                        .flatMap(List::stream)
                        .mapToInt(OriginalRecords::sizeOf)
                        .sum()
                > MOST_RECORDS) {
            throw tooMany();
        }
        writes.forEach((partition, batches) -> {
            if (cluster.topics().contains(partition.topic())) {
                add(partition, batches, cluster.partition(partition.topic(), partition.partition()));
            }
        });
        all.sort(Comparator.comparingLong(sent -> sent.nanos() - startNanos));
    }

    private static int sizeOf(Write write) {
        return write.batch().recordCount();
    }

    private static CannotReplay tooMany() {
        return new CannotReplay("it and its application write more than " + MOST_RECORDS
                + " records, or more than the fixture keeps. For much input, use ExactlyOnce with inputExample");
    }

    /** A write with {@code acks=0} learns no offset, so such writes are matched with the end of the log. */
    private void add(TopicPartition partition, List<Write> writes, PartitionHandle log) {
        List<ReplicaRecord> records = log.readCommittedRecords();
        long next = log.highWatermark()
                - writes.stream().mapToInt(OriginalRecords::sizeOf).sum();
        for (Write write : writes) {
            long first = write.isAcknowledged() ? write.baseOffset() : next;
            next = first + sizeOf(write);
            long end = next;
            long nanos = write.when().nanos();
            Moment moment = moments.stream()
                    .filter(one -> nanos - one.nanos() >= 0)
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            records.stream()
                    .filter(record -> record.offset() >= first && record.offset() < end)
                    .filter(record -> all.stream()
                            .noneMatch(known -> known.partition().equals(partition)
                                    && known.record().offset() == record.offset()))
                    .forEach(record -> all.add(new Sent(
                            partition,
                            record,
                            nanos,
                            moment,
                            write.clientId(),
                            consumptionOf(partition, record.offset(), nanos))));
        }
    }

    /** Returns true if any consumer has got a record, or if that is not known. */
    boolean mayBeDelivered(Sent sent) {
        return account.deliveries().isEmpty()
                || !account.hasAllReads()
                || sent.consumption().deliveryNanos().isPresent();
    }

    private Consumption consumptionOf(TopicPartition partition, long offset, long writeNanos) {
        List<Long> commits = List.copyOf(account.commits().stream()
                .filter(commit -> commit.partition().equals(partition) && commit.offset() > offset)
                .collect(Collectors.toMap(
                        Commit::groupId, commit -> commit.when().nanos(), (first, later) -> first))
                .values());
        return new Consumption(
                account.deliveries().stream()
                        .filter(delivery -> delivery.partition().equals(partition) && delivery.covers(offset))
                        .map(delivery -> delivery.when().nanos())
                        .min(Comparator.comparingLong(nanos -> nanos - writeNanos)),
                commits,
                atCommits.stream()
                        .filter(saved -> saved.nanos() - writeNanos > 0
                                && commits.stream().anyMatch(commit -> commit - saved.nanos() >= 0))
                        .reduce((earlier, later) -> later));
    }

    /** Returns the offset at which each group has begun to read each partition, as far as the account goes back. */
    Map<String, Map<TopicPartition, Long>> firstOffsets() {
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        for (Delivery delivery : account.deliveries()) {
            if (!delivery.groupId().isEmpty()) {
                offsets.computeIfAbsent(delivery.groupId(), first -> new HashMap<>())
                        .putIfAbsent(delivery.partition(), delivery.fromOffset());
            }
        }
        return offsets;
    }
}
