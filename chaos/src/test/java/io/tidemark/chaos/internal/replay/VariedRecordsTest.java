package io.tidemark.chaos.internal.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariedRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    o-1 | {"id":"o-1","was":"o-12"}                | o-2 | {"id":"o-2","was":"o-12"}
                    c1  | {"orderId":19,"shop_id":7,"by":"c1"}     | c2  | {"orderId":11,"shop_id":7,"by":"c2"}
                    k   | {"paid":3,"id":"lamp"}                   | f   | {"paid":3,"id":"lame"}
                    a   | {"name":"a"}                             | b   | {"name":"b"}
                    Zoë | Zoë pays $1                              | Zdë | Zdë pays $2
                    o-1 | o-1 for 30                               | o-2 | o-2 for 31
                    k   | ["2027-01-31T23:59:59Z",7]               | f   | ["2027-01-31T23:59:59Z",8]
                    k   | {"to":"ann@shop.com","ok":true}          | f   | {"to":"bnn@shop.com","ok":true}
                    k   | ann,token=abc,eyJhbGci                   | f   | bnn,token=bbc,eyJhbGci
                    """)
    void changesOnlyWhatNamesTheRecord(String key, String value, String otherKey, String otherValue) {
        ProducerRecord<byte[], byte[]> other =
                VariedRecords.of(record(key, value)).orElseThrow();

        assertThat(other.key()).asString(UTF_8).isEqualTo(otherKey);
        assertThat(other.value()).asString(UTF_8).isEqualTo(otherValue);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "9", "a", "f", "z", "Z", "--", "\0\0\0\1"})
    void anotherKeyHasTheSameLength(String key) {
        assertThat(VariedRecords.of(record(key, "")).orElseThrow().key())
                .isNotEqualTo(key.getBytes(UTF_8))
                .hasSize(key.length());
    }

    @Test
    void binaryValueIsVariedOnlyWhereItHasTheKey() {
        assertThat(VariedRecords.of(record("ann", "\0\0\0\0\1order-1"))).isEmpty();
        assertThat(VariedRecords.of(record("order-1", "\0\0\0\0\1order-1"))
                        .orElseThrow()
                        .value())
                .asString(UTF_8)
                .isEqualTo("\0\0\0\0\1order-2");
    }

    @Test
    void onlyHeadersWithAnIdChange() {
        ProducerRecord<byte[], byte[]> record = record("k", "order-1");
        record.headers().add("eventId", "e-1".getBytes(UTF_8)).add("valid", "v1".getBytes(UTF_8));

        assertThat(VariedRecords.of(record).orElseThrow().headers())
                .extracting(header -> new String(header.value(), UTF_8))
                .containsExactly("e-2", "v1");
    }

    private static ProducerRecord<byte[], byte[]> record(String key, String value) {
        return new ProducerRecord<>("orders", 0, 5L, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }
}
