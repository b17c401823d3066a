package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import io.tidemark.chaos.internal.engine.forks.FolderLock;
import io.tidemark.chaos.internal.engine.forks.StartOfRun;
import io.tidemark.internal.support.forks.EvidenceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Names the test of a report, and finds the file for its page, beside the reports of the tests. */
public final class ReportFiles {
    private static final int MOST_OF_A_TEST = 1_000;
    private static final int LONGEST_FOLDER = 160;

    private ReportFiles() {}

    /** Returns the class and the method of the test that the current thread runs. */
    public static String currentTest() {
        List<StackTraceElement> stack = List.of(Thread.currentThread().getStackTrace());
        // A test framework calls the test by reflection. Without one, the program is the outermost frame.
        StackTraceElement test = stack.stream()
                .takeWhile(frame -> !frame.getClassName().startsWith("jdk.internal.reflect."))
                .filter(frame ->
                        frame.getModuleName() == null || !frame.getModuleName().equals("java.base"))
                .reduce((inner, outer) -> outer)
                .orElse(stack.getLast());
        return test.getClassName().replace('$', '.') + "." + test.getMethodName();
    }

    /** Returns the name of a test without its package. */
    public static String withoutPackage(String test) {
        return test.replaceFirst("^([a-z_][^.]*\\.)+(?=.*\\.)", "");
    }

    /** Returns the file for the page of a verdict; nothing if no pages are written. */
    static Optional<Path> claimPage(String test) throws IOException {
        Path all = EvidenceFolder.ofSystem().orElse(null);
        if (all == null) {
            return Optional.empty();
        }
        Optional<BuildRun> run = BuildRun.current();
        return Optional.of(FolderLock.hold(
                all, () -> claim(Files.createDirectories(all.resolve(nameOfFolder(test))), StartOfRun.in(all, run))));
    }

    private static String nameOfFolder(String test) {
        String plain = test.replaceAll("[^A-Za-z0-9._=-]+", "_");
        return plain.substring(0, Math.min(plain.length(), LONGEST_FOLDER));
    }

    /** Takes the first name that no verdict of this run has. A test may give several, and classes in several forks may inherit it. */
    private static Path claim(Path folder, StartOfRun run) throws IOException {
        for (int number = 1; ; number++) {
            Path file = folder.resolve(number == 1 ? "verdict.html" : "verdict-" + number + ".html");
            if (number == MOST_OF_A_TEST || !run.hasWritten(file)) {
                return Files.write(file, new byte[] {'\n'});
            }
        }
    }
}
