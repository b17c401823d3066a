package io.tidemark.chaos.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.engine.report.ReportFiles;
import io.tidemark.chaos.judge.replay.ReplayedApplication;
import io.tidemark.chaos.judge.replay.TestRecording;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.forks.BuildRun;
import io.tidemark.forks.FolderLock;
import io.tidemark.forks.StartOfRun;
import io.tidemark.names.ProcessConsole;
import io.tidemark.spi.TestReplayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The replays of all tests of a run in this JVM, and their report. Thread-safe. */
public final class SuiteReplays {
    private static final String FILE = "replay.txt";

    private final List<TestResult> results = new ArrayList<>();

    /** The first test that has caused each set of steps. */
    private final Map<Object, String> firstTests = new ConcurrentHashMap<>();

    private final List<RecordedTest> running = new ArrayList<>();

    /**
     * Begins to record a test. While another test on its cluster is replayed, its application is paused, so this waits.
     *
     * @param ofFramework returns the application that a framework runs for the test, if there is one
     */
    public synchronized TestRecording record(
            TestReplayer.Test test, Supplier<Optional<ReplayedApplication>> ofFramework) {
        try {
            while (running.stream().anyMatch(other -> other.isReplaying && other.shares(test))) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        RecordedTest recording = new RecordedTest(test, ofFramework, this);
        running.stream().filter(other -> other.shares(test)).forEach(other -> {
            other.onCompany();
            recording.onCompany();
        });
        running.add(recording);
        return new TestRecording(recording, recording::result);
    }

    synchronized void beginReplay(RecordedTest recording) {
        recording.isReplaying = true;
    }

    synchronized void end(RecordedTest recording) {
        running.remove(recording);
        notifyAll();
    }

    Map<Object, String> firstTests() {
        return firstTests;
    }

    synchronized void add(TestResult result) {
        results.add(result);
    }

    /** Prints the report, and adds it to the file that all JVMs of the run share. */
    public synchronized void publish() {
        if (results.isEmpty()) {
            return;
        }
        String text = results.stream()
                .sorted(Comparator.comparing(result -> result.bursts().isEmpty()))
                .map(ResultText::of)
                .collect(Collectors.joining("\n", "", "\n"));
        String where;
        try {
            Path folder = ReportFiles.folder().orElse(null);
            where = folder == null
                    ? ""
                    : "The report of the run: " + FolderLock.hold(folder, () -> write(folder, text));
        } catch (IOException | InvalidPathException e) {
            where = "No report was written, see tidemark.evidence.directory: " + e;
        }
        long replayed =
                results.stream().filter(result -> !result.bursts().isEmpty()).count();
        ProcessConsole.println(
                ("\nTidemark has replayed " + replayed + " of " + results.size() + " tests\n" + text + where)
                        .replace("\n", System.lineSeparator()));
        results.clear();
    }

    private static String write(Path folder, String text) throws IOException {
        Path file = folder.resolve(FILE);
        boolean isBegun = StartOfRun.in(folder, BuildRun.current()).hasWritten(file);
        return Files.write(
                        file,
                        text.getBytes(UTF_8),
                        StandardOpenOption.CREATE,
                        isBegun ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING)
                .toUri()
                .toString();
    }
}
