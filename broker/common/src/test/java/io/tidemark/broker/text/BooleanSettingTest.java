package io.tidemark.broker.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class BooleanSettingTest {
    @Test
    void readsAPastedValueInAnyCase() {
        assertThat(BooleanSetting.parse("a", " TRUE\u00A0")).isTrue();
        assertThat(BooleanSetting.parse("a", "False\r")).isFalse();
        assertThat(BooleanSetting.isTrue("True ")).isTrue();
    }

    @Test
    void refusesAnyOtherWord() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BooleanSetting.parse("tidemark.replay", "yes"))
                .withMessage("tidemark.replay is [yes]. Set it to true or false");
    }
}
