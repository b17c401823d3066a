package io.tidemark.assertions;

import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.observe.timeline.Period;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition with the producers that its leader knows.
 *
 * @param state the partition
 * @param all the producers
 */
record PartitionProducers(PartitionState state, List<ProducerState> all) {
    private static final String NONE = "none, as the leader does not know that producer";

    /** Returns the producers of a partition; empty if it does not exist or has no leader that answers. */
    static Optional<PartitionProducers> of(PartitionHandle partition) {
        return partition
                .snapshotIfPresent()
                .flatMap(state -> ClusterInternals.inspection(partition)
                        .producers(state)
                        .map(producers -> new PartitionProducers(state, producers)));
    }

    /** Returns only the producers with an open transaction that no coordinator knows. */
    static Optional<PartitionProducers> orphansOf(PartitionHandle partition) {
        return partition
                .snapshotIfPresent()
                .flatMap(state -> ClusterInternals.inspection(partition)
                        .orphanTransactions(state)
                        .map(producers -> new PartitionProducers(state, producers)));
    }

    static Expectation<PartitionProducers> ids(long... producerIds) {
        List<Long> expected = Arrays.stream(producerIds).sorted().boxed().toList();
        return new Expectation<>("producers", expected.toString(), producers -> {
            List<Long> actual = producers.all().stream()
                    .map(ProducerState::producerId)
                    .sorted()
                    .toList();
            return actual.equals(expected) ? new Met() : new NotYet(actual.toString());
        });
    }

    static Expectation<PartitionProducers> producerEpoch(long producerId, int producerEpoch) {
        return new Expectation<>("epoch of producer " + producerId, Integer.toString(producerEpoch), producers -> {
            ProducerState producer = producers.producer(producerId);
            if (producer == null) {
                return new NotYet(NONE);
            }
            return Verdict.ofRising(
                    producer.producerEpoch(), producerEpoch, "the epoch of a producer id never goes back");
        });
    }

    static Expectation<PartitionProducers> lastSequence(long producerId, int sequence) {
        return new Expectation<>("last sequence of producer " + producerId, Integer.toString(sequence), producers -> {
            ProducerState producer = producers.producer(producerId);
            if (producer == null) {
                return new NotYet(NONE);
            }
            // Never fails early when the sequence is too high: sequences restart at 0 in a new epoch.
            return producer.lastSequence() == sequence
                    ? new Met()
                    : new NotYet(Integer.toString(producer.lastSequence()));
        });
    }

    static Expectation<PartitionProducers> openTransactions(String what, int count) {
        return new Expectation<>(what, Integer.toString(count), producers -> {
            List<ProducerState> open = producers.open();
            return open.size() == count ? new Met() : new NotYet(open.size() + (open.isEmpty() ? "" : ": " + open));
        });
    }

    static Expectation<PartitionProducers> openTransaction(long producerId, long startOffset) {
        return new Expectation<>(
                "start of the open transaction of producer " + producerId, Long.toString(startOffset), producers -> {
                    ProducerState producer = producers.producer(producerId);
                    OptionalLong actual = producer == null ? OptionalLong.empty() : producer.transactionStartOffset();
                    if (actual.isEmpty()) {
                        return new NotYet(producer == null ? NONE : "none, as it has no open transaction");
                    }
                    if (actual.getAsLong() == startOffset) {
                        return new Met();
                    }
                    return actual.getAsLong() < startOffset || producers.state().uncleanElection()
                            ? new NotYet(Long.toString(actual.getAsLong()))
                            : new Never(
                                    Long.toString(actual.getAsLong()),
                                    "a later transaction of the producer is open already");
                });
    }

    /** Returns the open transactions without each one that has ended in a period, and with the first that has begun. */
    static List<PartitionProducers> openBetween(Period period, PartitionProducers first, PartitionProducers last) {
        Set<OptionalLong> starts =
                last.open().stream().map(ProducerState::transactionStartOffset).collect(Collectors.toSet());
        List<ProducerState> lasting = first.open().stream()
                .filter(before -> starts.contains(before.transactionStartOffset()))
                .toList();
        Set<Long> lastingIds = lasting.stream().map(ProducerState::producerId).collect(Collectors.toSet());
        List<ProducerState> more = new ArrayList<>(lasting);
        period.forEachNewRecord(first.state().name(), record -> {
            if (more.size() == lasting.size()
                    && record.transactionOutcome() != TransactionOutcome.PLAIN
                    && !lastingIds.contains(record.producerId())) {
                more.add(new ProducerState(
                        record.producerId(),
                        record.producerEpoch(),
                        -1,
                        record.timestampMs(),
                        -1,
                        OptionalLong.of(record.offset())));
            }
        });
        return List.of(new PartitionProducers(first.state(), lasting), new PartitionProducers(first.state(), more));
    }

    private List<ProducerState> open() {
        return all.stream()
                .filter(producer -> producer.transactionStartOffset().isPresent())
                .toList();
    }

    private @Nullable ProducerState producer(long producerId) {
        for (ProducerState producer : all) {
            if (producer.producerId() == producerId) {
                return producer;
            }
        }
        return null;
    }

    /** Returns the partition, then each producer. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(state.toString());
        all.forEach(producer -> text.append("\n  ").append(producer));
        return text.toString();
    }
}
