package io.tidemark.internal.observe.recording;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Unpacks and packs a recording, so that a test can damage its entries. */
final class Entries {
    static final String RELEASED = "/released/recording-f5ae3ab3.zip";

    /** The first partition of the topic {@code orders} in the released recording. */
    static final String ORDERS = "VbPmbeRJSHKmpFsFA0gN-Q-0";

    private Entries() {}

    static Map<String, byte[]> ofReleased() throws IOException {
        return of(Entries.class.getResourceAsStream(RELEASED));
    }

    static Map<String, byte[]> of(InputStream file) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipInputStream in = new ZipInputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return entries;
    }

    static Path pack(Map<String, byte[]> entries, Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return file;
    }
}
