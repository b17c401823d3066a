package io.tidemark.chaos.internal.frameworks;

import io.tidemark.chaos.internal.replay.SuiteReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.util.Optional;
import java.util.ServiceLoader;

/** Records what the tests of a run send, and replays it under faults. Thread-safe. */
public final class TestReplays implements AutoCloseable {
    private final SuiteReplays run = new SuiteReplays();

    /** A service that finds the application which a framework runs for a test. */
    public interface Framework {
        /** Returns nothing for a test of another framework. Called in the thread of the test, before its method. */
        Optional<TestApplication> applicationOf(Object test);
    }

    /** Begins to record. It fails for nothing but an error of the JVM: the reason why a test is not replayed comes later. */
    public TestRecording record(ReplayRequest test) {
        return run.record(
                test,
                () -> ServiceLoader.load(Framework.class).stream()
                        .flatMap(framework -> framework.get().applicationOf(test.instance()).stream())
                        .findFirst()
                        .map(ReplayedTestApplication::new));
    }

    /** Adds a sentence about tests that cannot be recorded to the files of the report. */
    public void remark(String sentence) {
        run.report().remark(sentence);
    }

    /** Publishes the report of the run. */
    @Override
    public void close() {
        run.report().end();
    }
}
