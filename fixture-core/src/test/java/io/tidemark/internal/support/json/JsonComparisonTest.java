package io.tidemark.internal.support.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonEither;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** In these tests, a single quote stands for a double quote. */
class JsonComparisonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            whole | {'a':1,'b':{'c':[1,2]}} | { 'b': {'c':[1.0, 2e0]}, 'a': 10E-1 } |
            whole | '\\u00e4\\/'            | 'ä/'                  |
            whole | 1e99999999999           | 1e99999999999         |
            whole | 1e99999999999           | 1                     | $: expected 1e99999999999 but was 1
            whole | 9007199254740993        | 9007199254740992      | $: expected 9007199254740993 but was 9007199254740992
            whole | {'a':1}                 | {'a':'1'}             | $.a: expected 1 but was '1'
            whole | {'a':null}              | {}                    | $.a: expected null but it is missing
            whole | {'a':1}                 | {'a':1,'b.c':null}    | $['b.c']: not expected, but was null
            whole | [1,2]                   | [2,1]                 | $[0]: expected 1 but was 2; $[1]: expected 2 but was 1
            whole | {'a':[]}                | {'a':{}}              | $.a: expected [] but was {}
            part  | {'a':[{'b':1}]}         | {'a':[{'b':1,'c':2}],'d':3} |
            part  | {'a':[{'b':1}]}         | {'a':[{'b':2,'c':1}]} | $.a[0].b: expected 1 but was 2
            part  | {'a':[1]}               | {'a':[1,2]}           | $.a[1]: not expected, but was 2
            whole | {}                      | '{}'                  | $: expected {} but was '{}', which is a string that contains JSON: the object was serialized twice
            part  | {}                      | null                  | $: expected {} but was null
            loose | [{'a':1},{'a':1,'b':2}] | [{'a':1,'b':2},{'a':1}] |
            loose | [1,1,2]                 | [2,2,1]               | $[*]: expected 1 but was 2
            """)
    void valuesMatchExactlyIfTheyHaveNoDifference(String mode, String expected, String actual, String differences)
            throws Exception {
        JsonMatching matching = new JsonMatching(!mode.equals("whole"), mode.equals("loose"));

        assertThat(matching.matches(json(expected), json(actual))).isEqualTo(differences == null);
        assertThat(String.join(
                        "; ",
                        JsonDifferences.between(json(expected), json(actual), matching, (path, value) -> value)
                                .lines()))
                .isEqualTo(differences == null ? "" : differences.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ~~            | expected a value at the end
            {a:1}         | expected the name of a field in double quotes near character 2
            {'a':1,'a':1} | the field "a" occurs twice
            {'a':1,'b':1,'c':1,'d':1,'e':1,'f':1,'g':1,'h':1,'i':1,'j':1,'k':1,'l':1,'m':1,'m':1} | the field "m" occurs twice
            [1.]          | expected a comma or ] near character 3
            [1e+]         | expected a comma or ] near character 3
            [-]           | expected a value near character 2
            [tru]         | expected a value near character 2
            [1,]          | expected a value near character 4
            {} {}         | expected the end of the text near character 4
            007           | expected a number without a leading zero near character 1
            'a\tb'        | expected an escape in place of the control character near character 4
            'a            | expected a closing quote at the end
            """)
    void invalidTextIsRefusedWithItsPlace(String text, String message) {
        assertThatThrownBy(() -> json(text)).isInstanceOf(ParseException.class).hasMessage(message);
    }

    @Test
    void deepNestingDoesNotOverflowTheStack() {
        assertThatThrownBy(() -> json("[".repeat(100_000))).hasMessageContaining("at most 200 levels");
    }

    @Test
    void pairingFindsAsManyPairsAsTryingEveryWay() {
        List<Integer> five = IntStream.range(0, 5).boxed().toList();
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            int mask = random.nextInt();
            int edges = mask & random.nextInt();
            List<Integer> keys = random.ints(5, 0, 5).boxed().toList();
            BiPredicate<Integer, Integer> fits = (left, right) -> (edges >> (5 * keys.get(left) + right) & 1) == 1;

            Pairing<Integer, Integer> pairing = Pairing.of(
                    five,
                    keys,
                    five,
                    right -> five.stream()
                            .filter(key -> (edges >> (5 * key + right) & 1) == 1)
                            .toList(),
                    () -> {});

            assertThat(pairing.missing()).hasSize(5 - maxPairs(5, 0, 0, fits)).hasSameSizeAs(pairing.unexpected());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void indexFindsWhatComparingEachPairFinds(boolean ignoresExtraFields, boolean ignoresArrayOrder) {
        JsonMatching matching = new JsonMatching(ignoresExtraFields, ignoresArrayOrder);
        Random random = new Random(1);
        int pairs = 0;
        for (int round = 0; round < 2_000; round++) {
            List<JsonValue> expected =
                    Stream.generate(() -> any(random, 2, false)).limit(5).toList();
            List<JsonValue> actual =
                    Stream.generate(() -> any(random, 2, true)).limit(5).toList();
            BiPredicate<Integer, Integer> fits = (left, right) -> fits(expected.get(left), actual.get(right), matching);
            JsonIndex index = new JsonIndex(expected, matching);

            int most = maxPairs(5, 0, 0, fits);
            pairs += most;
            assertThat(index.pairedWith(actual, value -> value).missing()).hasSize(5 - most);
            assertThat(missingIn(index, actual))
                    .isEqualTo(expected.stream()
                            .filter(one -> actual.stream().noneMatch(other -> fits(one, other, matching)))
                            .toList());
            assertThat(actual)
                    .allMatch(other ->
                            index.hasMatchFor(other) == expected.stream().anyMatch(one -> fits(one, other, matching)));
        }
        assertThat(pairs).as("values that have a match").isStrictlyBetween(0, 5 * 2_000);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void candidatesThatAreNotKeptChangeNoPair(boolean ignoresExtraFields, boolean ignoresArrayOrder) {
        Random random = new Random(1);
        int droppedMatches = 0;
        for (int round = 0; round < 500; round++) {
            JsonIndex index = new JsonIndex(
                    Stream.generate(() -> any(random, 1, false)).limit(4).toList(),
                    new JsonMatching(ignoresExtraFields, ignoresArrayOrder));
            List<JsonValue> actual =
                    Stream.generate(() -> any(random, 1, true)).limit(12).toList();
            List<Integer> names = IntStream.range(0, 12).boxed().toList();
            JsonIndex.Candidates<Integer> candidates = index.candidates();
            List<Integer> dropped = names.stream()
                    .filter(name -> candidates.offer(name, actual.get(name)) == 0)
                    .toList();

            Pairing<JsonValue, Integer> ofAll = index.pairedWith(names, actual::get);
            Pairing<JsonValue, Integer> ofKept = candidates.pairing();

            assertThat(ofKept.missing()).isEqualTo(ofAll.missing());
            assertThat(Stream.concat(dropped.stream(), ofKept.unexpected().stream())
                            .sorted())
                    .isEqualTo(ofAll.unexpected());
            droppedMatches += (int)
                    dropped.stream().map(actual::get).filter(index::hasMatchFor).count();
        }
        assertThat(droppedMatches).isPositive();
    }

    private static List<JsonValue> missingIn(JsonIndex index, List<JsonValue> actual) {
        JsonIndex.Search search = index.search();
        actual.forEach(search::add);
        return search.missing();
    }

    private static JsonValue any(Random random, int depth, boolean hasForms) {
        Supplier<JsonValue> inner = () -> any(random, depth - 1, hasForms);
        if (depth == 0) {
            return new JsonLiteral("" + random.nextInt(2));
        }
        return switch (random.nextInt(hasForms ? 3 : 2)) {
            case 0 -> new JsonArray(Stream.generate(inner).limit(2).toList());
            case 1 ->
                new JsonObject(Stream.of("a", "b")
                        .filter(name -> random.nextBoolean())
                        .map(name -> Map.entry(name, inner.get()))
                        .toList());
            default -> new JsonEither(any(random, depth, false), any(random, depth, true));
        };
    }

    private static boolean fits(JsonValue expected, JsonValue actual, JsonMatching matching) {
        if (actual instanceof JsonEither either) {
            return fits(expected, either.stored(), matching) || fits(expected, either.meant(), matching);
        }
        if (expected instanceof JsonObject one && actual instanceof JsonObject other) {
            return (matching.ignoresExtraFields()
                            || one.fields().size() == other.fields().size())
                    && one.fields().stream()
                            .allMatch(field ->
                                    fits(field.getValue(), other.byName().get(field.getKey()), matching));
        }
        if (expected instanceof JsonArray one && actual instanceof JsonArray other) {
            return maxPairs(
                            2,
                            0,
                            0,
                            (left, right) -> (matching.ignoresArrayOrder() || left.equals(right))
                                    && fits(
                                            one.elements().get(left),
                                            other.elements().get(right),
                                            matching))
                    == 2;
        }
        return expected.equals(actual);
    }

    /** Kinds of many values. Each function gets an index and the number of values. */
    enum Many {
        DISTINCT((at, count) -> "{'id':" + at + "}", (at, count) -> "{'id':" + at + "}"),
        EQUAL((at, count) -> "{'state':" + 2 * at / count + "}", (at, count) -> "{'state':" + 2 * at / count + "}"),
        EQUAL_BUT_FOR_AN_ID(
                (at, count) -> "{'state':" + at % 2 + "}", (at, count) -> "{'state':" + at % 2 + ",'id':" + at + "}"),
        HALF_ARE_WRONG((at, count) -> "{'state':" + at % 2 + "}", (at, count) -> "{'state':0}"),
        FIRST_TAKE_WHAT_THE_LAST_NEED(
                (at, count) -> at < count / 2 ? "{'a':1}" : "{'a':1,'b':1}",
                (at, count) -> at < count / 2 ? "{'a':1,'b':1}" : "{'a':1}"),
        FLAGS((at, count) -> bits(at, "'f%d':%d", "{%s}"), (at, count) -> bits(at, "'f%d':%d", "{%s}")),
        EQUAL_ELEMENTS((at, count) -> bits(at, "%2$d", "[%s]"), (at, count) -> bits(at, "%2$d", "[%s]")),
        LINES(
                (at, count) -> bits(at, "{'sku':%d,'n':%d}", "[%s]"),
                (at, count) -> bits(at, "{'sku':%d,'n':%d,'x':1}", "[%s]"));

        @SuppressWarnings("ImmutableEnumChecker")
        final List<BiFunction<Integer, Integer, String>> sides;

        Many(BiFunction<Integer, Integer, String> expected, BiFunction<Integer, Integer, String> actual) {
            sides = List.of(expected, actual);
        }

        private static String bits(int number, String part, String whole) {
            return whole.formatted(IntStream.range(0, 11)
                    .mapToObj(bit -> part.formatted(bit, number >> bit & 1))
                    .collect(Collectors.joining(",")));
        }

        List<JsonValue> values(int side, int count) throws ParseException {
            List<JsonValue> values = new ArrayList<>();
            for (int at = 0; at < count; at++) {
                // The first actual value is wrong.
                values.add(json(sides.get(side).apply(side == 1 && at == 0 ? count - 1 : at, count)));
            }
            return values;
        }
    }

    @ParameterizedTest
    @EnumSource
    void tenTimesTheValuesTakeAboutTenTimesTheSteps(Many many) throws Exception {
        assertThat(steps(many, 2_000))
                .zipSatisfy(
                        steps(many, 200), (large, small) -> assertThat(large).isBetween(5 * small, 12 * small));
    }

    /** Counts for each matching, with the values as records and as the elements of one array. */
    private static List<Long> steps(Many many, int count) throws ParseException {
        List<JsonValue> expected = many.values(0, count);
        List<JsonValue> actual = many.values(1, count);
        List<Long> steps = new ArrayList<>();
        for (int mode = 0; mode < 4; mode++) {
            JsonMatching matching = new JsonMatching(mode % 2 == 0, mode / 2 == 0);
            JsonIndex records = new JsonIndex(expected, matching);
            records.pairedWith(actual, value -> value);
            missingIn(records, actual);
            actual.forEach(records::hasMatchFor);
            JsonIndex array = new JsonIndex(List.of(new JsonArray(expected)), matching);
            array.hasMatchFor(new JsonArray(actual));
            steps.addAll(List.of(records.stepCount(), array.stepCount()));
        }
        return steps;
    }

    private static int maxPairs(int size, int left, int taken, BiPredicate<Integer, Integer> fits) {
        if (left == size) {
            return 0;
        }
        int max = maxPairs(size, left + 1, taken, fits);
        for (int right = 0; right < size; right++) {
            if ((taken >> right & 1) == 0 && fits.test(left, right)) {
                max = Math.max(max, 1 + maxPairs(size, left + 1, taken | 1 << right, fits));
            }
        }
        return max;
    }

    private static JsonValue json(String text) throws ParseException {
        return JsonReader.read(text.replace('\'', '"'));
    }
}
