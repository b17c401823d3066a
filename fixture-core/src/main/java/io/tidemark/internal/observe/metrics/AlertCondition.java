package io.tidemark.internal.observe.metrics;

import io.tidemark.state.MetricSample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The expression of an alert that compares current values with a number. Of the query language of Prometheus, this is what
 * most alerts on gauges use:
 *
 * <pre>
 *   selector &gt; 0
 *   sum(selector) != 1
 *   max by (consumergroup) (selector) &gt;= 1000
 * </pre>
 *
 * @param selector selects the samples
 * @param aggregation the function that combines them, or null
 * @param by the labels whose values are combined separately
 * @param operator compares each value with the number
 * @param number the number
 */
public record AlertCondition(
        String selector, @Nullable String aggregation, List<String> by, String operator, double number) {
    private static final String SELECTOR = "(\\w+\\s*(?:\\{(?:[^\"}]|\"(?:[^\"\\\\]|\\\\.)*\")*})?)";
    private static final String BY = "(?:by\\s*\\(([\\w\\s,]*)\\)\\s*)?";
    private static final Pattern CONDITION =
            Pattern.compile("\\s*(?:(sum|min|max|avg|count)\\s*" + BY + "\\(\\s*" + SELECTOR + "\\s*\\)\\s*" + BY + "|"
                    + SELECTOR + ")\\s*(==|!=|>=|<=|>|<)\\s*([-+]?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?)\\s*");

    private static final int AGGREGATION = 1;
    private static final int BY_BEFORE = 2;
    private static final int AGGREGATED = 3;
    private static final int BY_AFTER = 4;
    private static final int PLAIN = 5;
    private static final int OPERATOR = 6;
    private static final int NUMBER = 7;

    public AlertCondition {
        by = List.copyOf(by);
    }

    /**
     * Parses the expression of an alert.
     *
     * @throws IllegalArgumentException if it is none of the supported expressions, or if no metric has its name
     */
    public static AlertCondition parse(String expression) {
        Matcher found = CONDITION.matcher(expression);
        if (!found.matches()) {
            throw new IllegalArgumentException(
                    "Cannot evaluate the expression [" + MetricSelector.shown(expression.strip()) + "]; expected a"
                            + " comparison of a metric with a number, for example [sum(up) < 3]. Functions over time, such as"
                            + " rate, need a Prometheus server: let it read the address that cluster.metrics().serve() returns");
        }
        String aggregation = found.group(AGGREGATION);
        String labels = found.group(BY_BEFORE) != null ? found.group(BY_BEFORE) : found.group(BY_AFTER);
        String selector = aggregation == null ? found.group(PLAIN) : found.group(AGGREGATED);
        MetricSelector.parse(selector);
        return new AlertCondition(
                selector.strip(),
                aggregation,
                labels == null
                        ? List.of()
                        : Arrays.stream(labels.split(","))
                                .map(String::strip)
                                .filter(label -> !label.isEmpty())
                                .toList(),
                found.group(OPERATOR),
                Double.parseDouble(found.group(NUMBER)));
    }

    /** Returns the values that are compared with the number. */
    public List<MetricSample> values(List<MetricSample> selected) {
        if (aggregation == null) {
            return selected;
        }
        Map<SortedMap<String, String>, DoubleSummaryStatistics> groups = new LinkedHashMap<>();
        for (MetricSample sample : selected) {
            SortedMap<String, String> labels = new TreeMap<>(sample.labels());
            labels.keySet().retainAll(by);
            groups.computeIfAbsent(labels, group -> new DoubleSummaryStatistics())
                    .accept(sample.value());
        }
        List<MetricSample> values = new ArrayList<>();
        groups.forEach((labels, group) ->
                values.add(new MetricSample(aggregation + "(" + selector + ")", labels, combined(group))));
        return values;
    }

    private double combined(DoubleSummaryStatistics group) {
        return switch (String.valueOf(aggregation)) {
            case "min" -> group.getMin();
            case "max" -> group.getMax();
            case "avg" -> group.getAverage();
            case "count" -> group.getCount();
            default -> group.getSum();
        };
    }

    /** Returns whether the alert would fire for a value. */
    public boolean holdsFor(MetricSample value) {
        int comparison = Double.compare(value.value(), number);
        return switch (operator) {
            case ">" -> comparison > 0;
            case ">=" -> comparison >= 0;
            case "<" -> comparison < 0;
            case "<=" -> comparison <= 0;
            case "!=" -> comparison != 0;
            default -> comparison == 0;
        };
    }
}
