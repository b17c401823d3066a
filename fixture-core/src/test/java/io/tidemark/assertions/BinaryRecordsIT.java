package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.TopicHandle;
import io.tidemark.state.ReplicaRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Different bytes are different keys and values, also if they are not UTF-8. */
@Timeout(120)
class BinaryRecordsIT {
    private static final byte[] ONE = {0, (byte) 200};
    private static final byte[] OTHER = {0, (byte) 201};

    private final Cluster cluster = Cluster.builder()
            .topic("data", spec -> spec.partitions(2).config("segment.ms", "1000"))
            .start();
    private final TopicHandle topic = cluster.topic("data");
    private final Producer<byte[], byte[]> producer = cluster.clients().producer(byte[].class, byte[].class);
    private long timestampMs = System.currentTimeMillis();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    /** Each record begins a segment. */
    private void send(int partition, byte[] key, byte[] value) throws Exception {
        timestampMs += 10_000;
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("data", partition, timestampMs, key, value);
        record.headers().add("copy", value);
        producer.send(record).get();
    }

    @Test
    void onlyEqualBytesAreDuplicates() throws Exception {
        for (byte[] value : Arrays.asList(ONE, OTHER, null, utf8("null"), utf8(""), utf8("\\x00\\xC8"))) {
            send(0, null, value);
        }
        assertThat(topic).hasNoDuplicateValues();

        send(1, null, OTHER);
        assertThatThrownBy(assertThat(topic)::hasNoDuplicateValues)
                .hasMessageContaining("more than once: [\\x00\\xC9]")
                .hasMessageContaining("null=\\x00\\xC8");
    }

    @Test
    void noTextMatchesBytesThatAreNotUtf8() throws Exception {
        send(0, ONE, ONE);
        send(0, null, utf8("\uFFFD \uD83D\uDC00"));
        assertThat(topic)
                .doesNotContainValues("\0\uFFFD", "\\x00\\xC8")
                .hasValuesOfKey("\0\uFFFD")
                .containsValues("\uFFFD \uD83D\uDC00");
        assertThatThrownBy(assertThat(topic)::hasNoRecords).hasMessageContaining("\uD83D\uDC00");
    }

    @Test
    void keysInPartitionsAreComparedByTheirBytes() throws Exception {
        send(0, ONE, ONE);
        send(1, OTHER, ONE);
        assertThat(topic).hasEachKeyInOnePartition();

        send(1, ONE, ONE);
        assertThatThrownBy(assertThat(topic)::hasEachKeyInOnePartition).hasMessageContaining("\\x00\\xC8 in [0, 1]");
    }

    @Test
    void keysInSegmentsAreComparedByTheirBytes() throws Exception {
        for (byte[] key : List.of(ONE, OTHER, ONE)) {
            send(0, key, ONE);
        }
        SegmentsAssert segments =
                assertThat(topic.partition(0).segments(1)).hasSegments(3).isCompacted();

        send(0, OTHER, ONE);
        assertThatThrownBy(segments::isCompacted).hasMessageContaining("\\x00\\xC8=[0, 2]");
    }

    @Test
    void headersAreComparedByTheirBytes() throws Exception {
        send(0, null, ONE);
        assertThat(topic.committedRecords().get(0).headers())
                .containsExactly(new ReplicaRecord.Header("copy", ONE))
                .doesNotContain(new ReplicaRecord.Header("copy", OTHER));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
