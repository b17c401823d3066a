package io.tidemark.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.disk.SimulatedDisk;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Renames and deletes logs with mapped indexes and readers, on a disk with the rules of NTFS. */
class FilesInUseTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    private CompactionBench bench() throws IOException {
        CompactionBench bench = CompactionBench.on(
                disk,
                Path.of("/logs"),
                CompactionBench.settings(1 << 20, Double.MAX_VALUE),
                "index.interval.bytes",
                "1",
                "segment.index.bytes",
                "1024");
        for (int i = 0; i < 5; i++) {
            bench.put("key", "value " + i);
        }
        return bench;
    }

    private static LogSlice fetch(PartitionLog log) throws IOException {
        return log.reader().read(0, 1 << 20, log.logEndOffset(), true);
    }

    @Test
    void aFetchOutlastsTheDeletionOfItsPartition() throws IOException {
        try (CompactionBench bench = bench()) {
            LogSlice slice = fetch(bench.log());

            bench.logs.directory.deletePartition(bench.log().topicPartition());

            assertThat(slice.endOffset(0)).isEqualTo(5);
            bench.logs.loop.advance(bench.log().config().fileDeleteDelayMs());
            assertThat(disk.exists(bench.log().directory())).isFalse();
        }
    }

    @Test
    void aFetchOutlastsTwoCompactionsOfItsSegment() throws IOException {
        try (CompactionBench bench = bench()) {
            LogSlice slice = fetch(bench.log());

            for (String value : List.of("newer", "newest")) {
                bench.put("key", value);
                bench.rollWithFiller();
                bench.clean();
                assertThat(bench.dataRecords().values()).containsExactly("key=" + value);
            }

            assertThat(slice.endOffset(0)).isEqualTo(5);
        }
    }

    @Test
    void aPartitionIsDeletedWhileTheCleanerFillsASegment() throws IOException {
        try (CompactionBench bench = bench()) {
            bench.rollWithFiller();
            Path folder = bench.log().directory();
            LogCleaning cleaning = bench.log().compaction().start();
            cleaning.enter();
            SegmentReplacement replacement =
                    cleaning.replace(cleaning.segments().subList(0, 1));
            for (long offset = 0; offset < 5; offset++) {
                replacement.append(bench.log().reader().read(offset, 1, 5, true).toByteBuf());
            }

            bench.logs.directory.deletePartition(bench.log().topicPartition());
            cleaning.leave();

            assertThat(disk.exists(folder)).isFalse();
        }
    }

    @Test
    void aFutureReplicaWithRecordsIsPromotedOrDeleted() throws IOException {
        try (CompactionBench bench = bench()) {
            LogDirectory directory = bench.logs.directory;
            TopicPartition promoted = new TopicPartition("moved", 0);
            TopicPartition cancelled = new TopicPartition("moved", 1);
            for (TopicPartition partition : List.of(promoted, cancelled)) {
                directory
                        .futureReplicas()
                        .create(partition, bench.log().topicId(), bench.log().config(), bench.nowMs)
                        .appendAsFollower(fetch(bench.log()).toByteBuf(), 0, bench.nowMs);
            }

            directory.promoteFutureReplica(promoted);
            directory.futureReplicas().delete(cancelled);

            assertThat(directory.futureReplicas().all()).isEmpty();
            assertThat(disk.isDirectory(directory.path().resolve("moved-0"))).isTrue();
        }
    }
}
