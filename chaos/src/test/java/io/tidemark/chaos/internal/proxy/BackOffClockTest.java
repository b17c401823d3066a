package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackOffClockTest {
    private final BackOffClock clock = new BackOffClock(() -> 0);

    @Test
    void withoutAnOutageTheFirstTwoPausesAreShortAndTheLastMakesUpForThem() {
        assertThat(pauses(4, 1_000)).containsExactly(0L, 600L, 1_000L, 2_400L);
        assertThat(pauses(1, 3_000)).containsExactly(3_000L);
    }

    @Test
    void retryThatEndsWithinTheOutageIsNeverHeld() {
        clock.beginOutage(Duration.ofSeconds(10));

        assertThat(pauses(3, 3_000)).containsExactly(0L, 0L, 0L);
    }

    @Test
    void attemptThatIsDueAfterTheOutageWaitsForItsEnd() {
        clock.beginOutage(Duration.ofSeconds(10));
        CompletableFuture<List<Long>> pauses =
                CompletableFuture.supplyAsync(() -> pauses(6, 3_000), task -> new Thread(task).start());
        assertThat(Wait.upTo(Duration.ofSeconds(30), "a held thread")
                        .until(() -> !clock.held().isEmpty()))
                .isTrue();

        clock.retry().pauseMs(1_000, false);
        assertThat(clock.held()).as("while this thread has attempts left").isEmpty();
        assertThat(pauses).isNotDone();

        clock.endOutage();
        assertThat(pauses.join()).containsExactly(0L, 0L, 0L, 0L, 600L, 17_400L);
    }

    private List<Long> pauses(int count, long intendedMs) {
        BackOffClock.Retry retry = clock.retry();
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> retry.pauseMs(intendedMs, number == count))
                .toList();
    }
}
