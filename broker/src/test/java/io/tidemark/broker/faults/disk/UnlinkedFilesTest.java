package io.tidemark.broker.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UnlinkedFilesTest {
    private static final Path NODE = Path.of("/node");
    private static final Path ASIDE = Path.of("/aside");

    private final Disk under = new SimulatedDisk();
    private final Disk disk = new PowerLossDisk(under, ASIDE);

    private void create(int files) throws IOException {
        disk.createDirectories(NODE);
        for (int file = 0; file < files; file++) {
            disk.open(NODE.resolve("file-" + file)).close();
        }
    }

    /** Returns how many of the deletions removed the copies that were kept for a power loss. */
    private int deleteDurably(int files) throws IOException {
        int removals = 0;
        for (int file = 0; file < files; file++) {
            disk.delete(NODE.resolve("file-" + file));
            disk.forceDirectory(NODE);
            removals += under.exists(ASIDE) ? 0 : 1;
        }
        return removals;
    }

    @Test
    void aSmallTreeIsSearchedAfterEachForce() throws IOException {
        create(200);

        assertThat(deleteDurably(100)).isEqualTo(100);
    }

    @Test
    void aLargeTreeIsSearchedRarely() throws IOException {
        create(3_000);

        assertThat(deleteDurably(100)).isBetween(5, 15);
    }
}
