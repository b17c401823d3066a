package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.EngineSkips;
import io.tidemark.dropin.internal.fixtures.ObservedTest;
import io.tidemark.dropin.internal.fixtures.StandIn;
import io.tidemark.dropin.internal.fixtures.StandIns;
import io.tidemark.internal.explain.failure.FailureEvidence;
import io.tidemark.junit5.internal.runners.RunUntilExit;
import io.tidemark.junit5.internal.runners.UnreplayedAnnotation;
import org.junit.internal.AssumptionViolatedException;
import org.junit.runner.Description;
import org.junit.runners.model.MultipleFailureException;
import org.junit.runners.model.Statement;

/** Gives each test of JUnit 4 the manners of the run, and its failure the evidence. It also tells of its skips. */
public final class JUnit4Hook extends Statement {
    private static final RunUntilExit RUN = new RunUntilExit();

    private final Statement test;
    private final Class<?> testClass;
    private final Description description;

    private JUnit4Hook(Statement test, Class<?> testClass, Description description) {
        this.test = test;
        this.testClass = testClass;
        this.description = description;
    }

    /** Called by the changed {@code ParentRunner}. */
    public static Statement around(Statement test, Description description) {
        Class<?> testClass = description.getTestClass();
        return testClass == null ? test : observed(new JUnit4Hook(test, testClass, description), testClass, false);
    }

    /** Called by the changed {@code ParentRunner}. */
    public static Statement aroundClass(Statement tests, Description description) {
        Class<?> testClass = description.getTestClass();
        return testClass == null ? tests : observed(tests, testClass, true);
    }

    private static Statement observed(Statement statement, Class<?> testClass, boolean isClass) {
        if (!Installation.HAS_KAFKA_CONTAINERS) {
            return statement;
        }
        return new Statement() {
            @Override
            public void evaluate() throws Throwable {
                ObservedTest group = ObservedTest.current()
                        .filter(running -> running.testClass() == testClass)
                        .orElse(null);
                ObservedTest test = ObservedTest.begin(testClass, isClass, group);
                try {
                    statement.evaluate();
                } catch (AssumptionViolatedException skipped) {
                    EngineSkips.onSkip(test, skipped);
                    throw skipped;
                } finally {
                    test.end();
                }
            }
        };
    }

    @Override
    public void evaluate() throws Throwable {
        UnreplayedAnnotation.refuse(testClass, description.getAnnotations());
        Installation.forTests();
        long startNanos = System.nanoTime();
        Class<?> before = StandIns.enter(testClass);
        FailureEvidence evidence =
                FailureEvidence.of(testClass, description.getMethodName()).startedAt(startNanos);
        evidence.watchCloses();
        try {
            RUN.around(
                    testClass,
                    String.valueOf(description.getMethodName()),
                    description.getAnnotations(),
                    test::evaluate);
        } catch (AssumptionViolatedException skipped) {
            throw skipped;
        } catch (Throwable failure) {
            // JUnit reports the parts of a multiple failure, and drops what is added to the whole.
            Throwable reported = failure instanceof MultipleFailureException several
                    ? several.getFailures().getFirst()
                    : failure;
            StandIn.keepEvidence(StandIns.ofRunningTest(), evidence, startNanos, reported);
            throw failure;
        } finally {
            evidence.endWatch();
            StandIns.enter(before);
        }
    }
}
