package io.tidemark.broker.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.ProduceValidator;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.TopicPartition;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompressionLevelTest {
    @ParameterizedTest
    @CsvSource({"gzip, 1, 9", "lz4, 9, 1", "lz4, 1, 12", "zstd, -5, 3", "zstd, 3, 19"})
    void storesBatchesWithTheLevelOfTheTopic(String type, String low, String high) {
        ByteBuf plain = new RecordBatchBuilder().add(1, null, text()).build();

        RecordBatch larger = stored(plain, type, low);
        RecordBatch smaller = stored(plain, type, high);

        assertThat(smaller.sizeInBytes()).isLessThan(larger.sizeInBytes() * 19 / 20);
        for (RecordBatch batch : new RecordBatch[] {larger, smaller}) {
            assertThat(batch.compressionType().typeName()).isEqualTo(type);
            ByteBuf value =
                    Objects.requireNonNull(batch.records().iterator().next().value());
            assertThat(value.toString(UTF_8)).isEqualTo(new String(text(), UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource({"9", "12"})
    void lz4HasBlocksOf64KiB(String level) {
        RecordBatch batch = stored(new RecordBatchBuilder().add(1, null, text()).build(), "lz4", level);

        // The block descriptor follows the frame's magic number and its flags.
        assertThat(batch.bytes().getByte(RecordBatch.HEADER_BYTES + 5)).isEqualTo((byte) 0x40);
    }

    private static RecordBatch stored(ByteBuf plain, String type, String level) {
        LogConfig config = LogConfig.fromTopicConfigs(
                Map.of("compression.type", type, "compression." + type + ".level", level)::get);
        ProduceValidator validator = new ProduceValidator(new TopicPartition("orders", 0), config.recordRules());
        RecordBatch batch = new RecordBatch(plain, 0);
        assertThat(batch.compressionType()).isEqualTo(CompressionType.NONE);
        return new RecordBatch(Objects.requireNonNull(validator.recompress(batch)), 0);
    }

    /** Returns words in random order, which each level compresses to another size. */
    private static byte[] text() {
        String words = "abcdefgh the quick brown fox jumps over lazy dog 0123456789 ";
        SplittableRandom random = new SplittableRandom(1);
        StringBuilder text = new StringBuilder();
        while (text.length() < 60_000) {
            int start = random.nextInt(45);
            text.append(words, start, start + 3 + random.nextInt(12));
        }
        return text.toString().getBytes(UTF_8);
    }
}
