package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.StandIn;
import io.tidemark.dropin.internal.fixtures.StandIns;
import io.tidemark.internal.explain.failure.FailureEvidence;
import io.tidemark.junit5.internal.runners.UnreplayedAnnotation;
import java.util.List;
import org.spockframework.runtime.extension.IGlobalExtension;
import org.spockframework.runtime.extension.IMethodInvocation;
import org.spockframework.runtime.model.SpecInfo;

/** Gives a failed feature of Spock the evidence. */
public final class SpockHook implements IGlobalExtension {
    @Override
    public void start() {}

    @Override
    public void visitSpec(SpecInfo spec) {
        spec.getAllFeatures()
                .forEach(feature -> feature.getFeatureMethod()
                        .addInterceptor(method -> around(method, spec.getReflection(), feature.getName())));
    }

    @Override
    public void stop() {}

    private static void around(IMethodInvocation method, Class<?> spec, String feature) throws Throwable {
        UnreplayedAnnotation.refuse(
                spec, List.of(method.getMethod().getReflection().getAnnotations()));
        long startNanos = System.nanoTime();
        FailureEvidence evidence = FailureEvidence.of(spec, feature);
        evidence.watchCloses();
        try {
            method.proceed();
        } catch (Throwable failure) {

            // By name, because Spock 1 has only the second class, and Spock 2 may have only the first.
            if (!failure.getClass().getSimpleName().matches("(TestAborted|AssumptionViolated)Exception")) {
                StandIn.keepEvidence(StandIns.ofTest(spec), evidence, startNanos, failure);
            }
            throw failure;
        } finally {
            evidence.endWatch();
        }
    }
}
