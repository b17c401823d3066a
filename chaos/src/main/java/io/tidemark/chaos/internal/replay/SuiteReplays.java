package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.report.RunReport;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The replays of all tests of a run in this JVM, and their report. Thread-safe. */
public final class SuiteReplays {
    private final RunReport report = new RunReport();

    /** The first test that has caused each set of steps. */
    private final Map<Object, String> firstTests = new ConcurrentHashMap<>();

    private final List<RecordedTest> running = new ArrayList<>();
    private @Nullable SuiteLimits limits;

    /**
     * Begins to record a test. While another test on its cluster is replayed, its application is paused, so this waits.
     *
     * @param ofFramework returns the application that a framework runs for the test, if there is one
     */
    public synchronized TestRecording record(ReplayRequest test, Supplier<Optional<ReplayedApplication>> ofFramework) {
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
        return recording;
    }

    synchronized void beginReplay(RecordedTest recording) {
        recording.isReplaying = true;
    }

    synchronized void end(RecordedTest recording) {
        running.remove(recording);
        notifyAll();
    }

    /** Reads the settings at the first call, so that a wrong one fails a test with its own message. */
    synchronized SuiteLimits limits() {
        if (limits == null) {
            limits = new SuiteLimits(System.getProperties());
        }
        return limits;
    }

    Map<Object, String> firstTests() {
        return firstTests;
    }

    public RunReport report() {
        return report;
    }
}
