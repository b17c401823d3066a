package io.tidemark.internal.support.forks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the output folder of the build that runs the tests. */
public final class BuildFolder {
    private BuildFolder() {}

    /** Returns {@code target} (Maven) or {@code build} (Gradle) in the working directory; empty if neither exists. */
    public static Optional<Path> find() {
        return Stream.of("target", "build")
                .map(Path::of)
                .filter(Files::isDirectory)
                .findFirst();
    }
}
