package io.tidemark.junit5.internal.repeat;

import io.tidemark.Cluster;
import io.tidemark.broker.text.UserText;
import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.junit5.internal.manners.EvidenceFiles;
import io.tidemark.junit5.internal.manners.RunSettings;
import io.tidemark.junit5.internal.nested.ClientsLoader;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import io.tidemark.junit5.internal.nested.NestedTestRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Runs a test again, with other configuration parameters.
 *
 * @param classes returns the class loader for repetitions. They run one at a time, because they share its static fields
 * @param obstacle returns why the test cannot run a second time, if that is known
 */
public record Repetitions(ExtensionContext test, Supplier<ClassLoader> classes, Supplier<Optional<String>> obstacle) {
    /** The configuration parameter that is set in each repetition. */
    public static final String IS_REPETITION = NestedInvocation.IS_REPETITION;

    private static final String TIMEOUT = "junit.jupiter.execution.timeout.default";

    /**
     * @param problem why the test has not passed; empty if it has
     * @param isAborted true if an assumption of the test has ended it
     * @param entries what the test has published for its report
     */
    record Result(Optional<String> problem, boolean isAborted, Map<String, String> entries) {}

    /** Returns true if the test may need what earlier tests of its class have done. A repetition runs without them. */
    boolean isOrdered() {
        return AnnotationSupport.isAnnotated(test.getRequiredTestClass(), TestMethodOrder.class)
                || test.getConfigurationParameter("junit.jupiter.testmethod.order.default")
                        .isPresent();
    }

    /** Reads a setting that limits the time for repetitions. Its default is 300 s. */
    static Duration limitOf(ExtensionContext context, String setting) {
        String seconds = context.getConfigurationParameter(setting).orElse("300");
        if (!UserText.strip(seconds).matches("\\d{1,9}")) {
            throw new ExtensionConfigurationException(
                    setting + " must be a number of seconds, or 0 for none, but is [" + seconds + "]");
        }
        return Duration.ofSeconds(Long.parseLong(UserText.strip(seconds)));
    }

    EvidenceFiles evidenceOf(Cluster cluster) {
        return new EvidenceFiles(
                cluster,
                new RunSettings(test::getConfigurationParameter),
                test.getRequiredTestClass().getSimpleName() + "."
                        + test.getRequiredTestMethod().getName());
    }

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
        if (obstacle.get().isPresent()) {
            return new Result(obstacle.get(), false, Map.of());
        }
        NestedInvocation.requireLauncher("Repeating a test");
        Map<String, String> parameters = new HashMap<>(changed);
        parameters.putAll(Map.of(IS_REPETITION, "true", EvidenceFolder.SETTING, EvidenceFolder.OFF));
        Map<String, String> entries = new HashMap<>();
        ClassLoader loader = classes.get();
        synchronized (loader) {
            Throwable failure;
            try {
                failure = new NestedTestRun(test, loader, parameters, entries::putAll).failure();
            } catch (RuntimeException | LinkageError e) {
                failure = e;
            }
            if (loader instanceof ClientsLoader copy) {
                copy.endRepetition();
            }
            return new Result(
                    Optional.ofNullable(failure).map(FailureMark::beginningOf),
                    failure instanceof TestAbortedException,
                    entries);
        }
    }
}
