package io.tidemark.chaos.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.replay.loop.ApplicationView.Copy;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariedRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    OTHER_KEY     | o-1 | {"id":"o-1","was":"o-12"}      | o-2 | {"id":"o-2","was":"o-12"}
                    OTHER_KEY     | a   | {"name":"a"}                   | b   | {"name":"b"}
                    OTHER_KEY     | Zoë | Zoë pays $1                    | Zdë | Zdë pays $1
                    OTHER_NUMBERS | o-1 | {"id":"o-19","line1":0}        | o-1 | {"id":"o-11","line1":1}
                    OTHER_NUMBERS | k   | ["2027-01-31T23:59:59Z",7]     | k   | ["2027-01-31T23:59:59Z",8]
                    OTHER_WORDS   | k   | {"to":"ann@shop.com","ok":true} | k  | {"to":"bnn@shop.com","ok":true}
                    OTHER_WORDS   | k   | Ann,PAID,order-1               | k   | Bnn,PAID,order-1
                    OTHER_WORDS   | k   | ann,token=abc,eyJhbGci         | k   | bnn,token=bbc,eyJhbGci
                    OTHER_CODES   | k   | {"ISO":"USD","by":"Ann"}       | k   | {"ISO":"DSD","by":"Ann"}
                    EQUAL         | o-1 | o-1                            | o-1 | o-1
                    """)
    void changesOnlyWhatNamesTheRecord(Copy copy, String key, String value, String otherKey, String otherValue) {
        ProducerRecord<byte[], byte[]> other = VariedRecords.of(record(key.getBytes(UTF_8), value), copy);

        assertThat(other.key()).asString(UTF_8).isEqualTo(otherKey);
        assertThat(other.value()).asString(UTF_8).isEqualTo(otherValue);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "9", "a", "f", "z", "Z", "--", "\0\0\0\1"})
    void anotherKeyHasTheSameLength(String text) {
        byte[] key = text.getBytes(UTF_8);

        assertThat(VariedRecords.of(record(key, ""), Copy.OTHER_KEY).key())
                .isNotEqualTo(key)
                .hasSameSizeAs(key);
    }

    @Test
    void missingKeysAndBinaryValuesStay() {
        assertThat(VariedRecords.differs(record(null, "order-1"), Copy.OTHER_KEY))
                .isFalse();
        assertThat(VariedRecords.differs(record(null, "order-1"), Copy.OTHER_NUMBERS))
                .isTrue();
        assertThat(VariedRecords.differs(record(null, "\0\0\0\0\1order-1"), Copy.OTHER_NUMBERS))
                .isFalse();
    }

    private static ProducerRecord<byte[], byte[]> record(byte[] key, String value) {
        return new ProducerRecord<>("orders", 0, 5L, key, value.getBytes(UTF_8));
    }
}
