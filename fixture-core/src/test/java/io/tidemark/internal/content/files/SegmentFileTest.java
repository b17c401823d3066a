package io.tidemark.internal.content.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The segment has the offsets 1000 to 1099, each in a batch of its own, and is larger than a chunk. */
class SegmentFileTest {
    @TempDir
    private Path folder;

    private int batchBytes;

    @BeforeEach
    void writeSegment() throws IOException {
        ByteBuf bytes = Unpooled.buffer();
        for (long offset = 1000; offset < 1100; offset++) {
            bytes.writeBytes(new RecordBatchBuilder()
                    .baseOffset(offset)
                    .add(0, null, new byte[4000])
                    .build());
        }
        batchBytes = bytes.readableBytes() / 100;
        Files.write(ReplicaFiles.segment(folder, 1000), ByteBufUtil.getBytes(bytes));
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000", "1009, 1000", "1010, 1010", "1059, 1050", "1099, 1090", "5000, 1090"})
    void beginsAtTheEntryBelowTheOffsetInAPreallocatedIndex(long fromOffset, long firstOffset) throws IOException {
        ByteBuffer index = ByteBuffer.allocate(8_000);
        for (int batch = 10; batch < 100; batch += 10) {
            index.putInt(batch).putInt(batch * batchBytes);
        }
        writeIndex(index);

        assertThat(offsetsFrom(fromOffset)).isEqualTo(offsetsUpToEnd(firstOffset));
    }

    /** The entry points to a later batch, into a batch, to the last bytes of the file, or beyond its end. */
    @ParameterizedTest
    @ValueSource(doubles = {70, 50.5, 99.999, 200})
    void readsFromTheStartIfTheEntryIsWrong(double batches) throws IOException {
        writeIndex(ByteBuffer.allocate(8).putInt(50).putInt((int) (batches * batchBytes)));

        assertThat(offsetsFrom(1060)).isEqualTo(offsetsUpToEnd(1000));
    }

    @Test
    void readsFromTheStartWithoutAnIndex() {
        assertThat(offsetsFrom(1060)).isEqualTo(offsetsUpToEnd(1000));
    }

    @Test
    void readsInAThreadThatIsInterrupted() throws IOException {
        writeIndex(ByteBuffer.allocate(8).putInt(50).putInt(50 * batchBytes));

        Thread.currentThread().interrupt();
        try {
            assertThat(offsetsFrom(1060)).containsSequence(offsetsUpToEnd(1060));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // each caller allocates the buffer
    private void writeIndex(ByteBuffer index) throws IOException {
        Files.write(folder.resolve("00000000000000001000.index"), index.array());
    }

    private List<Long> offsetsFrom(long offset) {
        List<Long> offsets = new ArrayList<>();
        SegmentFile.read(ReplicaFiles.segment(folder, 1000), offset, batch -> offsets.add(batch.baseOffset()));
        return offsets;
    }

    private static List<Long> offsetsUpToEnd(long firstOffset) {
        return LongStream.range(firstOffset, 1100).boxed().toList();
    }
}
