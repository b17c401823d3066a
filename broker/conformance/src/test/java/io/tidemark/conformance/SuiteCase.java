package io.tidemark.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;

/**
 * One row of {@code results.tsv}.
 *
 * @param name the class below {@code org.apache.kafka}, the method, and the number of the invocation if it has several,
 *     as in {@code tools.TopicCommandTest#testCreate[1]}
 * @param defaultsOff the defaults of the fixture that the case cannot bear
 * @param reason why it does not pass, or not with all defaults
 */
public record SuiteCase(String name, Result result, Set<String> defaultsOff, String reason) {
    private static final String PACKAGE = "org.apache.kafka.";

    public enum Result {
        PASSED,
        /** The case passes, but not every time, and neither does it on Apache Kafka. Only such a case is tried again. */
        FLAKY,
        /** The case fails for a reason that is no fault of the broker. */
        EXCEPTION,
        LEFT_OUT
    }

    /** Reads the list in the working directory. */
    public static List<SuiteCase> readAll() throws IOException {
        return Files.readAllLines(Path.of("results.tsv")).stream()
                .skip(1)
                .map(SuiteCase::parse)
                .toList();
    }

    static SuiteCase parse(String row) {
        if (!row.matches("\\S+#\\S+\t(passed|(passed|flaky|exception|left out)\t\\S*\t.+)")) {
            throw new IllegalArgumentException("results.tsv has the row [" + row
                    + "]; expected a case and [passed], or else all four columns with a reason");
        }
        String[] columns = (row + "\t\t").split("\t", -1);
        Result result = Result.valueOf(columns[1].toUpperCase(Locale.ROOT).replace(' ', '_'));
        return new SuiteCase(
                columns[0], result, columns[2].isEmpty() ? Set.of() : Set.of(columns[2].split(",")), columns[3]);
    }

    static String nameOf(TestIdentifier test) {
        MethodSource source = (MethodSource) test.getSource().orElseThrow();
        String last = test.getUniqueIdObject().getLastSegment().getValue();
        String invocation = last.startsWith("#") ? "[" + last.substring(1) + "]" : "";
        return source.getClassName().substring(PACKAGE.length()) + "#" + source.getMethodName() + invocation;
    }

    boolean shouldPass() {
        return result == Result.PASSED || result == Result.FLAKY;
    }

    String className() {
        return PACKAGE + name.substring(0, name.indexOf('#'));
    }

    DiscoverySelector selector() {
        String[] parts = name.split("[#\\[\\]]");
        Class<?> type = DiscoverySelectors.selectClass(className()).getJavaClass();
        MethodSelector method =
                AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN).stream()
                        .filter(test -> test.getName().equals(parts[1]))
                        .map(test -> DiscoverySelectors.selectMethod(type, test))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "The suites have no case [" + name + "]: correct results.tsv"));
        return parts.length == 2 ? method : DiscoverySelectors.selectIteration(method, Integer.parseInt(parts[2]) - 1);
    }
}
