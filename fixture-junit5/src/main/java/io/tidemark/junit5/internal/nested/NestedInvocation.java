package io.tidemark.junit5.internal.nested;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs a test in a nested run instead of the outer one, whose methods are skipped. The nested run happens before the test
 * method, so that the time for class loading does not count towards the test's timeout.
 */
public interface NestedInvocation extends BeforeTestExecutionCallback, InvocationInterceptor {
    /** The configuration parameter that is set in every nested run. */
    String IS_NESTED = "io.tidemark.nested";

    /** The configuration parameter that is set in a nested run whose result is not that of the test. */
    String IS_REPETITION = "io.tidemark.repetition";

    /** Returns true if the test is run by {@link #runNested}, and false if it runs as usual. */
    boolean needsNestedRun(ExtensionContext context);

    /** Returns the exception with which the test failed or was aborted, or null if it passed. */
    @Nullable
    Throwable runNested(ExtensionContext context);

    /**
     * Checks that a nested run is possible. {@link NestedTestRun} cannot be loaded otherwise.
     *
     * @param feature what needs the nested run, for the message
     */
    static void requireLauncher(String feature) {
        if (NestedInvocation.class.getClassLoader().getResource("org/junit/platform/launcher/Launcher.class") == null) {
            throw new ExtensionConfigurationException(
                    feature + " needs JUnit's launcher, which is not on the class path;"
                            + " add org.junit.platform:junit-platform-launcher to the test runtime class path");
        }
    }

    @Override
    default void beforeTestExecution(ExtensionContext context) throws Exception {
        Throwable failure = needsNestedRun(context) ? runNested(context) : null;
        if (failure instanceof Exception exception) {
            throw exception;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    default void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        skipIfNested(invocation, context);
    }

    @Override
    default void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        skipIfNested(invocation, context);
    }

    @Override
    default void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        skipIfNested(invocation, context);
    }

    @Override
    default void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        skipIfNested(invocation, context);
    }

    private void skipIfNested(Invocation<@Nullable Void> invocation, ExtensionContext context) throws Throwable {
        if (needsNestedRun(context)) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }
}
