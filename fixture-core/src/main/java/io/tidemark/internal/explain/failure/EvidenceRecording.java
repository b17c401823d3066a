package io.tidemark.internal.explain.failure;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.ClusterSecrets;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.broker.text.UserText;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.support.forks.BuildFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Saves the recording of a failed test. Its records must stay as they are, so one with a secret goes outside the folder that CI uploads.
 *
 * @param directory the folder for the evidence of all tests
 * @param name the path of the file in that folder
 */
record EvidenceRecording(Path directory, Path name) {
    static final String MAX_BYTES = "tidemark.evidence.recording.bytes";

    private static final long DEFAULT_MAX_BYTES = 16 * 1024 * 1024;
    private static final String PRIVATE_FOLDER = "tidemark-private";
    private static final String WHERE_THE_PROGRAM_IS =
            "\n  Get tidemark.jar from your Maven repository, as io.tidemark:tidemark-standalone with the classifier all,"
                    + " or from fixture-core/standalone/target of a built checkout of Tidemark.";

    /**
     * Saves the history of the cluster, and returns lines that say how to open it, or why there is none.
     *
     * @param limit the value of {@link #MAX_BYTES}
     */
    String save(Cluster cluster, Optional<String> limit) {
        try {
            Files.deleteIfExists(directory.resolve(name));
            if (privateFile().isPresent()) {
                Files.deleteIfExists(privateFile().get());
            }
            long maxBytes = limit.map(UserText::strip).map(Long::parseLong).orElse(DEFAULT_MAX_BYTES);
            return maxBytes == 0 || cluster.isClosed() ? "" : saveUpTo(maxBytes, cluster);
        } catch (UnsupportedByBackendException e) {
            return "";
        } catch (NumberFormatException e) {
            return "\nNo recording was saved: " + MAX_BYTES + " must be a number of bytes. " + e.getMessage();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return "\nNo recording was saved: " + e.getMessage();
        }
    }

    /** The file is searched in a temporary folder, so that a JVM that is killed meanwhile leaves no secret in the evidence. */
    private String saveUpTo(long maxBytes, Cluster cluster) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create(Path.of(System.getProperty("java.io.tmpdir")))) {
            Path draft = scratch.path().resolve("cluster.zip");
            Optional<ClusterRecording> saved = ClusterRecording.saveUpTo(maxBytes, cluster, draft);
            if (saved.isEmpty()) {
                return "\nNo recording was saved: the logs exceed " + MAX_BYTES + "=" + maxBytes;
            }
            boolean isPrivate = ClusterSecrets.mayBeInRecording(cluster, draft);
            Path file = isPrivate ? privateFile().orElse(null) : directory.resolve(name);
            if (file == null) {
                return "\nNo recording was saved: its records may have a secret, and there is no folder target or build outside ["
                        + directory + "]";
            }
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.copy(draft, file);
            return "\nOpen the cluster at any instant: java -jar tidemark.jar --open " + file + " --at +"
                    + saved.get().length().toMillis() + "ms"
                    + (isPrivate
                            ? "\n  The recording is outside the evidence, because its records may have a secret. Do not upload it."
                            : "")
                    + WHERE_THE_PROGRAM_IS;
        }
    }

    private Optional<Path> privateFile() {
        return BuildFolder.find()
                .map(build -> build.resolve(PRIVATE_FOLDER).resolve(name))
                .filter(file -> !file.toAbsolutePath()
                        .startsWith(directory.toAbsolutePath().normalize()));
    }
}
