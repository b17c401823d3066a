package io.tidemark.junit5;

import io.tidemark.Cluster;
import io.tidemark.junit5.repeat.HabitCheck;
import io.tidemark.junit5.repeat.NearMissCheck;
import io.tidemark.junit5.repeat.Repetitions;
import io.tidemark.settings.Habit;
import io.tidemark.settings.NearMisses;
import io.tidemark.spi.TestRun;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;

/** The habits of the clusters and the search for near misses, for one test that has asked for any of them. */
record TestChecks(HabitCheck habits, NearMissCheck nearMisses) {
    private static final Namespace NAMESPACE = Namespace.create(TestChecks.class);

    /** Runs the test method. The runs of {@link KillEverywhere} depend on each other, so they have no checks. */
    static void around(ExtensionContext context, TestScope scope, TestRunState run, TestRun.Body method)
            throws Throwable {
        Map<Cluster, NearMisses> clusters = scope.nearMissesInReach();
        NearMisses ofRun = context.getConfigurationParameter(NearMisses.PROPERTY)
                .filter(name -> !name.isBlank())
                .map(NearMisses::of)
                .orElse(NearMisses.IGNORE);
        clusters.replaceAll((cluster, declared) -> declared == NearMisses.DEFAULT ? ofRun : declared);
        Set<Habit> habits = habitsOf(context);
        if (clusters.values().stream().allMatch(each -> each == NearMisses.IGNORE && habits.isEmpty())
                || AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), KillEverywhere.class)) {
            method.run();
            return;
        }
        Repetitions repetitions = new Repetitions(
                context, () -> run.copyOf(context.getRequiredTestClass().getClassLoader()));
        TestChecks checks = new TestChecks(new HabitCheck(repetitions, habits), new NearMissCheck(repetitions));
        context.getStore(NAMESPACE).put(TestChecks.class, checks);
        checks.habits.around(clusters.keySet().iterator(), () -> checks.nearMisses.around(clusters, method));
    }

    private static Set<Habit> habitsOf(ExtensionContext test) {
        Set<Habit> habits =
                Habit.parse(test.getConfigurationParameter(Habit.PROPERTY).orElse(""));
        for (ExtensionContext context = test;
                context != null && !habits.isEmpty();
                context = context.getParent().orElse(null)) {
            AnnotationSupport.findAnnotation(context.getElement(), WithoutHabits.class)
                    .map(without -> without.value().length == 0 ? Habit.values() : without.value())
                    .ifPresent(spared -> habits.removeAll(Arrays.asList(spared)));
        }
        return habits;
    }

    /** Repeats the test if its checks need that. */
    static void afterTest(ExtensionContext context) {
        TestChecks checks = context.getStore(NAMESPACE).remove(TestChecks.class, TestChecks.class);
        if (checks != null) {
            checks.habits.afterTest();
            checks.nearMisses.afterTest();
        }
    }
}
