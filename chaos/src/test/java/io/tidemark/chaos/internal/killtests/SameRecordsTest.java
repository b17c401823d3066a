package io.tidemark.chaos.internal.killtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.killtests.SameRecords.Content;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how {@link SameRecords} describes the difference between two runs. */
class SameRecordsTest {
    @Test
    void describesLostRepeatedAndAddedRecords() {
        assertThat(bills("a", "b", "c").differenceOf(bills("a", "c", "c", "d")))
                .isEqualTo("lost b in bills; repeated c in bills; added d to bills");
        assertThat(bills("a", "b").differenceOf(bills("b", "a"))).isEmpty();
    }

    @Test
    void listsFirstRecordsOfMany() {
        assertThat(bills("a", "b", "c", "d", "e", "f", "g").differenceOf(bills()))
                .isEqualTo("lost a, b, c, d, e and 2 more in bills");
    }

    @Test
    void distinguishesLongRecordsWithTheSameBeginning() {
        String beginning = "x".repeat(100);

        assertThat(bills(beginning + 1, beginning + 2).differenceOf(bills(beginning + 1)))
                .isEqualTo("lost " + "x".repeat(60) + "... in bills");
    }

    @Test
    void distinguishesKeysAndAbsentFromEmptyValues() {
        SameRecords expected = billsOf(List.of(new Content("k", null), new Content(null, "a")));

        assertThat(expected.differenceOf(billsOf(List.of(new Content("k", ""), new Content("", "a")))))
                .startsWith("lost k without a value and a in bills; added");
    }

    @Test
    void lacksOnlyWhatIsLostAmongManyRecords() {
        String[] many = IntStream.range(0, 50_000).mapToObj(i -> "order-" + i).toArray(String[]::new);

        assertThat(bills(many).lackingIn(bills("order-0"))).containsExactly("bills");
        assertThat(bills("order-0").lackingIn(bills(many))).isEmpty();
    }

    private static SameRecords bills(String... values) {
        return billsOf(Stream.of(values).map(value -> new Content("key", value)).toList());
    }

    private static SameRecords billsOf(List<Content> records) {
        return new SameRecords(Map.of("bills", records));
    }
}
