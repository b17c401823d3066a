package io.tidemark.broker.log;

import static io.tidemark.broker.log.LogBench.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.DiskOperation;
import io.tidemark.broker.faults.disk.FaultyDisk;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the recovery of segments that are large enough to be read through a direct buffer. */
class LargeSegmentRecoveryTest {
    private static final int SEGMENT_BYTES = 17 << 20;
    private static final int LARGE_VALUE = 16_000;

    /** A segment has more batches with this value than recovery keeps headers. */
    private static final int SMALL_VALUE = 150;

    @TempDir
    Path folder;

    private final DiskFaults faults = new DiskFaults();

    private int sequence;

    @ParameterizedTest
    @ValueSource(ints = {LARGE_VALUE, SMALL_VALUE})
    void indexesAndProducersAreAsBeforeTheCrash(int valueBytes) throws IOException {
        try (LogBench bench = withFullSegments(2, valueBytes)) {
            Path index = segment(bench, 1).indexes().offsets().path();
            byte[] indexBefore = Files.readAllBytes(index);

            bench.crash();

            assertThat(bench.log.logEndOffset()).isEqualTo(sequence);
            assertThat(index).hasBinaryContent(indexBefore);
            assertThat(bench.produce(9, 0, sequence - 1, 1).firstOffset())
                    .as("the offset of a batch that is sent again")
                    .isEqualTo(sequence - 1);
        }
    }

    @ParameterizedTest(name = "values of {0} bytes, segment {1}, batch {2}")
    @CsvSource({"16000,0,500", "16000,1,0", "16000,1,500", "150,1,70000"})
    void theLogEndsBeforeADamagedBatch(int valueBytes, int segmentIndex, int batchIndex) throws IOException {
        try (LogBench bench = withFullSegments(3, valueBytes)) {
            LogSegment segment = segment(bench, segmentIndex);
            long offset = segment.baseOffset() + batchIndex;
            int position = segment.locate(offset).position();
            Path file = segment.file().path();
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.seek(position + 100);
                open.write(1);
            }

            bench.crash();

            assertThat(bench.log.logEndOffset()).isEqualTo(offset);
            assertThat(bench.log.segmentCount()).isEqualTo(segmentIndex + 1);
            assertThat(file).hasSize(position);
        }
    }

    @Test
    void aReadErrorFailsTheStartAndTruncatesNothing() throws IOException {
        try (LogBench bench = withFullSegments(3, LARGE_VALUE)) {
            Path file = segment(bench, 1).file().path();
            faults.failWhere(readsOf(file));

            assertThatThrownBy(bench::crash).hasStackTraceContaining(file + ": input/output error");

            faults.heal();
            bench.crash();
            assertThat(bench.log.logEndOffset()).isEqualTo(sequence);
        }
    }

    private static Predicate<DiskOperation> readsOf(Path file) {
        return operation ->
                operation.kind() == DiskOperation.Kind.READ && operation.path().equals(file);
    }

    private static LogSegment segment(LogBench bench, int index) {
        return List.copyOf(bench.log.segments().from(0)).get(index);
    }

    /** Writes full segments and one more batch, with a record in each batch. */
    private LogBench withFullSegments(int count, int valueBytes) throws IOException {
        Disk disk = new FaultyDisk(FileSystemDisk.withoutForces(), faults);
        LogBench bench = new LogBench(folder, disk, "segment.bytes", Integer.toString(SEGMENT_BYTES));
        while (bench.log.segmentCount() <= count) {
            RecordBatchBuilder batch =
                    new RecordBatchBuilder().producer(9, (short) 0, sequence++).add(NOW, null, new byte[valueBytes]);
            bench.log.appendAsLeader(batch.build(), 0, AppendOrigin.CLIENT, NOW);
        }
        return bench;
    }
}
