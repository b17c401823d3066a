package io.tidemark.chaos.internal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * A file with rows that a store has lost. The rows may have secrets, so it is a temporary file that only its owner can read, and not one
 * of the evidence that CI uploads.
 *
 * @param path empty if it could not be written
 * @param sentence names the file for the user
 */
record RescueFile(Optional<Path> path, String sentence) {
    /**
     * Writes no file if there are no statements.
     *
     * @param subject says which rows these are
     * @param statements those that write the rows again
     */
    static Optional<RescueFile> write(String subject, String extension, List<String> statements) {
        if (statements.isEmpty()) {
            return Optional.empty();
        }
        try {
            Path file = Files.write(Files.createTempFile("tidemark-rows-", extension), statements);
            return Optional.of(new RescueFile(
                    Optional.of(file), subject + " are in " + file.toUri() + " as statements that write them again"));
        } catch (IOException e) {
            return Optional.of(new RescueFile(
                    Optional.empty(), subject + " are lost, because no file can be written in java.io.tmpdir: " + e));
        }
    }

    void delete() {
        try {
            if (path.isPresent()) {
                Files.deleteIfExists(path.get());
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(RescueFile.class).debug("{} cannot be deleted", path, e);
        }
    }
}
