package io.tidemark.conformance;

import io.tidemark.conformance.cluster.NodeErrors;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects the outcomes of a batch, and prints its progress. A skipped case has no outcome. */
final class OutcomeListener implements TestExecutionListener {
    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();
    private final List<String> names;
    private long startNanos;

    OutcomeListener(List<String> names) {
        this.names = names;
    }

    Collection<Outcome> outcomes() {
        return outcomes.values();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            System.out.println("Running " + SuiteCase.nameOf(test) + ": " + test.getDisplayName());
            startNanos = System.nanoTime();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(System.out));
        String failure = result.getThrowable().map(OutcomeListener::describe).orElse("") + NodeErrors.take();
        if (test.isTest()) {
            String name = SuiteCase.nameOf(test);
            outcomes.put(
                    name, new Outcome(name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), failure));
        } else if (!failure.isEmpty()) {
            // The class has failed, for example when it started or closed the cluster of all its cases.
            names.forEach(name -> outcomes.put(name, new Outcome(name, 0, failure)));
        }
    }

    private static String describe(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(5)
                .map("%.300s"::formatted)
                .collect(Collectors.joining(", caused by "));
    }
}
