package io.tidemark.junit5.internal.extension;

import io.tidemark.chaos.exactlyonce.PipelineAccess;
import io.tidemark.chaos.internal.killtests.KillSequence;
import io.tidemark.chaos.internal.killtests.TestRun;
import io.tidemark.junit5.ClusterMatrix;
import io.tidemark.junit5.KillEverywhere;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Provides one invocation of a {@link KillEverywhere} test for each run of the {@link KillSequence}. Stateless. */
public final class KillInvocations implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return context.getTestMethod()
                .filter(method -> AnnotationSupport.isAnnotated(method, KillEverywhere.class))
                .isPresent();
    }

    /** Returns a lazy stream: the first run decides which others follow, and JUnit requests each one after the last. */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        KillEverywhere annotation =
                AnnotationSupport.findAnnotation(method, KillEverywhere.class).orElseThrow();
        if (AnnotationSupport.isAnnotated(method, ClusterMatrix.class)) {
            throw new ExtensionConfigurationException(
                    place(method) + ": it cannot be combined with @ClusterMatrix; put them on two methods");
        }
        Iterator<TestRun> runs = PipelineAccess.killRuns(
                new KillSequence.Settings(
                        annotation.client(),
                        Set.of(annotation.faults()),
                        Set.of(annotation.sameRecords()),
                        Duration.ofSeconds(annotation.timeLimitSeconds())),
                context.getRequiredTestClass().getName().replace('$', '.') + "." + method.getName());
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(runs, Spliterator.ORDERED), false)
                .map(NamedRun::new);
    }

    /** Returns where the annotation is, for error messages. */
    static String place(Method method) {
        return "@KillEverywhere on method " + method.getName();
    }

    private record NamedRun(TestRun run) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "[" + invocationIndex + "] " + run.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new PlayedRun(run));
        }
    }

    /** Passes the test method to the run. */
    private record PlayedRun(TestRun run) implements ExecutionCondition, InvocationInterceptor {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return run.reasonToSkip().isEmpty()
                    ? ConditionEvaluationResult.enabled("")
                    : ConditionEvaluationResult.disabled(run.reasonToSkip());
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> invocation,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            // A cluster that already runs has the records of the run before.
            KafkaClusterExtension.plainScopeOf(context).requireSecondStart();
            String nothingShown;
            try {
                nothingShown = run.play(method.getArguments(), invocation::proceed);
            } catch (AssertionError e) {
                if (e.getCause() instanceof TestAbortedException aborted) {
                    throw aborted;
                }
                throw e;
            }
            if (!nothingShown.isEmpty()) {
                Assumptions.abort(nothingShown);
            }
        }
    }
}
