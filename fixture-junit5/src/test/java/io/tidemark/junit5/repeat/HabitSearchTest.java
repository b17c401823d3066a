package io.tidemark.junit5.repeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.settings.Habit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HabitSearchTest {
    private static final List<Habit> ALL = List.of(Habit.values());

    @ParameterizedTest
    @EnumSource
    void findsOneHabitInAtMostEightRuns(Habit cause) {
        List<List<Habit>> runs = new ArrayList<>();

        assertThat(HabitSearch.narrow(ALL, some -> runs.add(some) && some.contains(cause)))
                .containsExactly(cause);
        assertThat(runs).hasSizeLessThanOrEqualTo(8);
    }

    @Test
    void findsHabitsThatOnlyFailTogether() {
        List<Habit> both = List.of(Habit.EMPTY_POLLS, Habit.MOVING_LEADERS);

        assertThat(HabitSearch.narrow(ALL, some -> some.containsAll(both))).isEqualTo(both);
    }
}
