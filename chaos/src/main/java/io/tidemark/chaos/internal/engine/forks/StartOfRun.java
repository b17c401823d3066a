package io.tidemark.chaos.internal.engine.forks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.Optional;

/** The instant that separates the files of this run in a folder from those of earlier runs. */
public record StartOfRun(FileTime time) {
    /**
     * Returns when the first JVM of the run came to the folder, by the clock of the file system. For an unknown run, it returns the
     * start of this JVM. Call it under the {@link FolderLock}, before a file is written.
     */
    public static StartOfRun in(Path folder, Optional<BuildRun> run) throws IOException {
        if (run.isEmpty()) {
            return new StartOfRun(
                    FileTime.fromMillis(ManagementFactory.getRuntimeMXBean().getStartTime()));
        }
        Path mark =
                folder.resolve(".run-" + Integer.toHexString(run.get().task().hashCode()));
        if (!Files.exists(mark)
                || Collections.disjoint(Files.readAllLines(mark), run.get().ids())) {
            Files.write(mark, run.get().ids());
        }
        return new StartOfRun(Files.getLastModifiedTime(mark));
    }

    /** Returns true if this run has written the file. */
    public boolean hasWritten(Path file) throws IOException {
        return Files.exists(file) && Files.getLastModifiedTime(file).compareTo(time) >= 0;
    }
}
