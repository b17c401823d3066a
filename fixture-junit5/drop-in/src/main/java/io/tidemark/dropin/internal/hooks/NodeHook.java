package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.EngineSkips;
import io.tidemark.dropin.internal.fixtures.ObservedTest;
import io.tidemark.dropin.internal.fixtures.Refusal;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;
import org.junit.platform.engine.support.hierarchical.Node;
import org.opentest4j.TestAbortedException;

/**
 * Takes the calls with which the JUnit Platform begins a class or a test, and reports its result. An extension would not do: it
 * cannot skip a test after a static initializer or another extension has failed.
 */
public final class NodeHook {
    private static final Map<TestDescriptor, ObservedTest> RUNNING =
            Collections.synchronizedMap(new IdentityHashMap<>());

    private NodeHook() {}

    public static <C extends EngineExecutionContext> C prepare(Node<C> node, C context) throws Exception {
        if (node instanceof TestDescriptor test) {
            ObservedTest group = test.getParent().map(RUNNING::get).orElse(null);
            classOf(test)
                    .or(() -> Optional.ofNullable(group).map(ObservedTest::testClass))
                    .ifPresent(type -> RUNNING.put(test, ObservedTest.begin(type, !test.isTest(), group)));
        }
        return node.prepare(context);
    }

    public static void executionSkipped(EngineExecutionListener listener, TestDescriptor test, String reason) {
        try {
            end(test).ifPresent(observed -> EngineSkips.onSkip(observed, null));
        } catch (Refusal strict) {
            listener.executionStarted(test);
            listener.executionFinished(test, TestExecutionResult.failed(strict));
            return;
        }
        listener.executionSkipped(test, reason);
    }

    public static void executionFinished(
            EngineExecutionListener listener, TestDescriptor test, TestExecutionResult result) {
        listener.executionFinished(
                test, end(test).map(observed -> resultOf(observed, result)).orElse(result));
    }

    private static TestExecutionResult resultOf(ObservedTest test, TestExecutionResult result) {
        Throwable thrown = result.getThrowable().orElse(null);
        try {
            if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
                EngineSkips.onSkip(test, thrown);
            } else if (thrown != null) {
                return EngineSkips.onFailure(test, thrown)
                        .map(reason -> new TestAbortedException("Docker is not available, and " + reason, thrown))
                        .map(TestExecutionResult::aborted)
                        .orElse(result);
            }
            return result;
        } catch (Refusal strict) {
            return TestExecutionResult.failed(strict);
        }
    }

    private static Optional<ObservedTest> end(TestDescriptor test) {
        Optional<ObservedTest> observed = Optional.ofNullable(RUNNING.remove(test));
        observed.ifPresent(ObservedTest::end);
        return observed;
    }

    private static Optional<Class<?>> classOf(TestDescriptor test) {
        try {
            return test.getSource().orElse(null) instanceof ClassSource source
                    ? Optional.of(source.getJavaClass())
                    : Optional.empty();
        } catch (RuntimeException notLoadable) {
            return Optional.empty();
        }
    }
}
