package io.tidemark.assertions;

import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.ReplicaRecord.Header;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says which records of a topic an assertion checks.
 *
 * @param isolation says which records of transactions count
 * @param test the test since whose start they were appended; null for any time
 * @param headers the headers that they must have
 */
record RecordSelection(Isolation isolation, RunningTests.@Nullable Test test, List<Header> headers) {
    static final RecordSelection DEFAULT = new RecordSelection(Isolation.ANY_OUTCOME, null, List.of());

    private static final int MAX_OTHER_HEADERS = 5;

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
        return new RecordSelection(other, test, headers);
    }

    RecordSelection since(RunningTests.Test begun) {
        return new RecordSelection(isolation, begun, headers);
    }

    RecordSelection with(Header header) {
        List<Header> all = new ArrayList<>(headers);
        all.add(header);
        return new RecordSelection(isolation, test, List.copyOf(all));
    }

    /** Returns true if it leaves out records that a consumer would read. */
    boolean isPartial() {
        return test != null || !headers.isEmpty();
    }

    /** Returns the words that follow the name of the topic in a message. */
    String suffix() {
        return (headers.isEmpty() ? "" : " with the headers " + headers)
                + (test == null ? "" : " since the test began");
    }

    /** Returns the filter for one reading of a topic. */
    Filter filterOf(TopicHandle topic) {
        Filter filter = new Filter();
        if (test != null) {
            RunningTests.Test begun = test;
            topic.snapshot()
                    .forEach(state ->
                            filter.isLater.put(state.partition(), begun.start().isLaterIn(state)));
        }
        return filter;
    }

    /** Selects records, and remembers what it has left out. */
    final class Filter {
        private final Map<Integer, Predicate<ReplicaRecord>> isLater = new HashMap<>();
        private final Set<List<Header>> otherHeaders = new LinkedHashSet<>();
        private long earlierCount;
        private long otherCount;
        private long abortedCount;

        boolean accepts(ReplicaRecord record, int partition) {
            if (!isLater.getOrDefault(partition, any -> true).test(record)) {
                earlierCount++;
                return false;
            }
            if (!record.headers().containsAll(headers)) {
                otherCount++;
                if (otherHeaders.size() < MAX_OTHER_HEADERS) {
                    otherHeaders.add(record.headers());
                }
                return false;
            }
            if (isolation == Isolation.ANY_OUTCOME && record.transactionOutcome() == TransactionOutcome.ABORTED) {
                abortedCount++;
                return false;
            }
            return true;
        }

        /** Returns a sentence for each reason why a record may be missing or surplus, each after a line break. */
        String remarks() {
            return (earlierCount == 0
                            ? ""
                            : "\nLeft out: " + TopicRecords.counted(earlierCount) + " from before the test.")
                    + (otherCount == 0
                            ? ""
                            : "\nLeft out: " + TopicRecords.counted(otherCount) + " with other headers, such as "
                                    + Difference.joined(otherHeaders, " and ") + ".")
                    + (abortedCount == 0
                            ? ""
                            : "\nLeft out: " + TopicRecords.counted(abortedCount)
                                    + " of aborted transactions. To count them, use readUncommitted().")
                    + (test != null && test.hasCompany()
                            ? "\nOther tests have used this cluster in parallel, and their records count too."
                            : "");
        }
    }
}
