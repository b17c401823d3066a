package io.tidemark.broker.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunningTimeTest {
    private long machineMs;
    private boolean isReadOften = true;
    private final RunningTime time = new RunningTime(() -> machineMs, () -> isReadOften);

    private long readAt(long ms) {
        machineMs = ms;
        return time.nowMs();
    }

    @Test
    void leavesAFreezeOutAndNeverGoesBack() {
        assertThat(readAt(1_999)).isEqualTo(1_999);
        assertThat(readAt(2_098)).isEqualTo(2_098);
        assertThat(readAt(62_099)).isEqualTo(2_099);
        assertThat(readAt(62_109)).isEqualTo(2_109);
        assertThat(time.frozenMs()).isEqualTo(60_000);
    }

    @Test
    void countsTheTimeInWhichAllNodesArePausedOrDown() {
        isReadOften = false;

        assertThat(readAt(60_000)).isEqualTo(60_000);
    }
}
