package io.tidemark.junit5.internal.runners;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import io.tidemark.chaos.internal.suite.report.ReportOutput;
import io.tidemark.chaos.internal.suite.report.RunProgress;
import io.tidemark.chaos.internal.suite.report.RunReport;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.suite.report.TestResult;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Collects the findings of the tests of all engines, and gives habits to those that get none from an extension. */
final class PlatformRun implements TestExecutionListener {
    private static final String NO_HIT =
            "Tidemark fails the run, because no incident has hit a client of the application. An incident needs a"
                    + " producer or a consumer group that the application's code creates, and that works while a test method of JUnit Jupiter runs";

    private final Map<String, ListenedTest> running = new ConcurrentHashMap<>();
    private final List<String> failingHarms = new CopyOnWriteArrayList<>();
    private final List<String> otherFailures = new CopyOnWriteArrayList<>();
    private volatile @Nullable RunReport report;
    private volatile @Nullable IllegalArgumentException invalidSetting;
    private volatile boolean hasEnded;
    private volatile boolean isInCharge;

    /** Returns a run that has begun, and that does not take the place of the hooks of other engines. */
    static PlatformRun ofJupiterAlone(RunSettings settings, TestPlan plan) {
        PlatformRun run = new PlatformRun();
        run.begin(settings, plan);
        return run;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (begin(new RunSettings(plan.getConfigurationParameters()::get), plan)) {
            isInCharge = true;
            StartedClusters.beginRun();
        }
    }

    /** Returns true if a report begins now. */
    private boolean begin(RunSettings settings, TestPlan plan) {
        RunReport earlier = report;
        // An older launcher keeps the listeners of its earlier sessions.
        if (hasEnded || !plan.containsTests()) {
            return false;
        }
        try {
            boolean hasIncidents = settings.chaos().isBlank() ? hasIncidentsAnnotation(plan) : settings.hasIncidents();
            if (settings.asksForChecks() || hasIncidents) {
                RunReport current = earlier == null ? new RunReport(settings) : earlier;
                report = current;
                current.readOtherJvms(BuildRun.current());
                if (hasIncidents) {
                    current.add(new RunProgress(Set.of(), Duration.ZERO, LaterTests.classesIn(plan), Set.of()));
                    System.setProperty(
                            RunProgress.KEY,
                            current.progress().plus(current.ofOtherJvms()).line());
                }
            }
        } catch (IllegalArgumentException e) {
            ReportOutput.print("Tidemark: no habit or incident applies. " + e.getMessage());
            invalidSetting = e;
        }
        return earlier == null && report != null;
    }

