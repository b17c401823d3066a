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
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the recovery of segments that are large enough to be read by a second thread. */
class ReadAheadRecoveryTest {
    private static final int SEGMENT_BYTES = 17 << 20;
    private static final int LARGE_VALUE = 16_000;

    /** A segment has more batches with this value than the second thread keeps headers. */
    private static final int SMALL_VALUE = 150;

    @TempDir
    Path folder;

    private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
    private final DiskFaults faults = new DiskFaults();

    /** Sees every operation, on the thread that runs it, without being a fault of the log's disk. */
    private final DiskFaults below = new DiskFaults();

    private int sequence;

    @AfterEach
    void noReaderIsLeft() {
        assertThat(readers).filteredOn(Thread::isAlive).isSubsetOf(Thread.currentThread());
    }

    @ParameterizedTest
    @ValueSource(ints = {LARGE_VALUE, SMALL_VALUE})
    void indexesAndProducersAreAsBeforeTheCrash(int valueBytes) throws IOException {
        try (LogBench bench = withFullSegments(2, valueBytes)) {
            Path index = segment(bench, 1).indexes().offsets().path();
            byte[] indexBefore = Files.readAllBytes(index);

            bench.crash();

            assertThat(readers).hasSize(2);
            assertThat(bench.log.logEndOffset()).isEqualTo(sequence);
            assertThat(index).hasBinaryContent(indexBefore);
            assertThat(bench.produce(9, 0, sequence - 3, 1).firstOffset())
                    .as("the offset of a batch that is sent again")
                    .isEqualTo(sequence - 3);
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
    void aReadErrorOfTheSecondThreadFailsTheStartAndTruncatesNothing() throws IOException {
        try (LogBench bench = withFullSegments(3, LARGE_VALUE)) {
            Path file = segment(bench, 1).file().path();
            below.failWhere(readsOf(file));

            assertThatThrownBy(bench::crash).hasStackTraceContaining(file + ": input/output error");

            below.heal();
            bench.crash();
            assertThat(bench.log.logEndOffset()).isEqualTo(sequence);
        }
    }

    @Test
    void aDiskWithAFaultIsReadByOneThread() throws IOException {
        try (LogBench bench = withFullSegments(2, LARGE_VALUE)) {
            faults.failWhere(readsOf(folder.resolve("another-file")));

            bench.crash();

            assertThat(readers).containsExactly(Thread.currentThread());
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

    /** Returns a disk that reads in the background in spite of its faults, like a real disk that fails. */
    private static Disk realDiskWith(DiskFaults hidden) {
        Disk real = FileSystemDisk.withoutForces();
        Disk faulty = new FaultyDisk(real, hidden);
        InvocationHandler calls = (proxy, method, arguments) -> {
            try {
                return method.invoke(method.getName().equals("readInBackground") ? real : faulty, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, calls);
    }

    /** Writes full segments and one more batch, with a record in each batch. */
    private LogBench withFullSegments(int count, int valueBytes) throws IOException {
        below.failWhere(operation -> {
            readers.add(Thread.currentThread());
            return false;
        });
        Disk disk = new FaultyDisk(realDiskWith(below), faults);
        LogBench bench = new LogBench(folder, disk, "segment.bytes", Integer.toString(SEGMENT_BYTES));
        while (bench.log.segmentCount() <= count) {
            RecordBatchBuilder batch =
                    new RecordBatchBuilder().producer(9, (short) 0, sequence++).add(NOW, null, new byte[valueBytes]);
            bench.log.appendAsLeader(batch.build(), 0, AppendOrigin.CLIENT, NOW);
        }
        return bench;
    }
}
