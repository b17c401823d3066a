package io.tidemark.chaos.internal.killtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.VirtualTime;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests in virtual time how long a repeated test waits for its application. */
class RepeatedTestWaitTest {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long PATIENCE_MS = 120_000;
    private static final long DURATION_MS = 500;

    @Test
    void endsAtOnceIfNothingIsMissing() {
        assertThat(endMs(0, 0)).isZero();
    }

    @Test
    void waitsForALateCommit() {
        assertThat(endMs(50_000, 0)).isBetween(50_000L, 50_100L);
    }

    @Test
    void waitsForRecordsThatFollowTheCommit() {
        assertThat(endMs(50_000, 51_500)).isBetween(51_500L, 51_600L);
    }

    @Test
    void givesLostRecordsTwiceTheDurationOfTheTestAndASecond() {
        assertThat(endMs(50_000, NEVER)).isBetween(52_000L, 52_200L);
    }

    @Test
    void givesUpWithoutACommit() {
        assertThat(endMs(NEVER, 0)).isBetween(PATIENCE_MS, PATIENCE_MS + 4 * DURATION_MS);
    }

    private long endMs(long commitMs, long outputMs) {
        Time time = new VirtualTime();
        new RepeatedTestWait(
                        time,
                        Duration.ofMillis(PATIENCE_MS),
                        Duration.ofMillis(DURATION_MS),
                        () -> time.nowMs() >= commitMs,
                        () -> time.nowMs() < outputMs ? Set.of("bills") : Set.of())
                .await();
        return time.nowMs();
    }
}
