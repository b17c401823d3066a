package io.tidemark.internal.observe.metrics;

import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.MetricSample;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects samples like an instant vector selector of Prometheus: by the name, and by conditions on labels. A sample without
 * a label is treated as if the label were empty.
 *
 * @param name the name of the metric
 * @param conditions the conditions, all of which must hold
 */
public record MetricSelector(String name, List<Condition> conditions) {
    private static final int LONGEST_SHOWN = 200;
    private static final Pattern SELECTOR = Pattern.compile("\\s*(\\w+)\\s*(?:\\{(.*)}\\s*)?", Pattern.DOTALL);
    private static final Pattern CONDITION =
            Pattern.compile("\\s*(\\w+)\\s*(=~|!~|!=|=)\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*(,|$)", Pattern.DOTALL);

    public MetricSelector {
        conditions = List.copyOf(conditions);
    }

    /**
     * Parses a selector, for example {@code kafka_consumergroup_lag{consumergroup="billing",topic=~"orders.*"}}.
     *
     * @throws IllegalArgumentException if it is malformed, or if no metric has this name
     */
    public static MetricSelector parse(String text) {
        Matcher selector = SELECTOR.matcher(text);
        if (!selector.matches()) {
            throw malformed(text);
        }
        String name = selector.group(1);
        if (!ServedMetric.isServed(name)) {
            throw new IllegalArgumentException("There is no metric [" + shown(name) + "]. "
                    + new KnownNames("metrics", ServedMetric.names()).insteadOf(name));
        }
        String labels = selector.group(2) == null ? "" : selector.group(2);
        List<Condition> conditions = new ArrayList<>();
        Matcher condition = CONDITION.matcher(labels);
        int end = 0;
        while (condition.find() && condition.start() == end) {
            String value = condition.group(3).replaceAll("\\\\(.)", "$1");
            try {
                conditions.add(new Condition(condition.group(1), condition.group(2), value));
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        "The selector [" + shown(text) + "] has an invalid regular expression: " + e.getDescription(),
                        e);
            }
            end = condition.end();
        }
        if (!labels.substring(end).isBlank()) {
            throw malformed(text);
        }
        return new MetricSelector(name, conditions);
    }

    /** Returns the beginning of a text that the user has given. */
    static String shown(String text) {
        return Html.shortened(text, LONGEST_SHOWN);
    }

    private static IllegalArgumentException malformed(String text) {
        return new IllegalArgumentException(
                "Cannot read the selector [" + shown(text) + "]; expected the name of a metric, and"
                        + " conditions on its labels if any, for example kafka_consumergroup_lag{topic=\"orders\"}");
    }

    boolean matches(MetricSample sample) {
        return sample.name().equals(name)
                && conditions.stream()
                        .allMatch(
                                condition -> condition.holdsFor(sample.labels().getOrDefault(condition.label(), "")));
    }

    /** A condition on a label. The operator is {@code =}, {@code !=}, {@code =~} or {@code !~}. */
    record Condition(String label, String operator, Predicate<String> value) {
        Condition(String label, String operator, String value) {
            this(label, operator, operator.endsWith("~") ? BoundedPattern.ofJava(value)::matches : value::equals);
        }

        boolean holdsFor(String actual) {
            return value.test(actual) != operator.startsWith("!");
        }
    }
}
