package io.tidemark.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.disk.SimulatedDisk;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** State that recovery cannot read from the batches of a compacted log must survive a power loss. */
class CompactionPowerLossTest {
    private static final int SEEDS = 100;

    @Test
    void epochKeepsItsStartAfterItsFirstBatchIsRemoved() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedDisk disk = new SimulatedDisk();
            try (CompactionBench bench = open(disk)) {
                for (int epoch : new int[] {0, 1, 1}) {
                    putIn(bench, epoch);
                }
                bench.log().roll(bench.nowMs);
                bench.clean();
                assertThat(bench.records()).containsOnlyKeys(2L);
                if (seed % 2 == 0) {
                    bench.restart();
                }
                putIn(bench, 2);

                losePower(bench, disk, seed);

                assertThat(bench.log().endOffsetForEpoch(0).endOffset())
                        .as("seed %d", seed)
                        .isEqualTo(1);
            }
        }
    }

    @Test
    void transactionStaysFinishedAfterItsDataAndMarkerAreRemoved() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedDisk disk = new SimulatedDisk();
            try (CompactionBench bench = open(disk)) {
                bench.commitAndRemoveTransaction();
                assertThat(bench.dataRecords()).isEmpty();
                bench.rollWithFiller();

                losePower(bench, disk, seed);

                long end = bench.log().logEndOffset();
                assertThat(bench.log().lastStableOffset(end))
                        .as("seed %d", seed)
                        .isEqualTo(end);
            }
        }
    }

    private static CompactionBench open(SimulatedDisk disk) throws IOException {
        disk.createDirectories(Path.of("/logs"));
        disk.forceDirectory(Path.of("/"));
        return CompactionBench.on(
                disk,
                Path.of("/logs"),
                CompactionBench.settings(Long.MAX_VALUE, Double.MAX_VALUE),
                "segment.index.bytes",
                "96",
                "delete.retention.ms",
                "1000");
    }

    private static void putIn(CompactionBench bench, int leaderEpoch) throws IOException {
        RecordBatchBuilder batch = new RecordBatchBuilder().add(bench.nowMs, LogBench.bytes("a"), LogBench.bytes("1"));
        bench.log().appendAsLeader(batch.build(), leaderEpoch, AppendOrigin.CLIENT, bench.nowMs);
    }

    private static void losePower(CompactionBench bench, SimulatedDisk disk, int seed) throws IOException {
        bench.logs.directory.abandon();
        disk.powerLoss(seed);
        bench.logs.open();
    }
}
