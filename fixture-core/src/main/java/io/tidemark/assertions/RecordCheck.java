package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.MetSoFar;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.internal.explain.causes.RecordStories;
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
final class RecordCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RecordCheck.class);

    /** Longer than usual, because each check runs the user's assertions or asks for the state of all groups. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private final TopicAssert topic;
    private final Function<TopicLogs, Checked> look;
    private final Claim<?, ?> claim;
    private final boolean mustSettle;

    /** Why the last check has failed; null if it has not. */
    private @Nullable Miss miss;
    /** The number of records with which the claim last held; -1 if it never did. */
    private long heldCount = -1;
    /** What the applications still had to do before the last reading; null if they were not asked. */
    private @Nullable List<String> work;

    /**
     * @param what names what is checked, for the message
     * @param isAboutAll true if another record can make the claim false
     * @param looks returns what judges the logs at each look of one run
     */
    record Claim<K, V>(
            String what,
            String expected,
            boolean isAboutAll,
            Function<RecordReading<K, V>, Function<TopicLogs, Checked>> looks) {}

    private RecordCheck(TopicAssert topic, Function<TopicLogs, Checked> look, Claim<?, ?> claim) {
        this.topic = topic;
        this.look = look;
        this.claim = claim;
        this.mustSettle = claim.isAboutAll() && topic.patience() instanceof Eventually && !topic.awaitsProof();
    }

    /** Throws an {@link AssertionError} unless the claim holds. Closes each reading that it takes. */
    static <K, V> void verify(TopicAssert topic, Supplier<RecordReading<K, V>> readings, Claim<K, V> claim) {
        Consumer<TopicAssert> check = chain -> {
            try (RecordReading<K, V> reading = readings.get()) {
                new RecordCheck(chain, claim.looks().apply(reading), claim).verify();
            }
        };
        if (claim.isAboutAll()) {
            Function<TopicLogs, Checked> once = logs -> {
                try (RecordReading<K, V> reading = readings.get()) {
                    return claim.looks().apply(reading).apply(logs);
                }
            };
            topic.checkAll(
                    claim.what(),
                    claim.expected(),
                    () -> once.apply(topic.noLogs()).miss() != null,
                    once,
                    check);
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
                            seen -> advice(),
                            Checked::mismatch),
                    patience == null ? null : patience.every(INTERVAL).resting());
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

    private Optional<Checked> look() {
        work = null;
        if (mustSettle && heldCount >= 0 && miss == null) {
            work = workOf(topic.handle().cluster());
        }
        return topic.logs().map(look).map(Checked::showingHeaders);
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

    private Verdict judge(Checked seen) {
        miss = seen.miss();
        if (miss != null) {
            heldCount = miss.verdict() instanceof Never ? -1 : heldCount;
            return miss.verdict();
        }
        heldCount = seen.records().count();
        return !mustSettle || isSettled() ? new Met() : new MetSoFar();
    }

    private String advice() {
        if (miss == null) {
            return "";
        }
        String lost = claim.isAboutAll() ? "" : topic.told(RecordStories::ofLostWrites);
        return (miss.details().get() + "\n" + lost).strip()
                + (heldCount < 0
                        ? ""
                        : "\n\nThe assertion held while there " + (heldCount == 1 ? "was " : "were ")
                                + TopicRecords.counted(heldCount) + ", but the application had not finished.");
    }
}
