package io.tidemark.chaos.judge.check;

import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.report.Question;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks about the writes that the description of the output does not cover. */
public final class UndescribedWrites {
    private static final String HARMLESS = "Is it harmless if a fault loses or repeats ";

    /** The name of a step whose protocol the proxy knows. */
    private static final Pattern READABLE = Pattern.compile("request to .*? \\((.*)\\)", Pattern.DOTALL);

    private static final Pattern TABLE = Pattern.compile(
            "(?i)(?:(?:insert|merge|replace|upsert)(?: ignore)? into|update|delete from) ([\\w$.\"`]+)");

    private static final Pattern CONTROL = Pattern.compile("(?i)(savepoint|release|rollback|xa|multi|exec|watch)\\b");

    private UndescribedWrites() {}

    public static Question ofTopic(String topic, boolean isReadBack) {
        return new Question(
                "writes to the topic " + topic,
                "The application writes to the topic " + topic + (isReadBack ? " and reads it" : "")
                        + ". The test does not describe that output, so its records were not checked."
                        + " To check them, describe it with expect(ExpectedOutput.inTopic(...))",
                HARMLESS + "records in " + topic + "?");
    }

    /**
     * Returns a question for each service with more tables or kinds of requests than sinks.
     *
     * @param sinks the service of each sink; empty if it is unknown, so that it may be any
     */
    public static List<Question> ofServices(Collection<Step> steps, List<Optional<String>> sinks) {
        Map<String, Set<String>> targets = new TreeMap<>();
        steps.stream()
                .filter(step -> step.role() == Step.Role.SERVICE && !step.isCommitOfService())
                .forEach(step -> targetOf(step)
                        .ifPresent(target -> targets.computeIfAbsent(step.target(), first -> new TreeSet<>())
                                .add(target)));
        List<Question> questions = new ArrayList<>();
        targets.forEach((service, written) -> {
            // A sink whose service is unknown covers one only if there is no other.
            long covered = sinks.stream()
                    .filter(sink -> sink.map(service::equals).orElse(targets.size() == 1))
                    .count();
            if (written.size() > covered) {
                questions.add(ofService(service, written, covered > 0));
            }
        });
        return questions;
    }

    /** Returns the table that a step writes, or else its kind of request; nothing if it only controls a transaction. */
    private static Optional<String> targetOf(Step step) {
        Matcher readable = READABLE.matcher(step.name());
        if (!readable.matches()) {
            return Optional.of(step.name());
        }
        String statement = readable.group(1);
        Matcher table = TABLE.matcher(statement);
        if (table.lookingAt()) {
            return Optional.of(table.group(1).replaceAll("[\"`]", "").toLowerCase(Locale.ROOT));
        }
        return CONTROL.matcher(statement).lookingAt() ? Optional.empty() : Optional.of(statement);
    }

    private static Question ofService(String service, Set<String> written, boolean hasSink) {
        // The number of an encrypted request differs from run to run.
        List<String> named = written.stream()
                .filter(target -> !target.endsWith(" request to " + service))
                .toList();
        String what = (named.isEmpty() ? "" : String.join(", ", named) + " at ") + service;
        return new Question(
                "writes to " + what,
                "The application writes to " + what + ". "
                        + (hasSink ? "The test checks only what its sink returns" : "The test has no sink for that")
                        + ". To check more, describe it with expect(ExpectedOutput.inSink(...))",
                HARMLESS + (hasSink ? "the writes that the sink does not show?" : "these writes?"));
    }
}
