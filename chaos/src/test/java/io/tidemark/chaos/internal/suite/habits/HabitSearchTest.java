package io.tidemark.chaos.internal.suite.habits;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.suite.habits.HabitSearch.Outcome;
import io.tidemark.settings.Habit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HabitSearchTest {
    private static final List<Habit> ALL = List.of(Habit.values());

    private final List<List<Habit>> runs = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void findsOneHabitWithTwoFailingRuns(Habit cause) {
        assertThat(search(some -> some.contains(cause))).contains("only with tidemark.manners=" + cause + ", which");
        assertThat(runs).filteredOn(some -> some.contains(cause)).hasSize(2);
    }

    @Test
    void findsHabitsThatOnlyFailTogether() {
        assertThat(search(some -> some.containsAll(List.of(Habit.EMPTY_POLLS, Habit.MOVING_LEADERS))))
                .contains("only with tidemark.manners=empty-polls,moving-leaders, which");
    }

    @Test
    void blamesNoHabitForOneFailureByChance() {
        assertThat(search(some -> runs.size() == 3)).endsWith("passed when it was repeated");
    }

    @Test
    void saysHowFarItCameWhenTheTimeIsOver() {
        var outcomes =
                List.of(Outcome.PASSED, Outcome.FAILED, Outcome.OUT_OF_TIME).iterator();

        assertThat(new HabitSearch(ALL, some -> outcomes.next()).run())
                .startsWith("The test has failed with tidemark.manners=" + ALL.get(0) + ". ")
                .contains("ran out of time", HabitSearch.LIMIT);
    }

    @Test
    void habitWithoutAResultIsNeitherBlamedNorCleared() {
        HabitSearch search =
                new HabitSearch(ALL, some -> some.contains(Habit.REDELIVERY) ? Outcome.NO_RESULT : Outcome.PASSED);

        assertThat(search.run()).endsWith("gave no result");
        assertThat(search.cause()).isEmpty();
        assertThat(search.advice()).contains("one habit at a time", "-Dtidemark.manners=" + ALL.get(0));
    }

    private String search(Predicate<List<Habit>> fails) {
        return new HabitSearch(ALL, some -> runs.add(some) && fails.test(some) ? Outcome.FAILED : Outcome.PASSED).run();
    }
}
