package io.tidemark.chaos.internal.engine.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BinaryValuesTest {
    private static final long SECOND = 1_772_360_107L;

    @Test
    void cellWithAUuidIsItsText() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            UUID id = UUID.nameUUIDFromBytes(varints(random.nextLong() >>> 1));
            byte[] bytes = ByteBuffer.allocate(16)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array();

            assertThat(BinaryValues.ofCell(bytes)).asString(UTF_8).isEqualTo(id.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000_000, 999_999_999})
    void timestampOfProtobufHasOneFormWhateverItsSize(int nanos) {
        byte[] time = nanos == 0 ? varints(8, SECOND) : varints(8, SECOND, 16, nanos);
        byte[] message = ByteBuffer.allocate(4 + time.length)
                .put(varints(8, 30, 18, time.length))
                .put(time)
                .array();

        assertThat(BinaryValues.ofMessage(message))
                .asString(UTF_8)
                .isEqualTo("{1 30, 2 " + Instant.ofEpochSecond(SECOND, nanos) + "}");
    }

    @Test
    void protobufMayHaveTheFrameOfARegistry() {
        assertThat(BinaryValues.ofMessage(varints(0, 0, 0, 0, 7, 0, 10, 1, 'a', 16, SECOND * 1_000)))
                .asString(UTF_8)
                .isEqualTo("schema 7 {1 \"a\", 2 1772360107000}");
    }

    @Test
    void avroKeepsTheBytesAroundItsTimes() {
        assertThat(BinaryValues.ofMessage(varints(2, 'a', SECOND * 2_000, 'b', SECOND * 2_000_000, 'c')))
                .asString(UTF_8)
                .isEqualTo("\2a<1772360107000>b<2026-03-01T10:15:07Z>c");
    }

    @Test
    void textAndBytesWithoutATimeStay() {
        assertThat(List.of(
                        "注文番号h".getBytes(UTF_8),
                        varints(8, 300),
                        varints(10, Long.MAX_VALUE),
                        new byte[] {8, -1},
                        new byte[0]))
                .allSatisfy(bytes -> assertThat(BinaryValues.ofCell(bytes)).isEqualTo(bytes));
    }

    private static byte[] varints(long... numbers) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (long number : numbers) {
            long rest = number;
            for (; rest > 127; rest >>= 7) {
                bytes.write((int) (rest | 128));
            }
            bytes.write((int) rest);
        }
        return bytes.toByteArray();
    }
}
