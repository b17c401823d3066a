package io.tidemark.broker.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.PageCacheReport;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.disk.PageCache;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.log.SegmentPages;
import io.tidemark.broker.types.PageResidency;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The simulated disk has no page cache to control, like macOS and Windows. */
class ColdPagesTest {

    private static final Path SEGMENT = Path.of("/logs/orders-0/0.log").toAbsolutePath();

    private final FaultyDisk disk = new FaultyDisk(new SimulatedDisk(), new DiskFaults());
    private final PageCache cache = disk.pageCache();
    private DiskFile file;

    @BeforeEach
    void dropThreePages() throws IOException {
        disk.createDirectories(SEGMENT.getParent());
        file = disk.open(SEGMENT);
        file.write(ByteBuffer.allocate(10_000), 0);
        assertThat(cache.residency(file)).isEqualTo(new PageResidency(3, 3));
        cache.drop(file);
        disk.faults().inject(1, new DiskFault.SlowColdReads(70));
    }

    @Test
    void pagesAreWarmWhenTheirReadHasEnded() throws IOException {
        DiskWait first = disk.beforeRead(SEGMENT, 4_096, 100);
        assertThat(first.delayMs()).isEqualTo(70);
        assertThat(cache.residency(file)).isEqualTo(new PageResidency(0, 3));

        first.onEnd().run();

        assertThat(cache.residency(file)).isEqualTo(new PageResidency(1, 3));
        assertThat(List.of(isWarm(4_096, 4_096), isWarm(4_095, 2), isWarm(8_191, 2)))
                .containsExactly(true, false, false);
    }

    @Test
    void writtenBytesAreWarmAlsoInAColdPage() throws IOException {
        file.truncate(5_000);
        file.write(ByteBuffer.allocate(6_000), 5_000);

        assertThat(List.of(isWarm(5_000, 6_000), isWarm(4_999, 1))).containsExactly(true, false);
    }

    @Test
    void aFileThatReplacesAColdOneIsWarm() throws IOException {
        disk.rewrite(SEGMENT.resolveSibling("0.swap"), new byte[100]);
        disk.rename(SEGMENT.resolveSibling("0.swap"), SEGMENT);

        assertThat(isWarm(0, 100)).isTrue();
    }

    @Test
    void aHealCutsTheWaitShortAndFastReadsWarmToo() throws IOException {
        DiskWait wait = disk.beforeRead(SEGMENT, 0, 1);
        assertThat(wait.isCutShort().getAsBoolean()).isFalse();

        disk.faults().heal();

        assertThat(wait.isCutShort().getAsBoolean()).isTrue();
        assertThat(isWarm(0, 10_000)).isTrue();
        assertThat(cache.residency(file).isFull()).isTrue();
    }

    @Test
    void theReportSaysThatItIsModelled() throws IOException {
        disk.rename(SEGMENT, SEGMENT.resolveSibling("00000000000000000000.log"));
        SegmentPages pages = new SegmentPages(disk, SEGMENT.getParent());
        pages.drop();
        Residencies cached = pages.residency();
        PageCacheReport report = new PageCacheReport(
                1, new io.tidemark.broker.types.TopicPartition("orders", 0), cached.files(), cached.areMeasured());

        assertThat(report.isMeasured()).isFalse();
        assertThat(report).asString().contains("0 of 3 pages (modelled)");
    }

    private boolean isWarm(long position, long bytes) {
        return disk.beforeRead(SEGMENT, position, bytes).isNone();
    }
}
