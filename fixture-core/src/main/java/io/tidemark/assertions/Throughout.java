package io.tidemark.assertions;

import io.tidemark.ClusterAccount;
import io.tidemark.assertions.Subject.Look;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.internal.observe.timeline.Period;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an expectation is met now and stays met for a time. It looks repeatedly, and then also judges the states
 * between its looks, as far as the logs of the cluster have them.
 *
 * @param maxUnknown how long one look waits for a state that cannot be seen
 * @param rests true after {@link #resting()}
 */
record Throughout(Duration time, Duration pollInterval, Duration maxUnknown, boolean rests) implements Patience {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    Throughout(Duration time) {
        this(time, POLL_INTERVAL, WaitingAssert.PATIENCE, false);
    }

    @Override
    public Throughout every(Duration interval) {
        return new Throughout(time, interval, maxUnknown, rests);
    }

    @Override
    public Throughout resting() {
        return new Throughout(time, pollInterval, maxUnknown, true);
    }

    @Override
    public <S> @Nullable UnmetExpectation await(Subject<S> subject, Expectation<S> expectation) {
        // This look waits for what earlier calls have left under way, which is no change within the time.
        Look<S> start = known(subject, expectation, null);
        if (!(start.verdict() instanceof Met)) {
            return unmet(
                    subject, expectation, start, "from the start. To wait until it holds, use eventually() first.");
        }
        Supplier<Period> sinceStart = ClusterAccount.periodFromNow(subject.cluster());
        long startNanos = System.nanoTime();
        Supplier<Look<S>> look = () -> known(subject, expectation, start.state());
        Look<S> first = look.get();
        Look<S> last = first;
        if (first.verdict() instanceof Met) {
            last = Wait.upTo(time, expectation.what() + " of " + subject.name())
                    .every(pollInterval)
                    .resting(rests)
                    .failingOn(() -> subject.cluster().requireNoHalt())
                    .until(look, seen -> !(seen.verdict() instanceof Met));
        }
        if (last.verdict() instanceof Met) {
            // A slow look may have read its state long before the time was up.
            last = look.get();
        }
        if (!(last.verdict() instanceof Met)) {
            long passedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            return unmet(
                    subject,
                    expectation,
                    last,
                    "after " + passedMs + " of " + Deadline.capped(time).toMillis() + " ms.");
        }
        S now = Objects.requireNonNull(last.state());
        List<Verdict> between = new ArrayList<>();
        Period period = sinceStart.get();
        if (period.createsOrDeletes(subject.topic())) {
            between.add(new Verdict.NotYet("different, as topic " + subject.topic() + " was created or deleted"));
        }
        subject.past()
                .between(period, Objects.requireNonNull(first.state()), now)
                .forEach(state -> between.add(expectation.check().apply(state)));
        return between.stream()
                .filter(verdict -> !(verdict instanceof Met))
                .findFirst()
                .map(verdict -> unmet(
                        subject,
                        expectation.reporting(state -> null),
                        new Look<>(verdict, now),
                        "for a moment within " + Deadline.capped(time).toMillis()
                                + " ms; see cluster.timeline(). The state now is:"))
                .orElse(null);
    }

    /** Returns the first look that sees the state, or the last one that does not. */
    private <S> Look<S> known(Subject<S> subject, Expectation<S> expectation, @Nullable S before) {
        return Wait.upTo(maxUnknown, expectation.what() + " of " + subject.name())
                .every(pollInterval)
                .failingOn(() -> subject.cluster().requireNoHalt())
                .until(() -> subject.judgedBy(expectation, before), look -> !subject.isUnknown(look.verdict()));
    }

    private static <S> UnmetExpectation unmet(
            Subject<S> subject, Expectation<S> expectation, Look<S> look, String when) {
        return new UnmetExpectation(
                subject.name(), expectation, "to stay", subject.shown(look.verdict()), when, look.state(), false);
    }
}
