package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.When;
import java.util.OptionalLong;

/**
 * The test for which a check runs.
 *
 * @param startNanos when it began, by {@link System#nanoTime}; empty if no test is known, so that everything is part of it
 * @param hasCompany true if other tests use the cluster at the same time
 */
public record TestScope(Thread thread, OptionalLong startNanos, boolean hasCompany) {
    boolean includes(When when) {
        return includes(when.nanos());
    }

    boolean includes(long nanos) {
        return startNanos.stream().allMatch(start -> nanos - start >= 0);
    }
}
