package io.tidemark.internal.observe.metrics;

import io.tidemark.broker.types.Metric;
import io.tidemark.state.MetricSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Names Kafka's beans as the example rules of the Prometheus JMX exporter for Kafka do.
 *
 * <pre>
 *   kafka.server:type=ReplicaManager,name=LeaderCount             Value           kafka_server_replicamanager_leadercount
 *   kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec       Count           kafka_server_brokertopicmetrics_bytesin_total
 *   kafka.network:type=RequestMetrics,name=TotalTimeMs,request=*  Count           kafka_network_requestmetrics_totaltimems_count
 *                                                                 99thPercentile  kafka_network_requestmetrics_totaltimems{quantile="0.99"}
 * </pre>
 */
final class ExporterRules {
    private static final String DOMAIN = "kafka.";
    private static final String PER_SECOND = "PerSec";
    private static final String PERCENTILE = "thPercentile";

    private ExporterRules() {}

    /** Returns the samples of a metric. The rules skip the other attributes, such as the mean. */
    static List<MetricSample> samples(Metric metric, String instance) {
        return samples(metric, instance, name -> true);
    }

    /** Returns those of the samples whose names are wanted. */
    static List<MetricSample> samples(Metric metric, String instance, Predicate<String> isWanted) {
        List<MetricSample> samples = new ArrayList<>();
        boolean isRate = metric.name().endsWith(PER_SECOND);
        String name = nameOf(
                metric,
                isRate ? metric.name().substring(0, metric.name().length() - PER_SECOND.length()) : metric.name());
        metric.values().forEach((attribute, value) -> {
            boolean isCount = attribute.equals(Metric.COUNT);
            boolean isQuantile = attribute.endsWith(PERCENTILE);
            String ofSample = isCount ? name + (isRate ? "_total" : "_count") : name;
            if ((isCount || isQuantile || attribute.equals(Metric.VALUE)) && isWanted.test(ofSample)) {
                SortedMap<String, String> labels = new TreeMap<>(metric.tags());
                labels.put("instance", instance);
                if (isQuantile) {
                    labels.put("quantile", "0." + attribute.substring(0, attribute.length() - PERCENTILE.length()));
                }
                samples.add(new MetricSample(ofSample, labels, value));
            }
        });
        return samples;
    }

    /** Returns whether any sample of a metric is served. */
    static boolean isServed(Metric metric) {
        return !samples(metric, "", ServedMetric::isServed).isEmpty();
    }

    private static String nameOf(Metric metric, String name) {
        return ("kafka_" + metric.domain().substring(DOMAIN.length()) + "_" + metric.type() + "_" + name)
                .toLowerCase(Locale.ROOT);
    }
}
