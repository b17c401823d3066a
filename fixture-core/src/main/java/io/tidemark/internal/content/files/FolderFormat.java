package io.tidemark.internal.content.files;

import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.text.UserText;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file {@code tidemark.properties} of a saved cluster, with the {@code format} of the folder and whether it is
 * {@code complete}. A folder without the file has format 1, and the same layout otherwise.
 *
 * <p>Crash policy: it is written before the data, and again after it.
 */
final class FolderFormat {
    private static final String FILE = "tidemark.properties";
    private static final String FORMAT = "2";

    private FolderFormat() {}

    static void write(Path root, boolean isComplete) throws IOException {
        Files.writeString(root.resolve(FILE), "format=" + FORMAT + "\ncomplete=" + isComplete + "\n");
    }

    /** @throws IllegalArgumentException if this version cannot start a cluster with all data of the folder */
    static void check(Path root) {
        Path file = root.resolve(FILE);
        if (!Files.exists(file)) {
            return;
        }
        Map<String, String> properties;
        try (InputStream in = Files.newInputStream(file)) {
            properties = UserText.properties(in);
        } catch (IOException e) {
            throw new ClusterException("Could not read [" + file + "]: " + e.getMessage(), e);
        }
        String format = UserText.strip(properties.getOrDefault("format", ""));
        if (format.isEmpty()) {
            throw new IllegalArgumentException(
                    "File [" + file + "] names no format, so it is damaged or was cut; save the cluster again");
        }
        if (!format.equals(FORMAT)) {
            throw new IllegalArgumentException("Folder [" + root + "] has the format [" + format + "] in its " + FILE
                    + ", and this version of Tidemark reads formats up to " + FORMAT
                    + "; use the version that saved it");
        }
        if (!BooleanSetting.isTrue(properties.get("complete"))) {
            throw new IllegalArgumentException(
                    "Folder [" + root + "] is incomplete, because saveTo() did not finish; save the cluster again");
        }
    }
}
