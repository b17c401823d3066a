package io.tidemark.rules;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs the first test of each class and a share of its other tests, so that a long matrix fits into the time of {@code
 * .ci/full}. With {@code -Drotation.turns=10}, ten consecutive values of {@code -Drotation.turn} run every test. Each
 * invocation of a {@link TestTemplate} counts as a test. JUnit finds this extension only if its autodetection is on.
 */
public final class Rotation implements ExecutionCondition {
    private static final ExtensionContext.Namespace COUNTS = ExtensionContext.Namespace.create(Rotation.class);

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        long turns = parameter(context, "rotation.turns", 1);
        if (turns == 1 || context.getTestMethod().isEmpty() || isTemplate(context)) {
            return ConditionEvaluationResult.enabled("It is not a test of a matrix");
        }
        long number = context.getRoot()
                .getStore(COUNTS)
                .getOrComputeIfAbsent(context.getRequiredTestClass(), type -> new AtomicLong(), AtomicLong.class)
                .getAndIncrement();
        return number == 0 || number % turns == parameter(context, "rotation.turn", 0) % turns
                ? ConditionEvaluationResult.enabled("It has its turn")
                : ConditionEvaluationResult.disabled("It runs in another turn");
    }

    private static long parameter(ExtensionContext context, String name, long otherwise) {
        return context.getConfigurationParameter(name, Long::parseLong).orElse(otherwise);
    }

    private static boolean isTemplate(ExtensionContext context) {
        return context.getUniqueId().matches(".*/\\[test-template:[^/]*]");
    }
}
