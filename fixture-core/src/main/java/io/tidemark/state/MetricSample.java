package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collections;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The value of a metric at one moment, with the name and labels under which Prometheus has it. Immutable.
 *
 * <pre>{@code
 * MetricSample lag = cluster.metrics().samples("kafka_consumergroup_lag{topic=\"orders\"}").get(0);
 * System.out.println(lag.labels().get("consumergroup") + " is " + lag.value() + " records behind");
 * }</pre>
 *
 * @param name the name, for example {@code kafka_server_replicamanager_underreplicatedpartitions}
 * @param labels the labels by name; {@code instance} is the node, for example {@code broker-1}
 */
@ApiStatus.Stable
public record MetricSample(String name, SortedMap<String, String> labels, double value) {
    public MetricSample {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** Returns the sample as Prometheus shows it, for example {@code up{instance="broker-1"} 1}. */
    @Override
    public String toString() {
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        labels.forEach((label, text) -> all.add(label + "=\"" + escaped(text) + "\""));
        return name + all + " " + (value == Math.rint(value) ? String.valueOf((long) value) : String.valueOf(value));
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
