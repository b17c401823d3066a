package io.tidemark.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HighWatermarksTest {
    private final HighWatermarks watermarks = new HighWatermarks();

    @Test
    void lowerValueOfANewLeaderHidesNothing() {
        watermarks.add(10, 5);
        watermarks.add(20, 3);
        watermarks.add(30, 8);

        assertThat(watermarks.highest(0, 9)).hasValue(0);
        assertThat(watermarks.highest(0, 29)).hasValue(5);
        assertThat(watermarks.highest(15, 29))
                .as("of a topic that was created again")
                .hasValue(3);
    }

    @Test
    void droppedTimesAreUnknownAlsoInTheFile() {
        for (int ms = 0; ms < 50_000; ms++) {
            watermarks.add(ms, 2L * ms);
        }

        HighWatermarks read = HighWatermarks.of(watermarks.toBytes());

        assertThat(read.highest(0, 100)).isEmpty();
        assertThat(read.highest(0, 45_000)).hasValue(90_000);
    }
}
