package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of system properties, as people type and paste them. */
class TypedSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\t", "\r", "\u00A0", "\u200B", "\uFEFF"})
    void caseAndInvisibleCharactersAroundAValueDoNotCount(String around) {
        for (boolean isUpper : new boolean[] {false, true}) {
            assertThat(BackendType.of(typed("in-jvm", around, isUpper))).isEqualTo(BackendType.IN_JVM);
            assertThat(NearMisses.of(typed("fail", around, isUpper))).isEqualTo(NearMisses.FAIL);
            assertThat(Departures.parse(typed("off", around, isUpper))).isFalse();
            assertThat(Habit.parse(typed("normal", around, isUpper) + "," + typed("offset-gaps", around, isUpper)))
                    .containsExactly(Habit.OFFSET_GAPS);
        }
    }

    @Test
    void quotesThatNoShellHasRemovedAreShown() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BackendType.of("\"processes\""))
                .withMessageContaining("[\"processes\"]");
    }

    private static String typed(String value, String around, boolean isUpper) {
        return around + (isUpper ? value.toUpperCase(Locale.ROOT).replace('-', '_') : value) + around;
    }
}
