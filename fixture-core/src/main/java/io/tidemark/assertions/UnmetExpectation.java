package io.tidemark.assertions;

import io.tidemark.state.ClusterState;
import io.tidemark.state.PartitionState;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The content of a failed assertion's message: what was expected, what was found, why the wait ended, and the whole
 * state.
 *
 * @param name the object that was checked, for example {@code orders-0}
 * @param expectation the expectation that was not met
 * @param relation what was expected of the value, for example {@code to be}
 * @param actual the last value that was seen
 * @param ending why the wait ended; null if there was no wait
 * @param state the last state that was seen; null if there was none
 * @param isUnknown true if a single look could not see the state
 */
record UnmetExpectation(
        String name,
        Expectation<?> expectation,
        String relation,
        String actual,
        @Nullable String ending,
        @Nullable Object state,
        boolean isUnknown) {
    UnmetExpectation(
            String name, Expectation<?> expectation, String actual, @Nullable String ending, @Nullable Object state) {
        this(name, expectation, ending == null ? "to be" : "eventually to be", actual, ending, state, false);
    }

    String message() {
        StringBuilder text = new StringBuilder("\nExpecting ")
                .append(expectation.what())
                .append(" of ")
                .append(name)
                .append(" " + relation + ":\n  ")
                .append(expectation.expected())
                .append("\nbut it was:\n  ")
                .append(actual);
        if (ending != null) {
            text.append('\n').append(ending);
        }
        if (state != null) {
            String advice = expectation.advice().apply(state);
            text.append(advice.isEmpty() ? "" : "\n\n" + advice).append("\n\n").append(state);
        }
        OptionalLong seed = seed();
        if (seed.isPresent()) {
            text.append("\nseed ").append(seed.getAsLong());
        }
        return text.append('\n').toString();
    }

    private OptionalLong seed() {
        if (state instanceof PartitionState partition) {
            return OptionalLong.of(partition.seed());
        }
        if (state instanceof PartitionProducers producers) {
            return OptionalLong.of(producers.state().seed());
        }
        return state instanceof ClusterState cluster ? OptionalLong.of(cluster.seed()) : OptionalLong.empty();
    }
}
