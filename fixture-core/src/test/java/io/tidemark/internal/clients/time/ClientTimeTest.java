package io.tidemark.internal.clients.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTimeTest {
    private static final long REQUEST_TIMEOUT_MS = 30_000;

    @AfterEach
    void resetClock() {
        ClientTime.reset();
    }

    private static LongSummaryStatistics stepsOf(Duration time) {
        LongSummaryStatistics steps = new LongSummaryStatistics();
        ClientTime.advance(time.toMillis(), steps);
        assertThat(steps.getSum()).isEqualTo(time.toMillis());
        return steps;
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT1S", "PT6M", "PT1H", "PT2H"})
    void noStepLetsARequestTimeOut(Duration time) {
        assertThat(stepsOf(time).getMax()).isLessThan(REQUEST_TIMEOUT_MS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "P3650D"})
    void theNumberOfStepsIsBounded(Duration time) {
        assertThat(stepsOf(time).getCount()).isEqualTo(300);
    }
}
