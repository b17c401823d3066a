package io.tidemark.assertions;

import io.tidemark.RunningTests;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.ReplicaRecord.Header;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says which records of a topic an assertion checks.
 *
 * @param isolation says which records of transactions count
 * @param test the test since whose start they were appended; null for any time
 * @param key the key that they must have; null for any key
 * @param headers the headers that they must have
 */
record RecordSelection(
        Isolation isolation,
        RunningTests.@Nullable Test test,
        @Nullable SelectedKey key,
        List<Header> headers) {
    static final RecordSelection DEFAULT = new RecordSelection(Isolation.ANY_OUTCOME, null, null, List.of());

    /** What to do about a topic with too many records. */
    static final String REMEDY = "Select fewer with sinceTestBegan(), withKey(key) or withHeader(name, value)";

    private static final int MAX_EXAMPLES = 5;

    /** The views of the records of transactions. */
    enum Isolation {
        /** Aborted records do not count, and a claim must hold however the open transactions end. */
        ANY_OUTCOME,
        READ_COMMITTED,
        READ_UNCOMMITTED;

        /** Returns the words that follow a name in a message. */
        String suffix() {
            return this == ANY_OUTCOME ? "" : " in " + name().toLowerCase(Locale.ROOT);
        }
    }

    RecordSelection in(Isolation other) {
        return new RecordSelection(other, test, key, headers);
    }

    RecordSelection since(RunningTests.Test begun) {
        return new RecordSelection(isolation, begun, key, headers);
    }

    RecordSelection withKey(SelectedKey other) {
        return new RecordSelection(isolation, test, other, headers);
    }

    RecordSelection with(Header header) {
        List<Header> all = new ArrayList<>(headers);
        all.add(header);
        return new RecordSelection(isolation, test, key, List.copyOf(all));
    }

    /** Returns true if it leaves out records that a consumer would read. */
    boolean isPartial() {
        return test != null || isByContent();
    }

    /** Returns true if it selects by the key or by headers. */
    boolean isByContent() {
        return key != null || !headers.isEmpty();
    }

    /** Returns the words that follow the name of the topic in a message. */
    String suffix() {
        return (key == null ? "" : " with the key " + key.shown())
                + (headers.isEmpty() ? "" : " with the headers " + Difference.shown(headers))
                + (test == null ? "" : " since the test began");
    }

    /** Selects the records of one log. */
    RecordScan in(ReadableLog log) {
        RecordScan records = byContent(later(log));
        return isolation == Isolation.ANY_OUTCOME ? records.without(TransactionOutcome.ABORTED) : records;
    }

    private RecordScan later(ReadableLog log) {
        return test == null ? log.records() : test.start().laterIn(log.state(), log.records());
    }

    private RecordScan byContent(RecordScan records) {
        return isByContent() ? records.where(record -> hasKey(record) && hasHeaders(record)) : records;
    }

    private boolean hasKey(ReplicaRecord record) {
        return key == null || key.matches().test(record);
    }

    private boolean hasHeaders(ReplicaRecord record) {
        return record.headers().containsAll(headers);
    }

    /**
     * Returns a sentence for each reason why a record may be missing or surplus, each after a line break. It reads the logs again, so
     * that only a failure pays for the records that are left out.
     */
    String remarksOn(List<ReadableLog> logs) {
        String leftOut;
        try {
            leftOut = earlierIn(logs) + othersIn(logs) + abortedIn(logs);
        } catch (RuntimeException e) {
            leftOut = "\nThe records that were left out cannot be counted: " + e;
        }
        return leftOut
                + (test != null && test.hasCompany()
                        ? "\nOther tests have used this cluster in parallel, and their records count too."
                        : "");
    }

    private String earlierIn(List<ReadableLog> logs) {
        long count = test == null
                ? 0
                : logs.stream()
                        .mapToLong(log -> log.records().count() - later(log).count())
                        .sum();
        return leftOut(count, "from before the test.");
    }

    private String othersIn(List<ReadableLog> logs) {
        return (key == null
                        ? ""
                        : others(
                                logs,
                                "keys",
                                record -> !hasKey(record),
                                record -> SelectedKey.shown(ReplicaRecords.exactKey(record))))
                + (headers.isEmpty()
                        ? ""
                        : others(
                                logs,
                                "headers",
                                record -> hasKey(record) && !hasHeaders(record),
                                ReplicaRecord::headers));
    }

    private String others(
            List<ReadableLog> logs,
            String what,
            Predicate<ReplicaRecord> differs,
            Function<ReplicaRecord, Object> part) {
        Set<Object> examples = new LinkedHashSet<>();
        Predicate<ReplicaRecord> isOther = record -> {
            boolean isLeftOut = differs.test(record);
            if (isLeftOut && examples.size() < MAX_EXAMPLES) {
                examples.add(part.apply(record));
            }
            return isLeftOut;
        };
        long count = logs.stream()
                .mapToLong(log -> later(log).where(isOther).count())
                .sum();
        return leftOut(count, "with other " + what + ", such as " + Difference.joined(examples, " and ") + ".");
    }

    private String abortedIn(List<ReadableLog> logs) {
        long count = isolation != Isolation.ANY_OUTCOME
                ? 0
                : logs.stream()
                        .mapToLong(log -> byContent(later(log))
                                .without(TransactionOutcome.PLAIN)
                                .without(TransactionOutcome.COMMITTED)
                                .without(TransactionOutcome.OPEN)
                                .count())
                        .sum();
        return leftOut(count, "of aborted transactions. To count them, use readUncommitted().");
    }

    private static String leftOut(long count, String which) {
        return count <= 0 ? "" : "\nLeft out: " + TopicRecords.counted(count) + " " + which;
    }
}
