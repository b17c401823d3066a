package io.tidemark.broker.types;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A metric of a node at one moment, with the names that Apache Kafka gives its JMX bean.
 *
 * @param domain the domain of the bean, for example {@code kafka.server}
 * @param type its type, for example {@code BrokerTopicMetrics}
 * @param name its name, for example {@code MessagesInPerSec}
 * @param tags its other properties in Kafka's order, for example the topic
 * @param values the values by attribute: {@link #VALUE} for a gauge, {@link #COUNT} and others for everything else
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record Metric(
        String domain, String type, String name, Map<String, String> tags, SortedMap<String, Double> values) {
    /** The attribute with the current value of a gauge. */
    public static final String VALUE = "Value";

    /** The attribute with the number of events since the start of the node. */
    public static final String COUNT = "Count";

    public Metric {
        tags = Collections.unmodifiableMap(new LinkedHashMap<>(tags));
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public static Metric gauge(String domain, String type, String name, double value) {
        return gauge(domain, type, name, Collections.emptyMap(), value);
    }

    /** Returns a gauge of one of several things, for example of a partition. */
    public static Metric gauge(String domain, String type, String name, Map<String, String> tags, double value) {
        return new Metric(domain, type, name, tags, valueOf(VALUE, value));
    }

    /** Creates the metric of events of which only the number is known. */
    public static Metric counter(String domain, String type, String name, Map<String, String> tags, long count) {
        return new Metric(domain, type, name, tags, valueOf(COUNT, (double) count));
    }

    private static SortedMap<String, Double> valueOf(String attribute, double value) {
        SortedMap<String, Double> values = new TreeMap<>();
        values.put(attribute, value);
        return values;
    }

    /** Returns the name of the bean, for example {@code kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs}. */
    public String bean() {
        StringBuilder bean = new StringBuilder(domain + ":type=" + type + ",name=" + name);
        tags.forEach((tag, value) -> bean.append(',').append(tag).append('=').append(value));
        return bean.toString();
    }
}
