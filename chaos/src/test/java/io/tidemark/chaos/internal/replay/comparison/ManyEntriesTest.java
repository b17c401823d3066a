package io.tidemark.chaos.internal.replay.comparison;

import static io.tidemark.chaos.internal.replay.comparison.Runs.findings;
import static io.tidemark.chaos.internal.replay.comparison.Runs.records;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares more entries than could be compared in pairs, or searched by recursion. */
@Tag("long")
class ManyEntriesTest {
    private static final int ENTRIES = 20_000;

    /** @param fields a format, which gets the number of the entry */
    private static Outcome run(String fields, int entries) {
        return records(IntStream.range(0, entries)
                .mapToObj(number -> fields.formatted(number % ENTRIES) + ";id=" + UUID.randomUUID())
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "n=part-%d, n=part-%d, 20000, ''",
        "n=part-%d, n=part-%d, 19999, LOST",
        "n=part-%d, n=part-%d, 40000, CHANGED: a record is repeated with another id",
        "n=part-%d;sum=1, n=part-%d;sum=2, 20000, CHANGED: sum is 2 instead of 1",
        "n=equal, n=equal, 20000, ''",
        "n=equal, n=equal, 19999, LOST"
    })
    void theResultIsThatOfAFewEntries(String usual, String afterFault, int entries, String result) {
        assertThat(findings(run -> run(usual, ENTRIES), run(afterFault, entries)))
                .hasSize(result.isEmpty() ? 0 : 1)
                .allMatch(finding -> finding.startsWith(result));
    }
}
