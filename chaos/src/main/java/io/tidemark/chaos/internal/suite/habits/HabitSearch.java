package io.tidemark.chaos.internal.suite.habits;

import io.tidemark.settings.Habit;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the habits with which a test fails. A run that fails usually waits for a timeout, and one that passes does not.
 * So the search tries one habit at a time, which needs fewer failing runs than bisection.
 */
final class HabitSearch {
    static final String LIMIT = "tidemark.manners.search.seconds";

    enum Outcome {
        PASSED,
        FAILED,
        /** The repetition could not start, or has failed in another way than the test. */
        NO_RESULT,
        OUT_OF_TIME
    }

    private final List<Habit> habits;
    private final Function<List<Habit>, Outcome> test;
    private List<Habit> lastFailed;
    private List<Habit> lastTried = List.of();
    private boolean isOutOfTime;
    private @Nullable List<Habit> withoutResult;
    private List<Habit> cause = List.of();
    private String advice = "";

    /** @param habits those with which the test has failed, the most likely cause first */
    HabitSearch(List<Habit> habits, Function<List<Habit>, Outcome> test) {
        this.habits = habits;
        this.test = test;
        this.lastFailed = habits;
    }

    /** Returns the result as a sentence. */
    String run() {
        if (fails(List.of())) {
            advice = "Run it without " + Habit.PROPERTY + ", and mend that failure first.";
            return "The test also fails on a cluster without habits";
        }
        // Unless the test passes without habits, no other repetition means anything.
        boolean isRepeated = withoutResult == null && (failsWithOneHabit() || failsWithSeveralHabits());
        if (isOutOfTime) {
            advice = "Run it alone with a higher " + LIMIT + ", or shorten the timeouts for which it waits.";
            return "The test has failed with " + option(lastFailed) + ". The search for the cause ran out of time at "
                    + option(lastTried) + "; " + LIMIT + " gives it more";
        }
        if (isRepeated) {
            cause = lastFailed;
            return "The test fails only with " + option(cause) + ", which Kafka's contract allows";
        }
        advice = withoutResult == null
                ? "Run its class a few times with and without " + Habit.PROPERTY
                        + ", because it may depend on chance or on an earlier test."
                : byHand(habits);
        return "The test has failed with " + option(habits)
                + (withoutResult == null
                        ? ", and passed when it was repeated"
                        : ". The cause is unknown, because a repetition with " + option(withoutResult)
                                + " gave no result");
    }

    /** Returns the habits that {@link #run} has found; empty if it has found none. */
    List<Habit> cause() {
        return cause;
    }

    /** Returns what a user can try if {@link #run} has found no habit. */
    String advice() {
        return advice;
    }

    /** Says how to do the search without repetitions. */
    static String byHand(List<Habit> habits) {
        return "Run it without " + Habit.PROPERTY + ". If it passes, "
                + (habits.size() == 1
                        ? habits.getFirst() + " is the likely cause."
                        : "run it with one habit at a time, for example with -D" + option(habits.subList(0, 1)) + ".");
    }

    private boolean failsWithOneHabit() {
        // Twice, so that one failure by chance blames no habit.
        return habits.size() > 1
                && habits.stream().map(List::of).filter(this::fails).anyMatch(this::fails);
    }

    private boolean failsWithSeveralHabits() {
        if (!fails(habits)) {
            return false;
        }
        for (Habit spared : habits) {
            if (lastFailed.size() > 2) {
                fails(lastFailed.stream().filter(habit -> habit != spared).toList());
            }
        }
        return true;
    }

    private boolean fails(List<Habit> some) {
        if (isOutOfTime) {
            return false;
        }
        lastTried = some;
        Outcome outcome = test.apply(some);
        isOutOfTime = outcome == Outcome.OUT_OF_TIME;
        if (outcome == Outcome.FAILED) {
            lastFailed = some;
        } else if (outcome == Outcome.NO_RESULT) {
            withoutResult = some;
        }
        return outcome == Outcome.FAILED;
    }

    static String option(Collection<Habit> some) {
        return Habit.PROPERTY + "=" + names(some);
    }

    static String names(Collection<Habit> some) {
        if (some.size() == Habit.values().length) {
            return "worst";
        }
        return some.isEmpty()
                ? "normal"
                : some.stream().sorted().map(Habit::toString).collect(Collectors.joining(","));
    }
}
