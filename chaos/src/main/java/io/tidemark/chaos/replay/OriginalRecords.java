package io.tidemark.chaos.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.PartitionHandle;
import io.tidemark.account.Account;
import io.tidemark.account.Delivery;
import io.tidemark.account.Write;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.replay.OriginalRun.Moment;
import io.tidemark.chaos.replay.loop.CannotReplay;
import io.tidemark.names.FixtureClients;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The records that a test and its application have written, in the order in which the brokers got them. Immutable. */
final class OriginalRecords {
    static final int MOST_RECORDS = 1_000;

    /** A commit within this time belongs to work that was still under way. A later one comes by a timer. */
    private static final Duration PROMPT = Duration.ofSeconds(1);

    final List<Moment> moments;
    final List<Sent> all = new ArrayList<>();
    private final Account account;

    /**
     * @param moment the last one before it
     * @param isOfFixture true if a producer of the fixture has sent it, and so the test
     */
    record Sent(TopicPartition partition, ReplicaRecord record, long nanos, Moment moment, boolean isOfFixture) {
        String topic() {
            return partition.topic();
        }
    }

    OriginalRecords(Cluster cluster, List<Moment> moments) {
        this.moments = moments;
        this.account = ClusterAccount.of(cluster);
        long startNanos = moments.get(0).nanos();
        if (!account.hasAllWrites() && account.writes().get(0).when().nanos() - startNanos > 0) {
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
                    .forEach(record -> all.add(
                            new Sent(partition, record, nanos, moment, FixtureClients.includes(write.clientId()))));
        }
    }

    /** Returns true if any consumer has got a record, or if that is not known. */
    boolean mayBeDelivered(Sent sent) {
        return account.deliveries().isEmpty()
                || !account.hasAllReads()
                || isDeliveredBefore(sent, account.now().nanos());
    }

    private boolean isDeliveredBefore(Sent sent, long nanos) {
        return account.deliveries().stream()
                .anyMatch(delivery -> delivery.partition().equals(sent.partition())
                        && delivery.covers(sent.record().offset())
                        && delivery.when().nanos() - nanos < 0);
    }

    /** Returns true if a record was committed at a later moment, so that the test can have waited for its result. */
    boolean wasCommitted(Sent sent, Moment moment) {
        return moment.nanos() - sent.nanos() > 0 && isCommittedBefore(sent, moment.nanos());
    }

    /** Returns true if a record seems to have been finished at a later moment, by an application that commits late or never. */
    boolean seemsFinished(Sent sent, Moment moment) {
        return moment.nanos() - sent.nanos() >= OriginalRun.PAUSE.toNanos()
                && isDeliveredBefore(sent, moment.nanos())
                && !isCommittedBefore(sent, moment.nanos() + PROMPT.toNanos());
    }

    private boolean isCommittedBefore(Sent sent, long nanos) {
        return account.commits().stream()
                .anyMatch(commit -> commit.partition().equals(sent.partition())
                        && commit.offset() > sent.record().offset()
                        && commit.when().nanos() - nanos < 0);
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
