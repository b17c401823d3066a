package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.replay.ReplayedApplication;
import io.tidemark.chaos.internal.replay.SuiteReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.internal.modules.TestReplayer;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Replays the tests of a run. The extension for JUnit finds it with {@link ServiceLoader}.
 *
 * <pre>{@code
 * try (TestRecording recording = new TestReplays().record(test)) {
 *     body.run();
 *     TestResult result = recording.result();
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class TestReplays implements TestReplayer {
    private final SuiteReplays run = new SuiteReplays();

    /** A service that finds the application which a framework runs for a test. */
    public interface Framework {
        /** Returns nothing for a test of another framework. Called in the thread of the test, before its method. */
        Optional<ReplayedApplication> applicationOf(Object test);
    }

    /** Returns pipelines as a replay starts them. */
    public static Program.Factory programsOf(Pipeline.Factory pipelines, RunScope scope, DatabaseLogins logins) {
        return PipelineProgram.factory(scope, PipelineProgram.Work.UNKNOWN, logins, pipelines);
    }

    @Override
    public TestRecording record(Test test) {
        return run.record(test, () -> ServiceLoader.load(Framework.class).stream()
                .flatMap(framework -> framework.get().applicationOf(test.instance()).stream())
                .findFirst());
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
