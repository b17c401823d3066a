package io.tidemark.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        if (differences == null) {
            assertThat(new JsonIndex(List.of(json(actual)), matching).candidatesOf(json(expected)))
                    .containsExactly(0);
        }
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
            BiPredicate<Integer, Integer> fits = (left, right) -> (edges >> (5 * left + right) & 1) == 1;

            Pairing<Integer, Integer> pairing = Pairing.of(five, five, fits);

            assertThat(pairing.missing()).hasSize(5 - maxPairs(0, 0, fits)).hasSameSizeAs(pairing.unexpected());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 4000", "true, 4000", "false, 3", "true, 3"})
    void eachOfManyValuesIsComparedOnce(boolean isLoose, int distinct) throws Exception {
        JsonMatching matching = new JsonMatching(isLoose, isLoose);
        List<JsonValue> expected = new ArrayList<>();
        List<JsonValue> actual = new ArrayList<>();
        for (int index = 0; index < 4_000; index++) {
            expected.add(json("{'type':'bill','ids':[" + index % distinct + "]}"));
            actual.add(json("{'ids':[" + index % distinct + ".0],'type':'bill'" + (isLoose ? ",'more':1}" : "}")));
        }
        Collections.shuffle(actual, new Random(1));
        AtomicInteger comparisons = new AtomicInteger();

        Pairing<JsonValue, JsonValue> pairing = Pairing.of(
                expected,
                actual,
                (one, other) -> comparisons.incrementAndGet() > 0 && matching.matches(one, other),
                new JsonIndex(actual, matching)::candidatesOf);

        assertThat(pairing.isComplete()).isTrue();
        assertThat(comparisons).hasValue(4_000);
    }

    private static int maxPairs(int left, int taken, BiPredicate<Integer, Integer> fits) {
        if (left == 5) {
            return 0;
        }
        int max = maxPairs(left + 1, taken, fits);
        for (int right = 0; right < 5; right++) {
            if ((taken >> right & 1) == 0 && fits.test(left, right)) {
                max = Math.max(max, 1 + maxPairs(left + 1, taken | 1 << right, fits));
            }
        }
        return max;
    }

    private static JsonValue json(String text) throws ParseException {
        return JsonReader.read(text.replace('\'', '"'));
    }
}
