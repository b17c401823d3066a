package io.tidemark.internal.content.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FieldsTest {
    private static final String ORDER = """
            {"order": {"id": 1.50e1, "note": "a\\n\\u00e4"}, "items": [{"sku": "b"}, {"sku": null}], "tags": []}""";

    @Test
    void longListKeepsEachOfItsIds() {
        List<String> ids = IntStream.range(12_411_000, 12_411_048)
                .mapToObj(Integer::toString)
                .toList();

        String value = Fields.of("value", String.join(" ", ids).getBytes(UTF_8))
                .get("value")
                .get(0);

        assertThat(value.split(" ")).containsOnlyOnceElementsOf(ids);
    }

    @Test
    void elementsOfAnArrayShareAPathAndNumbersKeepTheirText() {
        assertThat(of(ORDER))
                .isEqualTo(Map.of(
                        "value.order.id", List.of("1.50e1"),
                        "value.order.note", List.of("a\nä"),
                        "value.items[].sku", List.of("b", "null"),
                        "value.tags", List.of("[]")));
    }

    @Test
    void formGivesItsParameters() {
        assertThat(of("sku=a+b&sku=%C3%A4&note="))
                .isEqualTo(Map.of("value.sku", List.of("a b", "ä"), "value.note", List.of("")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tea", "YWI=", "a=%z", "a=1, b=2", "{\"a\": 1} x", "[1,]", "\"\\u12\"", "17 teas"})
    void otherTextIsOneField(String text) {
        assertThat(of(text)).isEqualTo(Map.of("value", List.of(text)));
    }

    @Test
    void bytesAreShownAndNullHasNoField() {
        assertThat(Fields.of("key", new byte[] {'a', (byte) 200})).isEqualTo(Map.of("key", List.of("a\\xC8")));
        assertThat(Fields.of("key", null)).isEmpty();
    }

    @Test
    void contentBeyondABoundIsOneShortValueThatDependsOnItsEnd() {
        for (String beginning : List.of(
                "[".repeat(500_000), "[" + "1,".repeat(20_000), "a=1&".repeat(200_000), "x".repeat(3_000_000))) {
            assertThat(of(beginning + "1]")).containsOnlyKeys("value").isNotEqualTo(of(beginning + "2]"));
            assertThat(of(beginning + "1]").get("value").get(0)).hasSizeLessThan(250);
        }
    }

    @Test
    void longNameIsNotRepeatedForEachValue() {
        String json = "{\"" + "n".repeat(500_000) + "\": {" + "\"a\": 1,".repeat(9_000) + "\"b\": 2}}";

        assertThat(of(json).keySet()).hasSize(2).allMatch(path -> path.length() < 500);
    }

    @Test
    void damagedJsonStillGivesFields() {
        for (int position = 0; position < ORDER.length(); position++) {
            assertThat(of(ORDER.substring(0, position))).containsOnlyKeys("value");
            assertThat(of(ORDER.substring(0, position) + ORDER.substring(position + 1)))
                    .isNotEmpty();
        }
    }

    private static Map<String, List<String>> of(String text) {
        return Fields.of("value", text.getBytes(UTF_8));
    }
}
