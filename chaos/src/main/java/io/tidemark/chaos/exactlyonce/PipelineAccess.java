package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.killtests.KillSequence;
import io.tidemark.chaos.internal.killtests.TestRun;
import java.util.Iterator;

/**
 * Gives the support for frameworks those parts of pipelines that users do not see.
 *
 * <pre>{@code
 * Routes routes = PipelineAccess.routesOf(instance);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class PipelineAccess {
    private PipelineAccess() {}

    public static Routes routesOf(Pipeline.Instance instance) {
        return instance.routes;
    }

    /** Returns pipelines as a replay starts them. */
    public static Program.Factory programsOf(Pipeline.Factory pipelines, RunScope scope, DatabaseLogins logins) {
        return PipelineProgram.factory(scope, PipelineProgram.Work.UNKNOWN, logins, pipelines);
    }

    /** Returns the runs of a test with a {@link TestedApplication} among its arguments. They are to be played one after the other. */
    public static Iterator<TestRun> killRuns(KillSequence.Settings settings, String testName) {
        return new KillSequence(settings, testName, TestedApplication::in).publishingAtEnd();
    }
}
