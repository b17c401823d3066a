package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which remainders in an example stay as they are, and which are made unique, for {@code verdict()}. */
class ExampleRemaindersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            k        | {"eventId": "e-1", "id": ${n % 5}}        | k {"eventId": "e-126007", "id": 2}
            ${n % 5} | {"id": 1, "order": {"orderId" :${n % 5}}} | 2 {"id": 126007, "order": {"orderId" :2}}
            k${n}    | {"id": ${n % 5}}                          | k126007 {"id": 2}
            k        | {"eventId": 1, "id": "${n % 5}"}          | k {"eventId": 126007, "id": "2126007"}
            k        | {"id": ${n % 5}}                          | k {"id": 2126007}
            """)
    void makesTheSameInput(String key, String value, String expected) {
        ProducerRecord<?, ?> made =
                new InputExample(new ProducerRecord<>("orders", key, value), false, false).apply(126_007);

        assertThat(made.key() + " " + made.value()).isEqualTo(expected);
    }
}
