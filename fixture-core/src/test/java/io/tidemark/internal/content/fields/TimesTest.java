package io.tidemark.internal.content.fields;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {
    private final Times afterTwoMinutes =
            new Times(Instant.parse("2030-05-01T23:59:00Z").toEpochMilli(), 120_000);

    @ParameterizedTest
    @CsvSource({
        "2030-05-01T23:59:00Z, 2030-05-02T00:00:59.123456Z, true",
        "2030-05-01 23:59:00+00, 2030-05-02T02:00:00+02:00[Europe/Paris], true",
        "2031-01-01T00:00:00, 2031-01-01T00:02:00, true",
        "2030-05-01T23:59:00Z, 2030-05-02T01:00:00Z, false",
        "2030-05-01, 2030-05-02, true",
        "2030-06-01, 2030-06-02, false",
        "23:59:30, 00:00:10, true",
        "1903910340, 1903910400, true",
        "1903910340000, 1906502340000, false",
        "1800000000, 1800000030, false",
        "2030-13-01, 2030-13-02, false",
        "30, 31, false"
    })
    void onlyTheClockMayMoveATime(String one, String other, boolean areSame) {
        assertThat(afterTwoMinutes.areSame(one, other)).isEqualTo(areSame);
    }

    @ParameterizedTest
    @CsvSource({"2030-05-02T00:00:00Z, true", "1903910340000, true", "2030-05-31T23:59:00Z, false", "paid, false"})
    void recognizesThePresent(String value, boolean isNow) {
        assertThat(afterTwoMinutes.isNow(value)).isEqualTo(isNow);
    }

    @Test
    void recognisesTimes() {
        long ms = afterTwoMinutes.nowMs();

        assertThat(Stream.of(ms / 1_000, ms, ms + "000000", BigDecimal.valueOf(ms, 3), ms / 1e3))
                .allMatch(value -> afterTwoMinutes.isTime(value.toString()));
        assertThat(List.of("2001-02-03", "04:05:06", "2001-02-03 04:05:06 +01", "2001-02-03T04:05:06,7Z[Etc/UTC]"))
                .allMatch(afterTwoMinutes::isTime);
        assertThat(List.of("", "755", "1000000000", "9".repeat(19), "2001-02-03 paid", "25:61"))
                .noneMatch(afterTwoMinutes::isTime);
    }
}
