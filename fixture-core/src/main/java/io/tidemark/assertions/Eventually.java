package io.tidemark.assertions;

import io.tidemark.assertions.Subject.Look;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Checks an expectation repeatedly until it is met, can never be met, or the time is up. */
final class Eventually {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(3);

    private final Duration timeout;
    private final Duration pollInterval;

    Eventually(Duration timeout) {
        this(timeout, POLL_INTERVAL);
    }

    private Eventually(Duration timeout, Duration pollInterval) {
        this.timeout = timeout;
        this.pollInterval = pollInterval;
    }

    /** Returns the same patience with a longer interval, for a state that is expensive to read. */
    Eventually every(Duration interval) {
        return new Eventually(timeout, interval);
    }

    /** Returns null if the expectation was met, and a description of the failure otherwise. */
    @Nullable
    <S> UnmetExpectation await(Subject<S> subject, Expectation<S> expectation) {
        AtomicReference<Look<S>> last = new AtomicReference<>();
        AtomicReference<S> seen = new AtomicReference<>();
        try {
            // Poll in this thread and install no handler for uncaught exceptions, so that nothing outlives the
            // assertion or affects other tests.
            Awaitility.await(expectation.what() + " of " + subject.name())
                    .dontCatchUncaughtExceptions()
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(pollInterval)
                    .atMost(timeout)
                    .until(() -> {
                        Look<S> look = subject.judgedBy(expectation, seen.get());
                        last.set(look);
                        if (look.state() != null) {
                            seen.set(look.state());
                        }
                        if (look.verdict() instanceof NotYet) {
                            subject.cluster().requireNoHalt();
                            return false;
                        }
                        return true;
                    });
        } catch (ConditionTimeoutException e) {
            // The result of the last check says more than the exception.
        }
        Look<S> look = last.get();
        Verdict verdict = look == null ? new NotYet("never seen") : look.verdict();
        Object state = look == null ? null : look.state();
        if (verdict instanceof Met) {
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
        String actual = subject.shown((NotYet) verdict);
        return new UnmetExpectation(subject.name(), expectation, actual, "after " + timeout.toMillis() + " ms.", state);
    }
}
