package io.tidemark.chaos.internal.suite.habits;

import io.tidemark.settings.Habit;
import java.util.Collection;
import java.util.stream.Collectors;

/** What usually helps a test that fails only with some habits. */
final class Cures {
    private Cures() {}

    static String of(Collection<Habit> habits) {
        String names = habits.stream().map(habit -> "Habit." + habit.name()).collect(Collectors.joining(", "));
        return habits.stream().map(Cures::of).distinct().collect(Collectors.joining(" "))
                + " If only the test relies on this, annotate it with @WithoutHabits("
                + (habits.size() == 1 ? names : "{" + names + "}") + ").";
    }

    private static String of(Habit habit) {
        return switch (habit) {
            case ONE_RECORD_PER_POLL, EMPTY_POLLS, SMALL_BATCHES ->
                "Poll in a loop until the expected records are there, and expect no particular size of a batch.";
            case OFFSET_GAPS -> "Take offsets from the records, and do not calculate them by counting records.";
            case LATE_ANSWERS ->
                "Wait for a condition instead of a fixed time, and raise timeouts of a second or less.";
            case REBALANCES -> "Expect a consumer to lose its partitions and to get them again at any time.";
            case REDELIVERY -> "Make the listener idempotent, and let it go on after a commit that has failed.";
            case RETRIABLE_ERRORS, MOVING_LEADERS ->
                "Leave the retries of the clients on, and do not expect a partition to keep its leader.";
        };
    }
}
