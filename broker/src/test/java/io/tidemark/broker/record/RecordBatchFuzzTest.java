package io.tidemark.broker.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.rules.FuzzInputs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A batch of a producer is rejected, or all its records can be read. As in Kafka, a wrong length field inside compressed
 * records is accepted, and only its readers fail.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class RecordBatchFuzzTest {
    private static final int MAX_BYTES = 1 << 20;

    /** Corrects the length and the checksum, which a fuzzer would rarely get right. */
    public static void fuzzerTestOneInput(byte[] input) {
        ByteBuf bytes = Unpooled.copiedBuffer(input);
        if (input.length >= RecordBatch.HEADER_BYTES && input[0] == 0) {
            bytes.setInt(RecordBatch.LENGTH, input.length - RecordBatch.LOG_OVERHEAD_BYTES);
            bytes.setInt(RecordBatch.CRC, new RecordBatch(bytes, 0).computeCrc());
        }
        ProduceValidator validator = new ProduceValidator(
                new TopicPartition("orders", 0),
                new ProduceValidator.Rules(
                        MAX_BYTES,
                        MAX_BYTES,
                        MAX_BYTES,
                        false,
                        null,
                        TimestampType.CREATE_TIME,
                        Long.MAX_VALUE,
                        Long.MAX_VALUE));
        List<RecordBatch> accepted;
        try {
            accepted = validator.validate(bytes, AppendOrigin.CLIENT, 1_000);
        } catch (RecordsRejectedException e) {
            return;
        }
        for (RecordBatch batch : accepted) {
            assertThat(batch.isValid()).isTrue();
            if (hasRightLengths(batch)) {
                assertThat(batch.records()).hasSize(batch.recordCount());
            } else {
                assertThatExceptionOfType(CorruptBatchException.class)
                        .isThrownBy(() -> batch.records().forEach(record -> {}));
            }
        }
    }

    private static boolean hasRightLengths(RecordBatch batch) {
        if (batch.compressionType() == CompressionType.NONE) {
            return true;
        }
        try (RecordStream records = new RecordStream(batch.compressionType(), batch.payload(), MAX_BYTES)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                records.next();
                if (!records.isLengthRight()) {
                    return false;
                }
            }
            return true;
        }
    }

    private static List<byte[]> examples() {
        List<byte[]> examples = new ArrayList<>();
        for (CompressionType type : CompressionType.values()) {
            RecordBatchBuilder batch = new RecordBatchBuilder().compression(type);
            batch.add(1_000, null, new byte[40]);
            batch.add(1_001, new byte[] {1}, null, List.of(new LogRecord.Header("name", new byte[] {2})));
            examples.add(ByteBufUtil.getBytes(batch.build()));
        }
        return examples;
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(RecordBatchFuzzTest.class, RecordBatchFuzzTest::fuzzerTestOneInput, examples());
    }
}