    static boolean isOfJupiter(TestIdentifier test) {
        return test.getUniqueId().contains("[engine:junit-jupiter]");
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        RunReport current = report;
        if (current != null && test.isTest()) {
            running.put(
                    test.getUniqueId(), new ListenedTest(current.settings(), annotationsOf(test), isOfJupiter(test)));
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        RunReport current = report;
        if (current == null) {
            return;
        }
        entry.getKeyValuePairs().forEach((key, text) -> {
            if (key.equals(TestFindings.LATE)) {
                TestResult result = TestResult.parse(text);
                current.add(result.test(), result.findings());
                result.findings().harms().forEach(harm -> failingHarms.add(result.test() + ": " + harm));
                result.findings()
                        .failuresAfterIncidents()
                        .forEach(failure -> otherFailures.add(
                                result.test() + " has failed in a repetition with an incident: " + failure));
            } else if (key.equals(RunProgress.KEY)) {
                current.add(RunProgress.parse(text));
            } else if (key.equals(TestFindings.WANTS_INCIDENTS)) {
                current.onIncidentsAnnotation();
            }
        });
        ListenedTest listened = running.get(test.getUniqueId());
        if (listened != null) {
            entry.getKeyValuePairs().forEach(listened.findings);
            if (entry.getKeyValuePairs().containsKey(TestFindings.GIVEN)) {
                listened.abandon();
            }
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        ListenedTest listened = running.remove(test.getUniqueId());
        RunReport current = report;
        if (listened != null && current != null) {
            String name = nameOf(test);
            boolean hasFailed = result.getStatus() == TestExecutionResult.Status.FAILED;
            listened.end(hasFailed).forEach(harm -> failingHarms.add(name + ": " + harm));
            if (hasFailed && listened.findings.outlastsRerun()) {
                current.add(new RunProgress(Set.of(), Duration.ZERO, Set.of(), Set.of(test.getUniqueId())));
            } else if (!hasFailed && current.hasFailed(test.getUniqueId())) {
                otherFailures.add(name + " has passed in a rerun. That does not take back what its first run has shown;"
                        + " the report has it under harm or under the tests that have failed after an incident.");
            }
            if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
                listened.findings.accept(Section.GAP.key(), "The test was aborted.");
            }
            current.add(name, listened.findings);
        }
    }

    /**
     * Publishes the report. A listener cannot fail a test, so harm fails the session, as an invalid setting does.
     *
     * @param filters those by which the build has selected the tests
     */
    void end(List<? extends Filter<?>> filters) {
        RunReport ended = report;
        hasEnded = true;
        report = null;
        boolean hadCluster = false;
        if (ended != null) {
            running.values().forEach(ListenedTest::abandon);
            if (isInCharge) {
                hadCluster = StartedClusters.endRun();
            }
            System.clearProperty(RunProgress.KEY);
            ended.publish();
        }
        if (!failingHarms.isEmpty()) {
            // Gradle does not show the message of the error.
            ReportOutput.print(
                    "Tidemark fails the run for this harm, because the runner cannot fail the test that has shown it");
            throw TestFindings.failureOf(failingHarms);
        }
        if (!otherFailures.isEmpty()) {
            String text = "Tidemark fails the run:\n  " + String.join("\n  ", otherFailures);
            ReportOutput.print(text);
            throw new AssertionError(text);
        }
        if (ended != null && ended.lacksHits()) {
            failWithoutHit(ended, filters, hadCluster);
        }
        IllegalArgumentException invalid = invalidSetting;
        if (invalid != null) {
            throw invalid;
        }
    }

    /** An annotation is about the tests of this JVM. The setting is about the run, which may go on in another one. */
    private static void failWithoutHit(RunReport ended, List<? extends Filter<?>> filters, boolean hadCluster) {
        Optional<String> excuse = ended.settings().hasIncidents()
                ? new LaterJvms(
                                System.getProperties(),
                                System.getenv().getOrDefault("MAVEN_CMD_LINE_ARGS", ""),
                                filters)
                        .excuse(
                                ended.progress().classes(),
                                ended.progress().plus(ended.ofOtherJvms()).classes(),
                                hadCluster)
                : Optional.empty();
        ReportOutput.print(excuse.map(reason -> "Tidemark lets this JVM pass without a hit, because " + reason + ".")
                .orElse(NO_HIT));
        if (excuse.isEmpty()) {
            throw new AssertionError(NO_HIT);
        }
    }

    private static Stream<Annotation> annotationsOf(TestIdentifier test) {
        try {
            return test.getSource().orElse(null) instanceof MethodSource method
                    ? ListenedTest.annotationsOf(
                            method.getJavaClass(), method.getJavaMethod().getAnnotations())
                    : Stream.empty();
        } catch (JUnitException | NoSuchMethodError e) {
            // An engine may name a method that the class does not have, as Spock does. Before 1.7, a source has only
            // names.
            return Stream.empty();
        }
    }

    private static String nameOf(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            String shown = test.getDisplayName();
            return method.getClassName().substring(method.getClassName().lastIndexOf('.') + 1) + "."
                    + method.getMethodName()
                    + (shown.equals(method.getMethodName()) || shown.startsWith(method.getMethodName() + "(")
                            ? ""
                            : " " + shown);
        }
        return test.getDisplayName();
    }

    /** Returns true if a test of a plan has {@code @Incidents}. It goes by the name, so that other runs do not load the annotation. */
    static boolean hasIncidentsAnnotation(TestPlan plan) {
        Set<Class<?>> seen = new HashSet<>();
        return plan.countTestIdentifiers(test -> {
                    try {
                        TestSource source = test.getSource().orElse(null);
                        return isOfJupiter(test)
                                && (source instanceof MethodSource method
                                        ? hasIncidents(method.getJavaMethod(), seen)
                                        : source instanceof ClassSource type
                                                && hasIncidents(type.getJavaClass(), seen));
                    } catch (RuntimeException | LinkageError e) {
                        // A source may name a class that cannot be loaded. Before JUnit 5.7, it does not give its
                        // method.
                        return false;
                    }
                })
                > 0;
    }

    /** Also looks where Jupiter does: at the annotations of annotations, and at interfaces. */
    private static boolean hasIncidents(AnnotatedElement element, Set<Class<?>> seen) {
        return Stream.<Class<?>>concat(
                        Stream.of(element.getAnnotations()).map(Annotation::annotationType),
                        element instanceof Class<?> type ? Stream.of(type.getInterfaces()) : Stream.empty())
                .anyMatch(type -> type.getName().equals("io.tidemark.junit5.Incidents")
                        || (seen.add(type) && hasIncidents(type, seen)));
    }
}
