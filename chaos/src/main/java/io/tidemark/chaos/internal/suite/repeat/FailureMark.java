package io.tidemark.chaos.internal.suite.repeat;

import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.html.Html;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether two runs of a test method have failed in the same way.
 *
 * @param place the type of the exception, and the lines of the test class that led to it
 * @param message without what differs from run to run, such as ports, times and random names
 */
public record FailureMark(String place, String message) {
    private static final String PLACE = "failure.place";
    private static final String MESSAGE = "failure.message";

    public static FailureMark of(Throwable failure, Class<?> testClass) {
        List<Integer> lines = Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(testClass.getName()))
                .map(StackTraceElement::getLineNumber)
                .toList();
        return new FailureMark(
                failure.getClass().getName() + lines,
                firstWordsOf(failure).replaceAll("\\b(?=\\w*\\d)\\w{4,}|(?<=Lambda\\$)\\d+", "#"));
    }

    /** Returns the type and the first words of a failure, and its root cause unless they have it, in one line. */
    public static String beginningOf(Throwable failure) {
        String root = firstWordsOf(CauseChain.rootOf(failure));
        String words = firstWordsOf(failure);
        return words.contains(root) ? words : words + ", caused by " + root;
    }

    private static String firstWordsOf(Throwable failure) {
        return Html.shortened(
                Secrets.UNKNOWN.hide(failure.toString()).replaceAll("\\s+", " ").strip(), 200);
    }

    /** Returns the mark that a repetition has published; empty if its test method has not failed. */
    public static Optional<FailureMark> in(Map<String, String> entries) {
        return Optional.ofNullable(entries.get(PLACE))
                .map(place -> new FailureMark(place, entries.getOrDefault(MESSAGE, "")));
    }

    public Map<String, String> entries() {
        return Map.of(PLACE, place, MESSAGE, message);
    }
}
