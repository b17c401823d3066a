package io.tidemark.assertions;

import io.tidemark.assertions.Subject.Look;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.MetSoFar;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Checks an expectation repeatedly until it is met, can never be met, or the time is up. */
final class Eventually implements Patience {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(3);

    private final Duration timeout;
    private final Duration pollInterval;
    private final boolean rests;

    Eventually(Duration timeout) {
        this(timeout, POLL_INTERVAL, false);
    }

    private Eventually(Duration timeout, Duration pollInterval, boolean rests) {
        this.timeout = timeout;
        this.pollInterval = pollInterval;
        this.rests = rests;
    }

    @Override
    public Eventually every(Duration interval) {
        return new Eventually(timeout, interval, rests);
    }

    @Override
    public Eventually resting() {
        return new Eventually(timeout, pollInterval, true);
    }

    @Override
    public <S> @Nullable UnmetExpectation await(Subject<S> subject, Expectation<S> expectation) {
        AtomicReference<S> seen = new AtomicReference<>();
        Look<S> look = Wait.upTo(timeout, expectation.what() + " of " + subject.name())
                .every(pollInterval)
                .resting(rests)
                .failingOn(() -> subject.cluster().requireNoHalt())
                .until(
                        () -> {
                            Look<S> next = subject.judgedBy(expectation, seen.get());
                            if (next.state() != null) {
                                seen.set(next.state());
                            }
                            return next;
                        },
                        last -> last.verdict() instanceof Met || last.verdict() instanceof Never);
        if (look.verdict() instanceof MetSoFar) {
            // A slow check may have read its state long before the time was up.
            look = subject.judgedBy(expectation, seen.get());
        }
        Verdict verdict = look.verdict();
        Object state = look.state();
        if (verdict instanceof Met || verdict instanceof MetSoFar) {
            return null;
        }
        if (verdict instanceof Never never) {
            return new UnmetExpectation(
                    subject.name(),
                    expectation,
                    never.actual(),
                    "and it never will be: " + never.reason() + ".",
                    state);
        }
        String actual = subject.shown(verdict);
        return new UnmetExpectation(subject.name(), expectation, actual, "after " + timeout.toMillis() + " ms.", state);
    }
}
