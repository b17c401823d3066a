package io.tidemark.dropin.hooks;

import io.tidemark.dropin.fixtures.StandIn;
import io.tidemark.dropin.fixtures.StandIns;
import io.tidemark.junit5.report.FailureEvidence;
import io.tidemark.settings.Habit;
import io.tidemark.settings.NearMisses;
import java.util.List;
import org.junit.internal.AssumptionViolatedException;
import org.junit.runner.Description;
import org.junit.runners.model.MultipleFailureException;
import org.junit.runners.model.Statement;

/** Gives each test of JUnit 4 the manners of the run, and its failure the evidence. */
public final class JUnit4Hook extends Statement {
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
        return testClass == null ? test : new JUnit4Hook(test, testClass, description);
    }

    @Override
    public void evaluate() throws Throwable {
        Class<?> before = StandIns.enter(testClass);
        List<StandIn> running = StandIns.ofRunningTest();
        if (!running.isEmpty() && wantsNearMisses()) {
            PlainHabits.warnOfNearMisses(description.getDisplayName(), "it is a test of JUnit 4");
        }
        try (PlainHabits unused = new PlainHabits(Habit.parse(System.getProperty(Habit.PROPERTY, "")), running)) {
            test.evaluate();
        } catch (AssumptionViolatedException skipped) {
            throw skipped;
        } catch (Throwable failure) {
            // JUnit reports the parts of a multiple failure, and drops what is added to the whole.
            Throwable reported = failure instanceof MultipleFailureException several
                    ? several.getFailures().get(0)
                    : failure;
            FailureEvidence.of(testClass, description.getMethodName())
                    .keep(StandIn.clusters(StandIns.ofRunningTest()), reported);
            throw failure;
        } finally {
            StandIns.enter(before);
        }
    }

    private static boolean wantsNearMisses() {
        String asked = System.getProperty(NearMisses.PROPERTY, "");
        return !asked.isBlank() && NearMisses.of(asked) != NearMisses.IGNORE;
    }
}
