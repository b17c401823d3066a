package io.tidemark.internal.observe.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.netty.buffer.Unpooled;
import io.tidemark.ClusterRecording;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage is named before a cluster starts, also in a recording without the entry {@code checksums}. */
class DamagedRecordingTest {
    private static final String LOG = Entries.ORDERS + RecordingFile.LOG;
    private static final String WATERMARKS = Entries.ORDERS + RecordingFile.WATERMARKS;

    @TempDir
    private Path folder;

    @Test
    void logThatIsCutInsideABatch() throws IOException {
        for (String name : new String[] {RecordingFile.METADATA, LOG}) {
            assertRefused(
                    with(name, log -> Arrays.copyOf(log, log.length - 9)),
                    "[" + name + "] is damaged: it ends inside the batch at byte");
        }
    }

    @Test
    void metadataLogThatIsCutBetweenBatches() throws IOException {
        assertRefused(
                with(RecordingFile.METADATA, log -> Arrays.copyOf(log, sizeOfFirstBatch(log))),
                "[metadata.log] is damaged: it ends before the partition of");
        assertRefused(with(RecordingFile.METADATA, log -> new byte[0]), "[metadata.log] is damaged: it is empty");
    }

    @Test
    void flippedBitInABatch() throws IOException {
        for (String name : new String[] {RecordingFile.METADATA, LOG}) {
            assertRefused(
                    with(name, log -> flipped(log, RecordBatch.HEADER_BYTES + 1)),
                    "[" + name + "] is damaged: the batch at byte 0 has a wrong checksum");
            assertRefused(with(name, log -> flipped(log, 6)), "[" + name + "] is damaged", "after one that ends at");
        }
    }

    @Test
    void flippedBitInTheZipFile() throws IOException {
        Path file = with(WATERMARKS, UnaryOperator.identity());
        byte[] zip = Files.readAllBytes(file);
        int name = new String(zip, StandardCharsets.ISO_8859_1).indexOf(WATERMARKS);
        Files.write(file, flipped(zip, name + WATERMARKS.length() + 20));

        assertRefused(file, "[" + WATERMARKS + "] is damaged: its content does not have the size and the checksum");
    }

    @Test
    void cutHighWatermarks() throws IOException {
        assertRefused(with(WATERMARKS, values -> Arrays.copyOf(values, 20)), "it ends inside a value, at byte 20");
    }

    @Test
    void missingLog() throws IOException {
        assertRefused(with(LOG, log -> null), "it does not contain [" + LOG + "]");
    }

    @Test
    void cutProperties() throws IOException {
        assertRefused(
                with(RecordingFile.PROPERTIES, text -> "format=1".getBytes(StandardCharsets.UTF_8)),
                "[recording.properties] is damaged: start.ms is []");
    }

    @Test
    void hugeEntries() throws IOException {
        assertRefused(with(RecordingFile.PROPERTIES, text -> new byte[5 << 20]), "the limit is 4194304");
        assertRefused(with(WATERMARKS, values -> new byte[2 << 20]), "the limit is 1048576");
    }

    private Path with(String name, UnaryOperator<byte[]> damage) throws IOException {
        Map<String, byte[]> entries = Entries.ofReleased();
        assertThat(entries).containsKey(name);
        entries.compute(name, (key, content) -> damage.apply(content));
        return Entries.pack(entries, folder.resolve("cluster.zip"));
    }

    static int sizeOfFirstBatch(byte[] log) {
        return new RecordBatch(Unpooled.wrappedBuffer(log), 0).sizeInBytes();
    }

    private static byte[] flipped(byte[] bytes, int position) {
        bytes[position] ^= 1;
        return bytes;
    }

    static void assertRefused(Path file, String... damage) {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> {
                    ClusterRecording recording = ClusterRecording.read(file);
                    recording.open(recording.length(), builder -> {
                        throw new AssertionError("A cluster would start");
                    });
                })
                .withMessageContaining("recording [" + file + "]")
                .withMessageContainingAll(damage);
    }
}
