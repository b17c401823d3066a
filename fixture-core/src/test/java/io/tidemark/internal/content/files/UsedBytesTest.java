package io.tidemark.internal.content.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsedBytesTest {
    private static final int MAX_ENTRIES = 20;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"0.index, 8", "0.timeindex, 12"})
    void anIndexKeepsExactlyItsEntries(String name, int entryBytes) throws IOException {
        for (int entries = 0; entries <= MAX_ENTRIES; entries++) {
            byte[] index = new byte[MAX_ENTRIES * entryBytes];
            for (int entry = 0; entry < entries; entry++) {
                index[entry * entryBytes + 3] = (byte) (entry + 1);
            }

            assertThat(copyOf(name, index)).isEqualTo(Arrays.copyOf(index, entries * entryBytes));
        }
    }

    @Test
    void anEntryForTheTimestampZeroStays() throws IOException {
        byte[] index = ByteBuffer.allocate(48).putLong(12, 5).array();

        assertThat(copyOf("0.timeindex", index)).isEqualTo(Arrays.copyOf(index, 24));
        assertThat(copyOf("0.timeindex", new byte[12])).hasSize(12);
    }

    @Test
    void aTornIndexStaysTorn() throws IOException {
        assertThat(copyOf("0.index", new byte[21])).hasSize(21);
    }

    @Test
    void aSegmentLosesOnlyTheZerosAfterItsLastBatch() throws IOException {
        byte[] batches = ByteBuffer.allocate(200)
                .putInt(8, 88)
                .putLong(100, 1)
                .putInt(108, 88)
                .array();

        assertThat(copyOf("0.log", Arrays.copyOf(batches, 5_000))).isEqualTo(batches);
        assertThat(copyOf("0.log", batches)).isEqualTo(batches);
        assertThat(copyOf("0.log", Arrays.copyOf(batches, 150))).hasSize(150);
    }

    @Test
    void aDeletedSegmentKeepsOnlyItsName() throws IOException {
        assertThat(copyOf("0.log.deleted", new byte[] {1})).isEmpty();
    }

    private byte[] copyOf(String name, byte[] content) throws IOException {
        Path copy = folder.resolve("copy");
        Files.deleteIfExists(copy);
        UsedBytes.copy(Files.write(folder.resolve(name), content), copy);
        return Files.readAllBytes(copy);
    }
}
