package io.tidemark.junit5.repeat;

import io.tidemark.junit5.nested.NestedInvocation;
import io.tidemark.junit5.nested.NestedTestRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a test again, with other configuration parameters.
 *
 * @param classes returns the class loader for repetitions. They run one at a time, because they share its static fields
 */
public record Repetitions(ExtensionContext test, Supplier<ClassLoader> classes) {
    private static final String IS_REPETITION = "tidemark.repetition";
    private static final String TIMEOUT = "junit.jupiter.execution.timeout.default";

    /** @param entries what the test has published for its report */
    record Result(boolean hasPassed, Map<String, String> entries) {}

    boolean isRepetition() {
        return test.getConfigurationParameter(IS_REPETITION).isPresent();
    }

    Result run(String parameter, String value) {
        return run(Map.of(parameter, value));
    }

    /** Interrupts the test after the timeout, unless it has a timeout of its own. */
    Result run(String parameter, String value, Duration timeout) {
        String ownOrGiven = test.getConfigurationParameter(TIMEOUT).orElse(timeout.toNanos() + " ns");
        return run(Map.of(parameter, value, TIMEOUT, ownOrGiven));
    }

    private Result run(Map<String, String> changed) {
        NestedInvocation.requireLauncher("Repeating a test");
        Map<String, String> parameters = new HashMap<>(changed);
        parameters.putAll(Map.of(IS_REPETITION, "true", "tidemark.evidence.directory", "off"));
        Map<String, String> entries = new HashMap<>();
        ClassLoader loader = classes.get();
        synchronized (loader) {
            return new Result(new NestedTestRun(test, loader, parameters, entries::putAll).failure() == null, entries);
        }
    }
}
