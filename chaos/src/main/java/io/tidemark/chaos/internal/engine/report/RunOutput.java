package io.tidemark.chaos.internal.engine.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.internal.content.logged.DivertedConsole;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.names.ProcessConsole;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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

    public String hide(String text) {
        return secrets.get().hide(text);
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
        diverted.ifPresent(own -> write(own.test(), soFar, known -> Optional.empty(), summary -> {}));
    }

    /** See {@link ReportFiles#publish(String, Report, Secrets)}. */
    public Report publish(String test, Report report) {
        isPublished = true;
        return write(test, report, known -> Optional.empty(), this::print);
    }

    /** Writes the files with another head than that of a verdict, and prints nothing. */
    public Report publish(String test, Report report, Function<Secrets, ReportHead> head) {
        isPublished = true;
        return write(test, report, head.andThen(Optional::of), summary -> {});
    }

    private Report write(
            String test, Report report, Function<Secrets, Optional<ReportHead>> head, Consumer<String> console) {
        // The rest of the log may have a secret that the report quotes.
        diverted.ifPresent(own -> own.logs().save());
        Secrets known = secrets.get();
        if (diverted.isPresent()) {
            try {
                failedLastTime()
                        .after(Redaction.of(report, known))
                        .write(diverted.get().failedTrials());
            } catch (IOException e) {
                print("ExactlyOnce cannot note the failed trials for its next run: " + e);
            }
        }
        return ReportFiles.publish(
                test,
                report,
                known,
                diverted.map(Diverted::page),
                diverted.map(own -> own.logs().links()).orElse(Map.of()),
                head.apply(known),
                console);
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
