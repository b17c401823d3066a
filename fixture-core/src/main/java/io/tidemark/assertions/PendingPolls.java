package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.observe.quiet.HeldInput;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The wait of one assertion for the consumers that have fetched the test's input and have not polled again. Until they have, a
 * claim that an empty topic would pass has not been put to the test.
 */
final class PendingPolls {
    /** Longer than usual, because each check copies the account of all requests. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    /**
     * The time in which a consumer that polls is expected to show a new poll. A poll of Spring lasts up to five seconds, and the metric
     * of its beginning counts whole seconds.
     */
    private static final Duration NEXT_POLL = Duration.ofSeconds(6);

    /** The time after that in which a longer poll is looked for, beyond {@code fetch.max.wait.ms}. */
    private static final Duration UNSEEN = Duration.ofMillis(500);

    private final TopicAssert topic;
    private final Cluster cluster;
    private final Eventually patience;
    private final long startNanos = System.nanoTime();

    private record Pending(List<HeldInput> all) {
        Verdict verdict() {
            return all.isEmpty()
                    ? new Met()
                    : new NotYet(all.stream().map(HeldInput::text).collect(Collectors.joining("\n  ")));
        }

        @Override
        public String toString() {
            return "The assertion also holds for an empty topic, so it proves nothing while the application may still write."
                    + "\nIf the test polls such a consumer itself, close it before this assertion, or use an injected one.";
        }
    }

    PendingPolls(TopicAssert topic, Eventually patience) {
        this.topic = topic;
        this.cluster = topic.handle().cluster();
        this.patience = patience;
    }

    boolean isPending() {
        return !held().isEmpty();
    }

    /** Returns the patience that the assertion has left. */
    Eventually rest() {
        return patience.after(Duration.ofNanos(System.nanoTime() - startNanos));
    }

    /** Waits until no consumer holds input, and throws an {@link AssertionError} if one still does not poll when the time is up. */
    void await() {
        List<HeldInput> left = Wait.upTo(rest().left(), "the consumers of the input")
                .every(INTERVAL)
                .failingOn(cluster::requireNoHalt)
                .until(this::held, List::isEmpty);
        if (left.isEmpty()) {
            return;
        }
        // A poll shows late. Input may also never stop, and a consumer may poll while it has paused a partition.
        long endNanos = System.nanoTime();
        Deadline nextPoll = Deadline.after(NEXT_POLL);
        Duration fetchMaxWait = left.stream()
                .map(HeldInput::fetchMaxWait)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        String name = topic.handle().name();
        topic.checkWithoutProof(
                new Subject<>(
                        "topic " + name,
                        "topic",
                        cluster,
                        () -> Optional.of(new Pending(held().stream()
                                .filter(held ->
                                        held.isHeldSince(endNanos) && !(nextPoll.hasPassed() && held.isInLongPoll()))
                                .toList())),
                        Absence.UNEXPLAINED,
                        seen -> null,
                        name),
                new Expectation<Pending>("work on the input", "finished", Pending::verdict)
                        .reporting(pending -> new Mismatch.Absent(name)),
                rest().goingOnFor(NEXT_POLL.plus(fetchMaxWait).plus(UNSEEN)).every(INTERVAL));
    }

    private List<HeldInput> held() {
        return cluster.isClosed()
                ? List.of()
                : ClusterWork.heldInput(cluster, topic.handle().name());
    }
}
