package io.tidemark.chaos.internal.suite.effects;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.tables.Table;
import io.tidemark.chaos.internal.tables.Table.Column;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each history begins before the first delivery. Its last two states are those before and after the repeated delivery. */
class ComparedRowsTest {
    @ParameterizedTest
    @CsvSource({
        "10 6 2, true",
        "10 9 5 1, true",
        "0.1 0.3 0.5, true",
        // The test has changed what the listener has written.
        "10 0 6, false",
        "10 6 7 6, false",
        "10 9 2, false",
        "10 10 6, false",
        "10 6 6, false",
        "10 NaN 2, false"
    })
    void numberGoesOnIfItHasMovedTheSameWayAndAtLeastAsFar(String history, boolean goesOn) {
        assertThat(changedAgain(history, value -> table(true, 1, value)))
                .isEqualTo(goesOn ? Set.of("column shows.value") : Set.of());
    }

    @ParameterizedTest
    @CsvSource({"new paid shipped, true", "new paid reset paid, false", "new new paid, false"})
    void textGoesOnWithAValueThatItNeverHad(String history, boolean goesOn) {
        assertThat(changedAgain(history, value -> table(false, 1, value)))
                .isEqualTo(goesOn ? Set.of("column shows.value") : Set.of());
    }

    @ParameterizedTest
    @CsvSource({"0 4 8, true", "10 6 2, true", "3 3 4, false", "3 4 0 1, false"})
    void numberOfRowsGoesOnLikeANumber(String history, boolean goesOn) {
        assertThat(changedAgain(history, count -> table(false, Integer.parseInt(count), "seat")))
                .isEqualTo(goesOn ? Set.of("table shows") : Set.of());
    }

    private static Set<String> changedAgain(String history, Function<String, ComparedRows> state) {
        List<ComparedRows> states = Stream.of(history.split(" ", -1)).map(state).toList();
        int last = states.size() - 1;
        return states.get(last).changedAgain(states.subList(0, last - 1), states.get(last - 1));
    }

    private static ComparedRows table(boolean isNumber, int rows, String value) {
        return ComparedRows.of(new Table(
                "shows",
                List.of(new Column("id", true, false), new Column("value", isNumber, false)),
                List.of("id"),
                IntStream.range(0, rows).mapToObj(id -> List.of("" + id, value)).toList()));
    }
}
