package io.tidemark.chaos.internal.numbered.described;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.content.DeadLetterForms;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadLettersTest {
    private static final Map<Long, ProducerRecord<byte[], byte[]>> INPUT =
            Map.of(1L, input("a", "1"), 17L, input("a", "17"), 18L, input("b", "{\"order\":\"x\"}"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a     | 17                                  | 17
            other | 1                                   | 1
            a     | {"attempts":1,"order":"17"}         | 17
            b     | {"payload":"{\\"order\\":\\"x\\"}"} | 18
            a     | {"order":"171"}                     | -1
            b     | {"attempts":1}                      | -1
            """)
    void recognizesCopiesAndEnvelopes(String key, String value, long expected) {
        var letter = new ConsumerRecord<>("orders.DLT", 0, 0, key.getBytes(UTF_8), value.getBytes(UTF_8));

        assertThat(DeadLetters.numberOf(letter, INPUT)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":17,"amount":5}                      | true
            {"error":"x","order":{"id":17,"amount":5}} | true
            {"id":17,"status":"failed"}               | false
            """)
    void letterCarriesOnlyAWholeRecord(String letter, boolean carries) {
        assertThat(DeadLetterForms.carries(letter.getBytes(UTF_8), "{\"id\":17,\"amount\":5}".getBytes(UTF_8)))
                .isEqualTo(carries);
    }

    private static ProducerRecord<byte[], byte[]> input(String key, String value) {
        return new ProducerRecord<>("orders", key.getBytes(UTF_8), value.getBytes(UTF_8));
    }
}
