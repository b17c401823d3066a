package io.tidemark.chaos.internal.replay.comparison;

import static io.tidemark.chaos.internal.replay.comparison.Runs.findings;
import static io.tidemark.chaos.internal.replay.comparison.Runs.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these tests, {@code @} stands for a date and an hour, and spaces separate the elements of an array. */
class SameTimesTest {
    private static final String DISAGREES = "CHANGED: at is not the generated value that is in table journal";
    private static final String REPEATED = "AT_LEAST_ONCE: an equal record is repeated";

    @ParameterizedTest
    @CsvSource({
        "@15:3%d.123456789, @15:40.12, @15:40.120, @15:40.121",
        "@15:3%d.123456789, @15:40.12345678, 2026 3 1 10 15 40 123456780, 2026 3 1 10 15 41 123456780",
        "@15:3%d.123456789, @15:40.0, @15:40, @15:40.25",
        "@15:3%d.123456789, @16:00, 2026 3 1 10 16, 2026 3 1 10 16 1",
        "@15:3%d.123456Z, @16:00.000000Z, @16Z, @16+01:00",
        "@15:3%d.123456, @15:40.123457, @15:40.123456789, @15:40.123458",
        "@15:3%d.123456, @15:40.123456, @15:40.123456789, @15:40.123457001",
        "@15:3%d.123456, @15:41, @15:40.999999789, @15:40.999",
        "10:15:3%d.123456, 10:16:00.000, 10:16, 10:17",
        "177236013%d.123456789, 1772360140.120000000, 1772360140.12, 1772360140.121",
        "177236013%d.123456789, 1772360140.000000000, 1.77236014E9, 1772360141"
    })
    void twoPlacesMayWriteOneTimeInDifferentForms(String usual, String stored, String same, String other) {
        IntFunction<Outcome> runs = run -> written(usual.formatted(run), usual.formatted(run));

        assertThat(findings(runs, written(stored, same))).isEmpty();
        assertThat(findings(runs, written(stored, other))).containsExactly(DISAGREES);
    }

    @ParameterizedTest
    @CsvSource({"@15:3%d.12345678, @15:3%d.123456780", "@15:3%d.123456, @15:3%d.123456000"})
    void placesMustAgreeAlthoughTheirZerosDifferWithoutAFault(String stored, String sent) {
        assertThat(findings(
                        run -> written(stored.formatted(run), sent.formatted(run)),
                        written("@15:40.123456", "@15:41.123456")))
                .containsExactly(DISAGREES);
    }

    @Test
    void readingsOfAClockInMillisecondsAreEqualOnlyByChance() {
        IntFunction<Outcome> runs = run -> written("177236013" + run + ".120000000", "177236013" + run + ".120000000");

        assertThat(findings(runs, written("1772360140.120000000", "1772360140.121000000")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "@15:30.120, @15:30.12, @15:30.012",
        "due @15:00Z at last, due @15Z at last, due @15Z at first",
        "@15:30+01:00, 2026-03-01T09:15:30Z, @15:30Z",
        "09:00-17:00, 09:00-17:00, 10:00-16:00",
        "1500000000, 1500000000, 1500000000000",
        "'@15:30,42', '@15:30,42', '@15:30,420'"
    })
    void timeOfTheInputMayChangeOnlyItsForm(String usual, String same, String other) {
        IntFunction<Outcome> runs = run -> records("at=" + dated(usual));

        assertThat(findings(runs, records("at=" + dated(same)))).isEmpty();
        assertThat(findings(runs, records("at=" + dated(other))))
                .singleElement()
                .asString()
                .startsWith("CHANGED");
    }

    @ParameterizedTest
    @CsvSource({"@15:3%d.123457, @15:40.456790", "@15:3%d.123, @15:40.457", "@15:3%d.123, @15:40.456", "@15:3%d, @15:40"
    })
    void repeatMayHaveTheTimeAsItsColumnHasRoundedIt(String usual, String stored) {
        IntFunction<Outcome> runs = run -> written(usual.formatted(run), "@15:3" + run + ".123456789");

        assertThat(findings(runs, written(stored, "@15:40.456789987", stored))).containsExactly(REPEATED);
        assertThat(findings(runs, written(stored, "@15:42.456789987", stored)))
                .containsExactly("CHANGED: a record is repeated with another at");
    }

    @Test
    void repeatWithACoarserTimeThatNoColumnHoldsIsChanged() {
        IntFunction<Outcome> runs = run -> records("at=" + dated("@15:3" + run + ".123"));

        assertThat(findings(runs, records("at=" + dated("@15:40.456"), "at=" + dated("@15:40"))))
                .containsExactly("CHANGED: a record is repeated with another at");
    }

    @ParameterizedTest
    @CsvSource({
        "2026 3 1 10 15 3%1$d 120000000 2026 3 1 10 15 3%1$d 2026, 2026 3 1 10 16 2026 3 1 10 16 1",
        "10 15 3%d 120000000, 10 16",
        "10 15 3%d 120000000, 10 16 1 5000",
        "'seen:[2026,3,1,10,15,3%d,120000000]', 'seen:[2026,3,1,10,16]'"
    })
    void arraysOfJacksonMayLeaveOutTheirZeros(String usual, String shorter) {
        IntFunction<Outcome> runs = run -> written("@15", usual.formatted(run));

        assertThat(findings(runs, written("@15", shorter))).isEmpty();
        assertThat(findings(runs, written("@15", "null")))
                .singleElement()
                .asString()
                .startsWith("CHANGED");
    }

    private static Outcome written(String stored, String... sent) {
        Place journal = place("journal", Place.Kind.TABLE, stored);
        return Outcome.of(List.of(journal, place("shop", Place.Kind.TOPIC, sent)), List.of());
    }

    private static Place place(String name, Place.Kind kind, String... times) {
        List<Effect> effects = Stream.of(times)
                .map(time -> new Effect("", Map.of("at", List.of(dated(time).split(" "))), ""))
                .toList();
        return new Place(name, "", kind, effects, Set.of());
    }

    private static String dated(String text) {
        return text.replace("@", "2026-03-01T10:");
    }
}
