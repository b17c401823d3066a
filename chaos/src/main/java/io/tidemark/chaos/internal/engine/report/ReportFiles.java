package io.tidemark.chaos.internal.engine.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.forks.BuildRun;
import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.internal.support.forks.FolderLock;
import io.tidemark.internal.support.forks.StartOfRun;
import io.tidemark.internal.support.names.ProcessConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Publishes a report: a page and a Markdown summary beside the reports of the tests, and a few lines on the console. */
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
                .orElse(stack.get(stack.size() - 1));
        return test.getClassName().replace('$', '.') + "." + test.getMethodName();
    }

    /**
     * Returns the report with the address of its page. A file that cannot be written fails no test.
     *
     * @param test the full name of the test's class, and its method
     */
    public static Report publish(String test, Report report, Secrets secrets) {
        return publish(test, report, secrets, Optional.empty(), Map.of(), Optional.empty(), ProcessConsole::println);
    }

    /**
     * @param claimed the file of the page, if the run has taken one at its start
     * @param logs the address of each log from the page, by the name of its trial
     */
    static Report publish(
            String test,
            Report report,
            Secrets secrets,
            Optional<Path> claimed,
            Map<String, String> logs,
            Optional<ReportHead> head,
            Consumer<String> console) {
        String title = test.replaceFirst("^([a-z_][^.]*\\.)+(?=.*\\.)", "");
        Report shown = Redaction.of(report, secrets);
        String page = "";
        String problem = "";
        try {
            Optional<Path> target = claimed.isPresent() ? claimed : claimPage(test);
            if (target.isPresent()) {
                Path file = target.get();
                Files.write(file, ReportPage.of(title, shown, logs, head).getBytes(UTF_8));
                Files.write(
                        file.resolveSibling(String.valueOf(file.getFileName()).replace(".html", ".md")),
                        head.map(ReportHead::markdown)
                                .orElseGet(() -> ReportSummary.markdown(title, shown))
                                .getBytes(UTF_8));
                page = file.toUri().toString();
            }
        } catch (IOException | InvalidPathException e) {
            problem = "\n  No page was written, see " + EvidenceFolder.SETTING + ": " + e;
        }
        // Not a log line: tests often have no logger, or one that shows only warnings.
        console.accept(ReportSummary.console(title, shown.withPage(page)) + problem);
        return report.withPage(page);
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
