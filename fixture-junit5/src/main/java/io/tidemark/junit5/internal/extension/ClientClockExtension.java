package io.tidemark.junit5.internal.extension;

import io.tidemark.backend.Capability;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.clients.time.ClientTime;
import io.tidemark.junit5.ClientClock;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import io.tidemark.junit5.internal.nested.NestedTestRun;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a test with {@link ClientClock} in the class loader whose clients read {@link ClientTime}. Stateless. */
public final class ClientClockExtension implements NestedInvocation {
    private static final Namespace NAMESPACE = Namespace.create(ClientClockExtension.class);

    /** A test with another version of kafka-clients gets that version first, and the clock in a further nested run. */
    @Override
    public boolean needsNestedRun(ExtensionContext context) {
        Combination combination =
                MatrixInvocations.combinationOf(context.getUniqueId(), context.getRequiredTestMethod());
        ClassLoader classPath = context.getRequiredTestClass().getClassLoader();
        return !ClientTime.isReadByClients()
                && (combination == null || !combination.client().isAnotherThanIn(classPath));
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) throws Exception {
        if (ClientTime.isReadByClients()) {
            // The root is that of the nested run, and is closed after the clients of the test.
            context.getRoot().getStore(NAMESPACE).put(ClientTime.class, (StoredResource) ClientTime::reset);
        }
        NestedInvocation.super.beforeTestExecution(context);
    }

    @Override
    public @Nullable Throwable runNested(ExtensionContext context) {
        if (AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), KillEverywhere.class)) {
            return new ExtensionConfigurationException(KillInvocations.place(context.getRequiredTestMethod())
                    + ": it cannot be combined with @ClientClock; use KillTest in a plain test instead");
        }
        TestRunState run = KafkaClusterExtension.runOf(context);
        try {
            KafkaClusterExtension.plainScopeOf(context)
                    .allInReach()
                    .forEach(cluster -> cluster.require(Capability.ADVANCE_CLOCK));
        } catch (UnsupportedByBackendException e) {
            return run.reported(e);
        }
        NestedInvocation.requireLauncher("@ClientClock");
        ClassLoader classes =
                run.classPathWithClock(context.getRequiredTestClass().getClassLoader());
        // The loader has one clock.
        synchronized (classes) {
            return new NestedTestRun(context, classes).failure();
        }
    }
}
