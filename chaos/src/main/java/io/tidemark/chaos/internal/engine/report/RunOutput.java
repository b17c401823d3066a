package io.tidemark.chaos.internal.engine.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.content.logged.DivertedConsole;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.names.ProcessConsole;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The console and the files of one run. A run takes the name of its page at its start, and keeps its logs and its failed
 * trials beside it. If there is no place for them, the application prints to the console.
 */
public final class RunOutput implements AutoCloseable {
    private final Supplier<Secrets> secrets;
    private final Optional<Diverted> diverted;
    private boolean isPublished;

    private record Diverted(String test, Path page, TrialLogs logs, DivertedConsole streams) {
        Path failedTrials() {
            return beside(page, "-failed.txt");
        }
    }

    /** Call it in the thread of the test, before the application starts. */
    public RunOutput(Supplier<Secrets> secrets) {
        this(secrets, divert(secrets, ReportFiles.currentTest(), false));
    }

    /**
     * For a replay. The code of its test has ended, so what a shared thread prints comes from the application.
     *
     * @param test returns the full name of the test's class, and its method
     */
    public RunOutput(Supplier<Secrets> secrets, Supplier<String> test) {
        this(secrets, divert(secrets, test.get(), true));
    }

    private RunOutput(Supplier<Secrets> secrets, Optional<Diverted> diverted) {
        this.secrets = secrets;
        this.diverted = diverted;
    }

    /** Returns an output that keeps no logs and no failed trials, for an application that prints nothing. */
    public static RunOutput withoutLogs(Supplier<Secrets> secrets) {
        return new RunOutput(secrets, Optional.empty());
    }

    private static Optional<Diverted> divert(Supplier<Secrets> secrets, String test, boolean withSharedThreads) {
        try {
            Path page = ReportFiles.claimPage(test).orElse(null);
            if (page == null) {
                return Optional.empty();
            }
            Path folder = beside(page, "-logs");
            Files.deleteIfExists(beside(page, ".md"));
            Files.writeString(
                    page,
                    Html.document(
                            "No verdict",
                            "",
                            Html.element(
                                    "main",
                                    "This run has not come to a verdict. Its logs are in the folder "
                                            + folder.getFileName() + ".")));
            TrialLogs logs = new TrialLogs(folder, secrets);
            return Optional.of(new Diverted(
                    test, page, logs, new DivertedConsole(new PrintStream(logs, false, UTF_8), withSharedThreads)));
        } catch (IOException | InvalidPathException e) {
            // The attempt to write the page reports it.
            return Optional.empty();
        }
    }

    private static Path beside(Path page, String ending) {
        return page.resolveSibling(String.valueOf(page.getFileName()).replace(".html", ending));
    }

    /** Prints to the console, from any thread. It is no log line: tests often have no logger, or one that shows only warnings. */
    public void print(String line) {
        ProcessConsole.println(diverted.map(own -> own.streams().console()).orElse(System.err), line);
        // Who reads that the run is waiting may look for the reason in the log.
        diverted.ifPresent(own -> own.logs().save());
    }

    /** Returns a text on one line, as the console and the files have it. */
    public String hide(String text) {
        return Redaction.of(secrets.get()).line(text);
    }

    /** Lets the further output of the application go to the log of a trial. */
    public void beginLog(String trial) {
        diverted.ifPresent(own -> own.logs().begin(trial));
    }

    /** Returns the first exception whose stack trace was printed in this trial. */
    public Optional<String> printedException() {
        return diverted.flatMap(own -> own.logs().firstException());
    }

    public FailedTrials failedLastTime() {
        return diverted.map(own -> FailedTrials.read(own.failedTrials())).orElse(FailedTrials.NONE);
    }

    /** Writes the page and the failed trials of a run that goes on, so that they stay if its JVM is ended. */
    public void keep(Report soFar) {
        diverted.ifPresent(
                own -> write(own.test(), List.of(soFar), any -> true, shown -> VerdictView.of(soFar, shown)));
    }

    /**
     * Writes the files of a verdict or a kill test, and prints its result. Returns the report with the address of its page.
     *
     * @param test the full name of the test's class, and its method
     */
    public Report publish(String test, Report report) {
        String page = publish(test, List.of(report), any -> true, shown -> VerdictView.of(report, shown));
        Redaction shown = Redaction.of(secrets.get());
        List<String> lines =
                new ArrayList<>(ConsoleLines.wrapped("", shown.line("Tidemark: " + ReportFiles.withoutPackage(test))));
        lines.addAll(VerdictView.of(report, shown).lines());
        print(String.join("\n", lines) + (page.isEmpty() ? "" : "\n  " + page));
        return report.withPage(page);
    }

    /**
     * Writes the page, the Markdown and the failed trials of a test. Returns the address of the page; empty if there is none.
     *
     * @param fails whether the next run begins with the trial of a violation
     */
    public String publish(
            String test, List<Report> runs, Predicate<Violation> fails, Function<Redaction, ReportView> views) {
        isPublished = true;
        return write(test, runs, fails, views);
    }

    /** A file that cannot be written fails no test. */
    private String write(
            String test, List<Report> runs, Predicate<Violation> fails, Function<Redaction, ReportView> views) {
        // The rest of the log may have a secret that the report quotes.
        Map<String, String> logs = diverted.map(own -> own.logs().links()).orElse(Map.of());
        Redaction shown = Redaction.of(secrets.get());
        String title = shown.line(ReportFiles.withoutPackage(test));
        try {
            Path page = diverted.isPresent()
                    ? diverted.get().page()
                    : ReportFiles.claimPage(test).orElse(null);
            if (page == null) {
                return "";
            }
            ReportView view = views.apply(shown);
            Files.write(page, new ReportPage(shown, logs).of(title, view, runs).getBytes(UTF_8));
            Files.write(
                    beside(page, ".md"),
                    ("### " + ReportView.escaped(title) + "\n\n" + view.markdown(entry -> entry)).getBytes(UTF_8));
            if (diverted.isPresent()) {
                failedLastTime().after(runs, fails, shown).write(diverted.get().failedTrials());
            }
            return page.toUri().toString();
        } catch (IOException | InvalidPathException e) {
            print("No page was written, see " + EvidenceFolder.SETTING + ": " + e);
            return "";
        }
    }

    @Override
    public void close() {
        diverted.ifPresent(own -> {
            own.streams().close();
            own.logs().close();
            if (!isPublished && !own.logs().links().isEmpty()) {
                print("ExactlyOnce has ended without a verdict. The logs of the application are in "
                        + beside(own.page(), "-logs").toUri());
            }
        });
    }
}
