package io.tidemark.chaos.internal.suite.effects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.content.fields.Fields;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            used            | ALREADY_USED    | ALREADY_USED    | value is [ALREADY_USED] instead of [used]
            {"left":755}    | {"left":555}    | {"left":355}    | value.left is [555] instead of [755]
            {"a":1,"b":2}   | {"a":1}         | {"a":1}         | value.b is missing
            {"a":1}         | {"a":1,"b":2}   | {"a":1,"b":2}   | value.b is new
            paid a1         | refused b2      | refused c3      | value differs
            {"pin":1234}    | {"pin":4321}    | {"pin":4321}    | value.pin differs
            {"token":"old"} | {"token":"new"} | {"token":"new"} | value.token differs
            xKqZpLmw        | none            | none            | value differs
            {"left":0.3}    | {"left":0.2}    | {"left":0.1}    | value.left is [0.2] instead of [0.3]
            {"took":31}     | {"took":4}      | {"took":6}      |
            {"a":9,"b":1}   | {"a":4,"b":2}   | {"a":6,"b":2}   | value.b is [2] instead of [1]
            {"billId":1}    | {"billId":2}    | {"billId":3}    |
            {"attempt":1}   | {"attempt":2}   | {"attempt":3}   |
            {"on":"12:00"}  | {"on":"12:01"}  | {"on":"12:01"}  |
            {"end":"2040-01-31"} | {"end":"2040-03-01"} | {"end":"2040-03-31"} | value.end differs
            {"end":"2040-01-31T10:00"} | {"end":"2040-01-31T10:01"} | {"end":"2040-01-31T10:01"} |
            paid at 12:00   | paid at 12:01   | paid at 12:01   |
            bill xKqZ       | bill pLmw       | bill aBcD       |
            {"a1":true}     | {"b2":true}     | {"c3":true}     |
            """)
    void namesTheFieldThatDiffersUnlessItIsGenerated(String first, String second, String third, String difference) {
        assertThat(answer(first)
                        .differenceTo(answer(first), answer(second), answer(third))
                        .filter(Answer.Difference::isSure)
                        .map(Answer.Difference::text)
                        .orElse(null))
                .isEqualTo(difference);
    }

    private static Answer answer(String value) {
        return new Answer("bills", List.of(Fields.of("value", value.getBytes(UTF_8))));
    }
}
