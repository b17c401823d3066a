package io.tidemark.dropin.internal.hooks;

import io.quarkus.test.junit.callback.QuarkusTestAfterEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestBeforeEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import io.tidemark.dropin.internal.fixtures.DevService;
import io.tidemark.dropin.internal.fixtures.StandIn;
import io.tidemark.dropin.internal.fixtures.StandIns;
import io.tidemark.internal.explain.failure.FailureEvidence;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;
import org.slf4j.LoggerFactory;

/** Gives a failed {@code @QuarkusTest} the evidence of the clusters in its class loader, which {@link JupiterHook} cannot see. */
public final class QuarkusTestHook implements QuarkusTestBeforeEachCallback, QuarkusTestAfterEachCallback {
    private static final ThreadLocal<@Nullable FailureEvidence> EVIDENCE = new ThreadLocal<>();

    @Override
    public void beforeEach(QuarkusTestMethodContext test) {
        if (QuarkusTestHook.class.getClassLoader() == TestAbortedException.class.getClassLoader()) {
            // An integration test, which stays in the class loader of JUnit.
            return;
        }
        Class<?> testClass = test.getTestInstance().getClass();
        DevService.checkUse(() ->
                ConfigProvider.getConfig().getConfigValue(DevService.ADDRESS).getValue());
        StandIns.enter(testClass);
        EVIDENCE.set(
                FailureEvidence.of(testClass, test.getTestMethod().getName()).startedAt(System.nanoTime()));
    }

    @Override
    public void afterEach(QuarkusTestMethodContext test) {
        FailureEvidence evidence = EVIDENCE.get();
        EVIDENCE.remove();
        if (evidence == null) {
            return;
        }
        try {
            Throwable failure = test.getTestStatus().getTestErrorCause();
            if (failure != null && !(failure instanceof TestAbortedException) && !hasEvidence(failure)) {
                evidence.keep(StandIn.clusters(StandIns.ofRunningTest()), failure);
            }
        } catch (LinkageError e) {
            LoggerFactory.getLogger(QuarkusTestHook.class).debug("This Quarkus does not tell whether a test failed", e);
        } finally {
            StandIns.enter(null);
        }
    }

    /** Quarkus shows the last failure to later tests too. */
    private static boolean hasEvidence(Throwable failure) {
        return Stream.of(failure.getSuppressed())
                .anyMatch(added -> added.getClass().getEnclosingClass() == FailureEvidence.class);
    }
}
