package io.tidemark.junit5.repeat;

import io.tidemark.settings.Habit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the habits with which a test fails, by repeating it with fewer and fewer of them. */
final class HabitSearch {
    private HabitSearch() {}

    /**
     * Returns habits with which the test fails, and of which none can be left out.
     *
     * @param habits those with which it has failed
     */
    static List<Habit> narrow(List<Habit> habits, Predicate<List<Habit>> fails) {
        int size = habits.size();
        if (size == 1) {
            return habits;
        }
        Set<List<Habit>> parts =
                new LinkedHashSet<>(List.of(habits.subList(0, size / 2), habits.subList(size / 2, size)));
        // If neither half is enough, the failure needs habits of both.
        habits.forEach(
                left -> parts.add(habits.stream().filter(habit -> habit != left).toList()));
        for (List<Habit> part : parts) {
            if (fails.test(part)) {
                return narrow(part, fails);
            }
        }
        return habits;
    }
}
