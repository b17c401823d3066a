package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.OpenTransaction;
import io.tidemark.state.ReplicaRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records, transactions and committed offsets that the topic "orders" must have, or may have. */
final class ModelRecords {
    /** Less than the minute after which a coordinator aborts a transaction, also if clocks are skewed. */
    private static final Duration SURELY_OPEN = Duration.ofSeconds(35);

    enum Outcome {
        OPEN,
        COMMITTED,
        ABORTED,
        /** Its {@code Chaos} was closed beside other faults, so that the next heal of the cluster aborts it at the latest. */
        ABANDONED,
        UNKNOWN
    }

    static final class Transaction {
        /** Empty for an orphan. */
        final String id;

        final long startNanos = System.nanoTime();
        int depth;
        Outcome outcome = Outcome.OPEN;
        /** The offset of the group "billing" that it has sent. */
        OptionalLong offset = OptionalLong.empty();

        @Nullable
        OpenTransaction handle;

        Transaction(String id, int depth) {
            this.id = id;
            this.depth = depth;
        }
    }

    /** @param value one character for each byte */
    record Written(
            int partition,
            long offset,
            String key,
            String value,
            @Nullable Transaction transaction) {
        boolean is(Outcome outcome) {
            return outcome == (transaction == null ? Outcome.COMMITTED : transaction.outcome);
        }
    }

    final List<Written> acknowledged = new ArrayList<>();
    /** The records that Kafka may keep or lose. */
    final List<Written> doubtful = new ArrayList<>();

    final List<Transaction> transactions = new ArrayList<>();
    /** The offset of the group "billing" in partition 0, if it has one for sure. */
    OptionalLong committedOffset = OptionalLong.empty();

    List<Written> of(int partition) {
        return acknowledged.stream()
                .filter(written -> written.partition() == partition)
                .toList();
    }

    /** Returns what a consumer reads, partition by partition. */
    List<Written> visible(boolean readCommitted) {
        return Stream.of(of(0), of(1))
                .flatMap(log -> readCommitted
                        ? log.stream()
                                .takeWhile(written -> !written.is(Outcome.OPEN))
                                .filter(written -> written.is(Outcome.COMMITTED))
                        : log.stream())
                .toList();
    }

    boolean knowsOutcomes() {
        return transactions.stream()
                .noneMatch(each -> each.outcome == Outcome.UNKNOWN || each.outcome == Outcome.ABANDONED);
    }

    void change(Outcome from, Outcome to, Predicate<Transaction> which) {
        transactions.stream().filter(each -> each.outcome == from).filter(which).forEach(each -> each.outcome = to);
    }

    void allowTimeouts() {
        change(
                Outcome.OPEN,
                Outcome.UNKNOWN,
                each -> !each.id.isEmpty() && System.nanoTime() - each.startNanos > SURELY_OPEN.toNanos());
    }

    /** After this, any record, marker and offset so far may be lost. */
    void allowLoss() {
        doubtful.addAll(acknowledged);
        acknowledged.clear();
        transactions.forEach(each -> each.outcome = Outcome.UNKNOWN);
        committedOffset = OptionalLong.empty();
    }

    /** Learns from the log of a recovered leader which of the doubtful records it has kept. */
    void resolve(int partition, List<ReplicaRecord> log) {
        List<Written> kept = new ArrayList<>();
        for (ReplicaRecord record : log) {
            String value = new String(record.value(), StandardCharsets.ISO_8859_1);
            Written match = Stream.concat(acknowledged.stream(), doubtful.stream())
                    .filter(written ->
                            written.partition() == partition && written.value().equals(value))
                    .filter(written -> written.offset() == record.offset() || written.offset() < 0)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("Nobody has written the record " + record));
            doubtful.remove(match);
            kept.add(new Written(partition, record.offset(), match.key(), value, match.transaction()));
        }
        assertThat(kept).as("the log, which has every acknowledged record").containsAll(of(partition));
        acknowledged.removeAll(of(partition));
        acknowledged.addAll(kept);
        doubtful.removeIf(written -> written.partition() == partition);
    }
}
