package io.tidemark.chaos.internal.killtests;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The {@linkplain io.tidemark.internal.modules.ExactClaims exact claims} that have passed in one run of a test. A test may outdate a claim on purpose, for
 * example by sending more input. So the run without a kill shows for how long each claim has to hold. Thread-safe.
 */
final class PassedClaims {
    private final Map<Place, Runnable> checks = new LinkedHashMap<>();
    private final Map<List<StackTraceElement>, Integer> counts = new HashMap<>();

    /** Those after which the application has neither got input nor written output yet. */
    private final Set<Place> newest = new HashSet<>();

    private final Set<Place> followedByInput = new HashSet<>();

    /**
     * Recognizes a claim in another run, in which its values and the name of its topic may differ.
     *
     * @param calls the stack of the test's code
     * @param number counts the claims with that stack, as in a loop
     */
    record Place(List<StackTraceElement> calls, int number) {}

    /**
     * For how long the claims of a test have to hold.
     *
     * @param untilTheEnd those that hold when the application has finished and stopped
     * @param untilMoreInput those of the others after which the application has written nothing before it got more input
     */
    record Terms(Set<Place> untilTheEnd, Set<Place> untilMoreInput) {
        static final Terms NONE = new Terms(Set.of(), Set.of());
    }

    /** Adds the claim that the calling thread has just made. Only code of this package may be between the assertion and this call. */
    synchronized Place add(Runnable checkAgain) {
        List<StackTraceElement> calls = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::toStackTraceElement)
                        .dropWhile(PassedClaims::isOfKillTests)
                        .takeWhile(frame -> !isOfKillTests(frame))
                        .toList());
        Place place = new Place(calls, counts.merge(calls, 1, Integer::sum));
        checks.put(place, checkAgain);
        newest.add(place);
        return place;
    }

    private static boolean isOfKillTests(StackTraceElement frame) {
        return frame.getClassName().startsWith(PassedClaims.class.getPackageName() + ".");
    }

    synchronized boolean isEmpty() {
        return checks.isEmpty();
    }

    synchronized void onInput() {
        followedByInput.addAll(newest);
        newest.clear();
    }

    synchronized void onOutput() {
        newest.clear();
    }

    /** Checks each claim again, after the application of the run without a kill has stopped. */
    Terms terms() {
        Set<Place> holding = all().entrySet().stream()
                .filter(claim -> holds(claim.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        synchronized (this) {
            return new Terms(
                    holding,
                    followedByInput.stream()
                            .filter(place -> !holding.contains(place))
                            .collect(Collectors.toSet()));
        }
    }

    static boolean holds(Runnable check) {
        try {
            check.run();
            return true;
        } catch (AssertionError | RuntimeException e) {
            return false;
        }
    }

    /** Throws an {@link AssertionError} with the stack of the first of these claims that has become false. */
    void requireStill(Set<Place> places) {
        all().forEach((place, check) -> {
            try {
                if (places.contains(place)) {
                    check.run();
                }
            } catch (AssertionError e) {
                AssertionError failure = new AssertionError(
                        "an assertion has passed too early, and is false now that the application has finished its work: "
                                + e.getMessage(),
                        e);
                failure.setStackTrace(place.calls().toArray(StackTraceElement[]::new));
                throw failure;
            }
        });
    }

    private synchronized Map<Place, Runnable> all() {
        return new LinkedHashMap<>(checks);
    }
}
