package io.tidemark.assertions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Marks the failure of an assertion that could not see the state, so that a {@code throughout} around it can wait. */
final class UnknownState extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnknownState() {
        super("the state could not be seen", null, false, false);
    }

    static boolean explains(Throwable failure) {
        return Stream.of(failure.getSuppressed()).anyMatch(UnknownState.class::isInstance);
    }

    /** Runs a method of AssertJ that replaces the failures of assertions with one of its own, and marks that if all of them are marked. */
    static <T> void keepThrough(Consumer<? super T>[] assertions, Consumer<Consumer<? super T>[]> method) {
        List<AssertionError> failures = new ArrayList<>();
        @SuppressWarnings("unchecked") // Java has no arrays of generic types.
        Consumer<? super T>[] watched = (Consumer<? super T>[]) new Consumer<?>[assertions.length];
        Arrays.setAll(watched, index -> watching(assertions[index], failures));
        try {
            method.accept(watched);
        } catch (AssertionError collected) {
            if (!failures.isEmpty() && failures.stream().allMatch(UnknownState::explains)) {
                collected.addSuppressed(new UnknownState());
            }
            throw collected;
        }
    }

    private static <T> Consumer<T> watching(Consumer<T> assertion, List<AssertionError> failures) {
        return actual -> {
            try {
                assertion.accept(actual);
            } catch (AssertionError failure) {
                failures.add(failure);
                throw failure;
            }
        };
    }
}
