package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputExampleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"id": "t-${n}", "who": "c${n % 5}", "note": "${price} $1"} | {"id": "t-126007", "who": "c2", "note": "${price} $1"}
            {"orderId": 17, "customerId": 17, "sum": 1.5}                | {"orderId": 126007, "customerId": 17, "sum": 1.5}
            {"customer": {"id": 3}, "id": "ord-0017"}                    | {"customer": {"id": 3}, "id": "ord-126007"}
            {"event_id":"7c4d32e9-4999-434b-953a-9467f09b023f"}          | {"event_id":"7c4d32e9-4999-434b-953a-000000126007"}
            {"id" : "", /* pasted */ "sum": ${n % 5},}                   | {"id" : "126007", /* pasted */ "sum": 2,}
            v1 {"id": "00112233aabbccdd", "data": {"id": 1}}             | v1 {"id": "00112233aabbccdd126007", "data": {"id": 1}}
            [{"id": 1}, {"id": 1}]                                       | [{"id": 126007}, {"id": 126007}]
            {"at": ISODate("x"), "by": {"id": 3}, "id": 3}               | {"at": ISODate("x"), "by": {"id": 3}, "id": 126007}
            customer-${n % 3}                                            | customer-1
            {"note": "{", "id": "first"}                                 | {"note": "{", "id": "first126007"}
            """)
    void putsTheNumberIntoTheExample(String example, String expected) {
        assertThat(new InputExample(new ProducerRecord<>("new-orders", example), false, false)
                        .apply(126_007)
                        .value())
                .isEqualTo(expected);
    }

    @Test
    void keyAndHeadersFollowTheId() {
        ProducerRecord<String, String> example = new ProducerRecord<>("orders", "o-1", "{\"id\": \"o-1\"}");
        example.headers().add("event", "e-${n}".getBytes(UTF_8)).add("binary", new byte[] {-1});

        ProducerRecord<?, ?> made = new InputExample(example, false, false).apply(126_007);

        assertThat(made.key()).isEqualTo("o-126007");
        assertThat(made.headers().lastHeader("event").value()).asString(UTF_8).isEqualTo("e-126007");
        assertThat(made.headers().lastHeader("binary").value()).containsExactly(-1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"customerId\": 3}|would all be equal",
                "{\"id\": ${n + 1}}|placeholder ${n + 1}",
                "{id: 3}|not valid JSON: expected the name of a field",
                "${n % 0}|placeholder ${n % 0}"
            })
    void refusesAnExampleThatCannotVary(String example, String message) {
        assertThatThrownBy(() -> new InputExample(new ProducerRecord<>("orders", example), false, false))
                .hasMessageContaining(message);
    }

    @Test
    void readsAFileAsWindowsSavesIt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("order.json"), "\uFEFF{\"to\": \"Zoë\",\r\n\"id\": ${n}}\r\n", UTF_16LE);

        assertThat(InputExample.read(file)).isEqualTo("{\"to\": \"Zoë\",\n\"id\": ${n}}");
        assertThatThrownBy(() -> InputExample.read(folder.resolve("other.json")))
                .hasMessageContainingAll("other.json", "no such file");
    }
}
