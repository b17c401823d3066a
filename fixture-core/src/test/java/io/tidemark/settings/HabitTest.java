package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HabitTest {
    @Test
    void listsAddAndRemoveHabits() {
        assertThat(Habit.parse("")).isEmpty();
        assertThat(Habit.parse("redelivery, empty-polls")).containsOnly(Habit.REDELIVERY, Habit.EMPTY_POLLS);
        assertThat(Habit.parse("worst,-offset-gaps")).hasSize(8).doesNotContain(Habit.OFFSET_GAPS);
    }

    @Test
    void typoIsRefusedWithTheValidNames() {
        assertThatThrownBy(() -> Habit.parse("wrost")).hasMessageContainingAll("[wrost]", "worst", "offset-gaps");
    }
}
