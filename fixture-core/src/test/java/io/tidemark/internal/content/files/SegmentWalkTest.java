package io.tidemark.internal.content.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentWalkTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void writeFourSegments() throws IOException {
        for (long offset = 0; offset < 4; offset++) {
            write(segment(offset), offset);
        }
    }

    /** The first three segments are replaced with one. After five steps, the replacement has its final name. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachRecordIsReadOnceInEachStepOfACompaction(int steps) {
        compact(steps);

        assertThat(offsets(() -> {})).containsExactly(0L, 1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachRecordIsReadOnceIfACompactionOvertakesTheReader(int steps) {
        assertThat(offsets(() -> compact(steps))).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void readerGoesOnAfterSegmentsThatRetentionHasDeleted() {
        assertThat(offsets(() -> {
                    assertThat(segment(0).toFile().delete()).isTrue();
                    assertThat(segment(1).toFile().delete()).isTrue();
                }))
                .containsExactly(0L, 2L, 3L);
    }

    @Test
    void offsetsThatGoBackInADamagedLogAreShown() throws IOException {
        write(segment(2), 0);

        assertThat(offsets(() -> {})).containsExactly(0L, 1L, 0L, 3L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachRecordFromAnOffsetIsReadOnceIfACompactionOvertakesTheReader(int steps) {
        assertThat(offsets(steps % 2, () -> compact(steps)))
                .isEqualTo(List.of(0L, 1L, 2L, 3L).subList(steps % 2, 4));
    }

    @Test
    void sourceBelowAnOffsetEndsWithTheBatchThatReachesIt() throws IOException {
        Files.write(segment(2), new byte[100]);
        List<Long> offsets = new ArrayList<>();

        ReplicaFiles.batches(folder).below(2).forEach(batch -> offsets.add(batch.baseOffset()));

        assertThat(offsets).containsExactly(0L, 1L);
    }

    @Test
    void segmentsOutsideOfARangeAreNotRead() throws IOException {
        Files.write(segment(1), new byte[100]);
        Files.write(segment(3), new byte[100]);

        assertThat(RecordScan.of(ReplicaFiles.batches(folder)).from(2).below(3).count())
                .isEqualTo(1);
    }

    @Test
    void intactBatchesEndAtDamageBeforeTheOffset() throws IOException {
        Files.write(segment(1), new byte[100]);

        assertThat(RecordScan.of(ReplicaFiles.intactBatches(folder)).from(2).count())
                .isZero();
    }

    private List<Long> offsets(Runnable afterFirstBatch) {
        return offsets(BatchSource.START, afterFirstBatch);
    }

    private List<Long> offsets(long fromOffset, Runnable afterFirstBatch) {
        List<Long> offsets = new ArrayList<>();
        ReplicaFiles.batches(folder).read(fromOffset, batch -> {
            offsets.add(batch.baseOffset());
            if (offsets.size() == 1) {
                afterFirstBatch.run();
            }
            return true;
        });
        return offsets;
    }

    private void compact(int steps) {
        Path swap = Path.of(segment(0) + ".swap");
        try {
            write(swap, 0, 1, 2);
            for (int offset = 0; offset < Math.min(3, steps - 1); offset++) {
                Files.move(segment(offset), Path.of(segment(offset) + ".deleted"));
            }
            if (steps == 5) {
                Files.move(swap, segment(0));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path segment(long baseOffset) {
        return ReplicaFiles.segment(folder, baseOffset);
    }

    private static void write(Path file, long... offsets) throws IOException {
        ByteBuf bytes = Unpooled.buffer();
        for (long offset : offsets) {
            bytes.writeBytes(new RecordBatchBuilder()
                    .baseOffset(offset)
                    .add(0, null, null)
                    .build());
        }
        Files.write(file, ByteBufUtil.getBytes(bytes));
    }
}
