package io.tidemark.internal.explain.failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps the files of a test's earlier failures. It goes by the files, because Gradle retries a test in a new JVM. */
final class EarlierEvidence {
    private static final int MOST = 5;

    private EarlierEvidence() {}

    /** Renames the files that the next failure would replace. Returns a line that says so; empty if there are none. */
    static String keep(Path folder, String name) {
        if (!Files.isRegularFile(file(folder, name, 0, ".html"))) {
            return "";
        }
        try {
            for (String type : List.of(".html", ".txt", ".zip")) {
                Files.deleteIfExists(file(folder, name, MOST, type));
                for (int age = MOST - 1; age >= 0; age--) {
                    if (Files.exists(file(folder, name, age, type))) {
                        Files.move(file(folder, name, age, type), file(folder, name, age + 1, type));
                    }
                }
            }
            return "\nThe page of the failure before this one is now "
                    + file(folder, name, 1, ".html").toUri();
        } catch (IOException e) {
            return "\nThe files of the failure before this one could not be kept: " + e;
        }
    }

    private static Path file(Path folder, String name, int age, String type) {
        return folder.resolve(name + (age == 0 ? "" : ".earlier-" + age) + type);
    }
}
