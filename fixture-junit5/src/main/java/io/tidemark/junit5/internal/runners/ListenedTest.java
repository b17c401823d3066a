package io.tidemark.junit5.internal.runners;

import io.tidemark.chaos.internal.suite.report.Observation;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.settings.Habit;
import io.tidemark.settings.NearMisses;
import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One running test that gets its habits from a listener of its runner. Such a test cannot be repeated. */
final class ListenedTest {
    final TestFindings findings = new TestFindings();

    private final RunSettings settings;
    private boolean hasEnded;

    /** Begins the habits, except those that an annotation spares the test. */
    ListenedTest(RunSettings settings, Stream<Annotation> annotations, boolean onlyOtherLoaders) {
        this.settings = settings;
        StartedClusters.beginTest(
                settings.manners()
                        + annotations
                                .flatMap(ListenedTest::sparedBy)
                                .map(habit -> ",-" + habit)
                                .collect(Collectors.joining()),
                onlyOtherLoaders);
    }

    /** Returns the annotations of a method, its test class, and the classes in which that is nested. */
    static Stream<Annotation> annotationsOf(Class<?> testClass, Annotation... ofMethod) {
        return Stream.concat(
                Stream.of(ofMethod),
                Stream.<Class<?>>iterate(testClass, Objects::nonNull, Class::getEnclosingClass)
                        .flatMap(type -> Stream.of(type.getAnnotations())));
    }

    /** Reads the annotation by its name, because Quarkus loads it again. */
    private static Stream<Object> sparedBy(Annotation annotation) {
        if (!annotation.annotationType().getName().equals("io.tidemark.junit5.WithoutHabits")) {
            return Stream.empty();
        }
        try {
            Object[] spared =
                    (Object[]) annotation.annotationType().getMethod("value").invoke(annotation);
            return Arrays.stream(spared.length == 0 ? Habit.values() : spared);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot read " + annotation, e);
        }
    }

    /** Ends the habits without a judgement, for example because an extension gives the test its own. */
    synchronized void abandon() {
        if (!hasEnded) {
            hasEnded = true;
            StartedClusters.endTest(null);
        }
    }

    /** Ends the habits and judges. Returns the harm that is to fail the test. */
    synchronized List<String> end(boolean hasFailed) {
        if (hasEnded) {
            return List.of();
        }
        hasEnded = true;
        if (!StartedClusters.endTest(findings)) {
            return List.of();
        }
        if (hasFailed && findings.hadHabits()) {
            Observation.of(
                            Section.UNEXPLAINED,
                            "The test has failed with " + Habit.PROPERTY + "=" + settings.manners()
                                    + ". The cause is unknown, because its runner cannot repeat it.")
                    .withCure("Run it without " + Habit.PROPERTY + ". If it passes, run it with one habit at a time.")
                    .publish(findings);
        }
        if (settings.hasIncidents()) {
            findings.accept(Section.GAP.key(), "No incident was injected, because the runner cannot repeat the test.");
        }
        if (settings.nearMisses() != NearMisses.IGNORE) {
            findings.accept(
                    Section.GAP.key(), "Near misses were not looked for, because the runner cannot repeat the test.");
        }
        return hasFailed ? List.of() : findings.harms();
    }
}
