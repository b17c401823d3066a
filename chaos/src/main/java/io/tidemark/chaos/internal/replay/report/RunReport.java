package io.tidemark.chaos.internal.replay.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import io.tidemark.chaos.internal.engine.forks.FolderLock;
import io.tidemark.chaos.internal.engine.forks.StartOfRun;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.internal.support.names.ProcessConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Prints each result when it is known, and adds it to the files that all JVMs of the run share. Thread-safe. */
public final class RunReport {
    private static final String JSON = "replay.json";
    private static final String PAGE = "replay.html";
    private static final String NEXT = ".replay-next";

    private final Supplier<Optional<Path>> folders;
    private final Consumer<String> console;

    /** The results of all JVMs, as the file had them last. */
    private RunSummary saved = RunSummary.EMPTY;

    private RunSummary unsaved = RunSummary.EMPTY;
    private boolean hasResults;

    public RunReport() {
        this(EvidenceFolder::ofSystem, text -> ProcessConsole.println(text.replace("\n", System.lineSeparator())));
    }

    RunReport(Supplier<Optional<Path>> folders, Consumer<String> console) {
        this.folders = folders;
        this.console = console;
    }

    /**
     * @param secrets those of the test's cluster
     * @param isInFailure true if the test fails with its result, which the build then prints
     */
    public synchronized void add(TestResult result, Secrets secrets, boolean isInFailure) {
        TestSummary test = TestSummary.of(result, Redaction.of(secrets));
        hasResults = true;
        unsaved = unsaved.plus(RunSummary.of(test));
        save();
        if (!isInFailure) {
            console.accept(test.text());
        }
    }

    /** Adds a sentence about the run to the files. */
    public synchronized void remark(String sentence) {
        unsaved = unsaved.plus(
                new RunSummary(List.of(), List.of(Redaction.of(Secrets.KNOWN).line(sentence))));
        save();
    }

    /** Prints the closing table. No JVM knows whether it is the last, so each prints all that the run has shown so far. */
    public synchronized void end() {
        if (hasResults) {
            hasResults = false;
            String where = save();
            console.accept("\n" + SummaryText.closing(saved.plus(unsaved)) + where);
        }
    }

    /** Returns a line that says where the report is. A file that cannot be written fails no test. */
    private String save() {
        try {
            Path folder = folders.get().orElse(null);
            if (folder == null) {
                return "";
            }
            Optional<BuildRun> run = BuildRun.current();
            return "\nThe report of the run:\n  "
                    + FolderLock.hold(folder, () -> write(folder, StartOfRun.in(folder, run)))
                            .toUri();
        } catch (IOException | InvalidPathException e) {
            return "\nNo report was written, see " + EvidenceFolder.SETTING + ": " + e;
        }
    }

    private Path write(Path folder, StartOfRun run) throws IOException {
        Path json = folder.resolve(JSON);
        RunSummary all = resultsIn(json, run).orElse(saved).plus(unsaved);
        replace(json, SummaryJson.write(all));
        saved = all;
        unsaved = RunSummary.EMPTY;
        replace(
                folder.resolve("replay.txt"),
                all.tests().stream().map(test -> test.text() + "\n").collect(Collectors.joining()) + "\n"
                        + SummaryText.closing(all) + "\n");
        replace(folder.resolve("replay.md"), SummaryText.markdown(all));
        replace(folder.resolve(PAGE), SummaryText.html(all, folder));
        return folder.resolve(PAGE);
    }

    /** Returns nothing for a damaged file, or one of another run. A clock that was ahead may have dated that in the future. */
    private static Optional<RunSummary> resultsIn(Path json, StartOfRun run) throws IOException {
        if (!run.hasWritten(json)) {
            return Optional.empty();
        }
        FileTime now = Files.getLastModifiedTime(Files.writeString(json.resolveSibling(NEXT), "\n"));
        return Files.getLastModifiedTime(json).compareTo(now) > 0
                ? Optional.empty()
                : SummaryJson.read(new String(Files.readAllBytes(json), UTF_8));
    }

    /** A job that is killed meanwhile keeps the earlier text. */
    private static void replace(Path file, String text) throws IOException {
        Path next = Files.write(file.resolveSibling(NEXT), text.getBytes(UTF_8));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
