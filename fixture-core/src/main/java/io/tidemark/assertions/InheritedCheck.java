package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.assertions.Verdict.Unknown;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run of an assertion that is inherited from AssertJ, with the waits of its chain. */
final class InheritedCheck {
    /** Longer than usual, because each check runs the user's assertions. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private final Runnable assertion;
    private @Nullable Throwable last;

    private record Outcome(@Nullable Throwable failure, boolean wasClosed) {
        Verdict verdict() {
            if (failure == null) {
                return new Met();
            }
            if (wasClosed) {
                return new Never("false", "the cluster is closed");
            }
            return UnknownState.explains(failure) ? new Unknown("unknown") : new NotYet("false");
        }

        @Override
        public String toString() {
            return failure == null ? "" : RecordsAssert.textOf(failure);
        }
    }

    InheritedCheck(Runnable assertion) {
        this.assertion = assertion;
    }

    /** An exception counts as a failure too, because a handle throws one until its object exists. The last one is thrown as it is. */
    void verify(WaitingAssert<?, ?> chain, String name) {
        Cluster cluster = chain.cluster();
        Patience patience = chain.patience();
        try {
            chain.check(
                    new Subject<>(
                            name,
                            "object",
                            cluster,
                            () -> Optional.of(run(cluster)),
                            Absence.UNEXPLAINED,
                            seen -> null),
                    new Expectation<>("the given condition", "true", Outcome::verdict),
                    patience == null ? null : patience.every(INTERVAL));
        } catch (AssertionError failure) {
            if (last instanceof RuntimeException thrown) {
                thrown.addSuppressed(failure);
                throw thrown;
            }
            throw failure;
        }
    }

    private Outcome run(Cluster cluster) {
        boolean wasClosed = cluster.isClosed();
        last = RecordsAssert.failureOf(assertion).orElse(null);
        if (last instanceof RuntimeException thrown && RepeatingAssert.endsTheWait(thrown)) {
            throw thrown;
        }
        return new Outcome(last, wasClosed);
    }
}
