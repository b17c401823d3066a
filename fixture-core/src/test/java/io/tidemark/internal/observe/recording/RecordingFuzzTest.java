package io.tidemark.internal.observe.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.disk.FileTree;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.rules.FuzzInputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A recording with one changed entry is refused with an {@link IOException}, or becomes the folders of a cluster. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class RecordingFuzzTest {
    private static final List<String> CHANGED = List.of(
            RecordingFile.PROPERTIES,
            RecordingFile.METADATA,
            Entries.ORDERS + RecordingFile.LOG,
            Entries.ORDERS + RecordingFile.WATERMARKS);
    private static final int CRC_POSITION = 17;

    /** The first byte chooses the entry, and the rest is its content. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length == 0) {
            return;
        }
        String name = CHANGED.get(Math.floorMod(input[0], CHANGED.size()));
        byte[] content = Arrays.copyOfRange(input, 1, input.length);
        Map<String, byte[]> entries = Entries.ofReleased();
        entries.put(name, name.endsWith(RecordingFile.LOG) ? withRightChecksums(content) : content);
        Path folder = Files.createTempDirectory("tidemark-fuzz");
        try (RecordingFile file = new RecordingFile(Entries.pack(entries, folder.resolve("cluster.zip")))) {
            RecordingFile.Header header = file.header();
            new RecordedInstant(file, header.endMs(), new ClusterFolder(folder)).write(header.clusterId());
        } catch (IOException e) {
            assertThat(e.getMessage()).isNotBlank();
        } finally {
            FileTree.delete(folder);
        }
    }

    private static byte[] withRightChecksums(byte[] log) {
        ByteBuffer bytes = ByteBuffer.wrap(log);
        for (int at = 0; log.length - at >= RecordBatch.HEADER_BYTES; ) {
            long size = RecordBatch.LOG_OVERHEAD_BYTES + (long) bytes.getInt(at + Long.BYTES);
            if (size < RecordBatch.HEADER_BYTES || size > log.length - at) {
                break;
            }
            CRC32C crc = new CRC32C();
            crc.update(log, at + CRC_POSITION + Integer.BYTES, (int) size - CRC_POSITION - Integer.BYTES);
            bytes.putInt(at + CRC_POSITION, (int) crc.getValue());
            at += (int) size;
        }
        return log;
    }

    private static List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>();
        for (String name : CHANGED) {
            byte[] content = Entries.ofReleased().get(name);
            examples.add(ByteBuffer.allocate(1 + content.length)
                    .put((byte) examples.size())
                    .put(content)
                    .array());
        }
        return examples;
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(RecordingFuzzTest.class, RecordingFuzzTest::fuzzerTestOneInput, examples());
    }
}
