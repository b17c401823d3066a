package io.tidemark.chaos.replay.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplayStateTest {
    @Test
    void faultAndLastPortionMayComeInEitherOrder() {
        assertThat(ReplayState.SENDING.afterFault().afterLastPortion())
                .isEqualTo(ReplayState.SENDING.afterLastPortion().afterFault())
                .isEqualTo(ReplayState.AWAITING_END_AFTER_FAULT);
    }

    @Test
    void onlyAReplayWithAllItsInputAndItsFaultIsRestartedAndOnlyOnce() {
        assertThat(Stream.of(ReplayState.values()).filter(ReplayState::mayRestart))
                .containsExactly(ReplayState.AWAITING_END_AFTER_FAULT);
        ReplayState restarted = ReplayState.AWAITING_END_AFTER_FAULT.afterRestart(false);

        assertThat(restarted).isEqualTo(ReplayState.RESTARTED_WITH_INPUT_LEFT);
        assertThatIllegalStateException().isThrownBy(() -> restarted.afterRestart(true));
    }
}
