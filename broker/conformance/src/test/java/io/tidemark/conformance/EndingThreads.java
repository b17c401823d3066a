package io.tidemark.conformance;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Lets the threads of a case's own executor end before Kafka's test kit looks for leaked threads. An executor reports its
 * termination a moment before its last threads have ended, so on a busy machine the kit would take them for a leak.
 */
public final class EndingThreads implements BeforeEachCallback, InvocationInterceptor {
    private static final ExtensionContext.Namespace EARLIER = ExtensionContext.Namespace.create(EndingThreads.class);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(EARLIER).put(EARLIER, Thread.getAllStackTraces().keySet());
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        invocation.proceed();
        Set<?> earlier = context.getStore(EARLIER).getOrDefault(EARLIER, Set.class, Set.of());
        long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("pool-") && !earlier.contains(thread)) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
            }
        }
    }
}
