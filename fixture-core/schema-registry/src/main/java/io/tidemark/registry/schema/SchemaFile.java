package io.tidemark.registry.schema;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the text of a schema file. */
final class SchemaFile {
    private SchemaFile() {}

    /** @throws IllegalArgumentException if the file is missing or no valid text */
    static String read(String file) {
        try {
            return UserText.decode(bytes(file));
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read schema file [" + file + "]: " + e.getMessage(), e);
        }
    }

    private static byte[] bytes(String file) {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), SchemaFile.class.getClassLoader());
        try (InputStream resource = loader.getResourceAsStream(file.startsWith("/") ? file.substring(1) : file);
                InputStream in = resource == null ? Files.newInputStream(Path.of(file)) : resource) {
            return in.readNBytes(UserText.MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot read schema file [" + file + "] from the class path or from ["
                            + Path.of(file).toAbsolutePath() + "]: " + e,
                    e);
        }
    }
}
