package io.tidemark.internal.observe.recording;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;

/**
 * The size and the CRC-32 of the entries of a recording, one line for each. Those of the zip format do not show damage that
 * was done while the recording was unpacked.
 */
final class Checksums {
    private final Map<String, String> byName = new TreeMap<>();

    static Checksums of(byte[] content) {
        Checksums read = new Checksums();
        new String(content, StandardCharsets.UTF_8).lines().forEach(line -> {
            int space = line.indexOf(' ');
            if (space > 0) {
                read.byName.put(line.substring(0, space), line.substring(space + 1));
            }
        });
        return read;
    }

    /** Adds an entry that is written and closed. */
    void add(ZipEntry entry) {
        byName.put(entry.getName(), describe(entry));
    }

    void check(ZipEntry entry) throws IOException {
        String saved = byName.getOrDefault(entry.getName(), "no checksum");
        if (!saved.equals(describe(entry))) {
            throw RecordingFile.damaged(entry.getName(), "it has " + describe(entry) + ", but was saved with " + saved);
        }
    }

    byte[] toBytes() {
        return byName.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String describe(ZipEntry entry) {
        return entry.getSize() + " bytes, CRC " + Long.toHexString(entry.getCrc());
    }
}
