package io.tidemark.chaos.internal.frameworks;

import io.tidemark.chaos.internal.replay.SuiteReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.internal.modules.TestReplayer;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Replays the tests of a run. The extension for JUnit finds it with {@link ServiceLoader}.
 */
public final class TestReplays implements TestReplayer {
    private final SuiteReplays run = new SuiteReplays();

    /** A service that finds the application which a framework runs for a test. */
    public interface Framework {
        /** Returns nothing for a test of another framework. Called in the thread of the test, before its method. */
        Optional<TestApplication> applicationOf(Object test);
    }

    @Override
    public TestRecording record(Test test) {
        return run.record(test, () -> ServiceLoader.load(Framework.class).stream()
                .flatMap(framework -> framework.get().applicationOf(test.instance()).stream())
                .findFirst()
                .map(ReplayedTestApplication::new));
    }

    @Override
    public void remark(String sentence) {
        run.report().remark(sentence);
    }

    @Override
    public void close() {
        run.report().end();
    }
}
