package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.assertions.RecordReading.Unreadable;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.MetSoFar;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of an assertion on deserialized records.
 *
 * <p>A claim about all records, such as "exactly one" or "none", can hold only because the application is not done yet. With
 * {@code eventually()}, it therefore has to hold for records that were read after the applications had finished their work.
 * If they never finish, it has to hold when the time is up. That is no failure, because a correct application may write
 * without end or never commit.
 */
final class RecordCheck<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(RecordCheck.class);

    /** Longer than usual, because each check runs the user's assertions or asks for the state of all groups. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private final TopicAssert topic;
    private final RecordReading<K, V> reading;
    private final Claim<K, V> claim;
    private final boolean mustSettle;

    /** Why the last check has failed; null if it has not. */
    private @Nullable Miss miss;
    /** The number of records with which the claim last held; -1 if it never did. */
    private long heldCount = -1;
    /** What the applications still had to do before the last reading; null if they were not asked. */
    private @Nullable List<String> work;

    /**
     * @param what names what is checked, for the message
     * @param actual describes the records after a miss, with {@code %s} for their count
     * @param isAboutAll true if another record can make the claim false
     * @param check returns nothing if the claim holds
     */
    record Claim<K, V>(
            String what,
            String expected,
            String actual,
            boolean isAboutAll,
            Function<List<TypedRecord<K, V>>, Optional<Miss>> check) {}

    /**
     * @param details explains the miss; only called for the last check
     * @param cause what the user's code has thrown
     * @param mismatch the same for the diagnosis
     */
    record Miss(Supplier<String> details, @Nullable Throwable cause, Supplier<Mismatch> mismatch) {}

    /** The records as the message of a failure shows them. */
    private record Seen(TopicRecords records) implements TopicAssert.OfTopic {
        @Override
        public List<PartitionState> partitions() {
            return records.partitions();
        }

        @Override
        public String toString() {
            return records.text(true);
        }
    }

    private RecordCheck(TopicAssert topic, RecordReading<K, V> reading, Claim<K, V> claim) {
        this.topic = topic;
        this.reading = reading;
        this.claim = claim;
        this.mustSettle = claim.isAboutAll() && topic.patience() instanceof Eventually && !topic.awaitsProof();
    }

    /** Throws an {@link AssertionError} unless the claim holds. Closes each reading that it takes. */
    static <K, V> void verify(TopicAssert topic, Supplier<RecordReading<K, V>> readings, Claim<K, V> claim) {
        Consumer<TopicAssert> check = chain -> {
            try (RecordReading<K, V> reading = readings.get()) {
                new RecordCheck<>(chain, reading, claim).verify();
            }
        };
        if (claim.isAboutAll()) {
            topic.checkAll(() -> claim.check().apply(List.of()).isEmpty(), check);
        } else {
            topic.checkSome(check);
        }
    }

    private void verify() {
        Patience patience = topic.patience();
        try {
            topic.check(
                    topic.subject(this::look),
                    new Expectation<>(
                            topic.qualified(claim.what()),
                            claim.expected(),
                            this::judge,
                            seen -> advice((Seen) seen),
                            seen -> miss == null ? null : miss.mismatch().get()),
                    patience == null ? null : patience.every(INTERVAL));
        } catch (AssertionError failure) {
            Throwable cause = miss == null ? null : miss.cause();
            if (cause instanceof AssertionError) {
                // The message has the text of the user's assertion already. Its line is what a reader still needs.
                failure.setStackTrace(cause.getStackTrace());
            } else if (cause != null) {
                failure.addSuppressed(cause);
            }
            throw failure;
        }
        if (mustSettle && !isSettled()) {
            LOG.warn(
                    "An assertion on all records of topic {} has passed, but waited for its whole timeout, because more"
                            + " records might have come: {}. Shorten the application's commit interval, and use whenProcessed(inputTopic)",
                    topic.handle(),
                    work);
        }
    }

    private boolean isSettled() {
        return work != null && work.isEmpty();
    }

    private Optional<Seen> look() {
        work = null;
        if (mustSettle && heldCount >= 0 && miss == null) {
            work = workOf(topic.handle().cluster());
        }
        return topic.look(Integer.MAX_VALUE).map(records -> new Seen(worstOutcome(records)));
    }

    /** Returns an outcome of the open transactions in which the claim does not hold, if there is one. */
    private TopicRecords worstOutcome(TopicRecords records) {
        if (records.open().isEmpty()) {
            return records;
        }
        return (claim.isAboutAll() ? records.allOutcomes() : records.extremeOutcomes())
                .filter(outcome -> !holdsFor(outcome))
                .findFirst()
                .orElse(records);
    }

    private boolean holdsFor(TopicRecords records) {
        try {
            return claim.check().apply(reading.read(records)).isEmpty();
        } catch (Unreadable e) {
            return false;
        }
    }

    private static List<String> workOf(Cluster cluster) {
        if (!ClusterAccount.isKept(cluster)) {
            return List.of("this backend does not show the requests of clients");
        }
        try {
            return ClusterAccount.workInProgress(cluster);
        } catch (IllegalStateException | IllegalArgumentException e) {
            // A fault in another partition must not hide the records of this topic.
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private Verdict judge(Seen seen) {
        String count = TopicRecords.counted(seen.records().count());
        try {
            miss = claim.check().apply(reading.read(seen.records())).orElse(null);
        } catch (Unreadable e) {
            heldCount = -1;
            miss = new Miss(
                    () -> String.valueOf(e.getMessage()),
                    e.getCause(),
                    () -> new Mismatch.State(topic.handle().name()));
            return new Never(count, "a record cannot be deserialized");
        }
        if (miss != null) {
            return new NotYet(
                    seen.records().count() == 0 ? count : claim.actual().formatted(count));
        }
        heldCount = seen.records().count();
        return !mustSettle || isSettled() ? new Met() : new MetSoFar();
    }

    private String advice(Seen seen) {
        if (miss == null) {
            return "";
        }
        String lost = claim.isAboutAll() ? "" : topic.lostWrites(seen.records());
        return (miss.details().get() + "\n" + lost).strip()
                + (heldCount < 0
                        ? ""
                        : "\n\nThe assertion held while there " + (heldCount == 1 ? "was " : "were ")
                                + TopicRecords.counted(heldCount) + ", but the application had not finished.");
    }
}
