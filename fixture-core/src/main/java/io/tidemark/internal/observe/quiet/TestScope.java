package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.When;
import java.util.OptionalLong;

/**
 * The test for which a check runs.
 *
 * @param startNanos when it began, by {@link System#nanoTime}; empty if no test is known, so that everything is part of it
 */
public record TestScope(OptionalLong startNanos) {
    boolean includes(When when) {
        return startNanos.stream().allMatch(start -> when.nanos() - start >= 0);
    }
}
