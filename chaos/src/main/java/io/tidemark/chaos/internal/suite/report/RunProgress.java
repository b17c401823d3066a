package io.tidemark.chaos.internal.suite.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a run with incidents has come. A build tool may execute a plan or start a JVM for each class, and each of these begins with the
 * progress of those that have ended.
 *
 * @param done the places that an incident has hit
 * @param spent the time that counts towards the limit of the run
 * @param classes the outermost classes of the tests that the run has had
 * @param failed the unique ids of the tests whose failure {@linkplain TestFindings#outlastsRerun outlasts a rerun}
 */
public record RunProgress(Set<Cell> done, Duration spent, Set<String> classes, Set<String> failed) {
    /** The system property with the progress before the current plan, and the key of a report entry that adds to it. */
    public static final String KEY = "io.tidemark.run-progress";

    static final RunProgress NONE = ofTime(Duration.ZERO);

    public static RunProgress ofTime(Duration spent) {
        return new RunProgress(Set.of(), spent, Set.of(), Set.of());
    }

    public static RunProgress ofEarlierPlans() {
        return parse(System.getProperty(KEY, NONE.line()));
    }

    public RunProgress plus(RunProgress other) {
        return new RunProgress(
                union(done, other.done),
                spent.plus(other.spent),
                union(classes, other.classes),
                union(failed, other.failed));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    public String line() {
        return spent + " " + wordOf(done.stream().map(Cell::text)) + " " + wordOf(classes.stream()) + " "
                + wordOf(failed.stream());
    }

    public static RunProgress parse(String line) {
        String[] words = line.split(" ", -1);
        return new RunProgress(
                linesOf(words[1]).map(Cell::parse).collect(Collectors.toSet()),
                Duration.parse(words[0]),
                linesOf(words[2]).collect(Collectors.toSet()),
                linesOf(words[3]).collect(Collectors.toSet()));
    }

    private static String wordOf(Stream<String> lines) {
        return URLEncoder.encode(lines.collect(Collectors.joining("\n")), UTF_8);
    }

    private static Stream<String> linesOf(String word) {
        return URLDecoder.decode(word, UTF_8).lines();
    }
}
