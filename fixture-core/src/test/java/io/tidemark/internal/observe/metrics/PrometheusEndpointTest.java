package io.tidemark.internal.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.Metric;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrometheusEndpointTest {
    @Test
    void writesTheTextFormatWithTheNamesOfTheExampleRules() {
        Metric messages =
                Metric.counter("kafka.server", "BrokerTopicMetrics", "MessagesInPerSec", Map.of("topic", "orders"), 7);
        Metric leaders = Metric.gauge("kafka.server", "ReplicaManager", "LeaderCount", 2);
        Metric times = new Metric(
                "kafka.network",
                "RequestMetrics",
                "TotalTimeMs",
                Map.of("request", "Produce"),
                new TreeMap<>(Map.of("Count", 4.0, "Mean", 1.0, "99thPercentile", 2.5)));

        String text = PrometheusEndpoint.text(Stream.of(messages, leaders, times, leaders)
                .flatMap(metric -> ExporterRules.samples(metric, "broker-1").stream())
                .toList());

        assertThat(text).isEqualTo("""
                # HELP kafka_server_replicamanager_leadercount Partitions led by the broker.
                # TYPE kafka_server_replicamanager_leadercount gauge
                kafka_server_replicamanager_leadercount{instance="broker-1"} 2
                kafka_server_replicamanager_leadercount{instance="broker-1"} 2
                # HELP kafka_server_brokertopicmetrics_messagesin_total Records appended by leaders.
                # TYPE kafka_server_brokertopicmetrics_messagesin_total counter
                kafka_server_brokertopicmetrics_messagesin_total{instance="broker-1",topic="orders"} 7
                # HELP kafka_network_requestmetrics_totaltimems Milliseconds until a request was answered.
                # TYPE kafka_network_requestmetrics_totaltimems gauge
                kafka_network_requestmetrics_totaltimems{instance="broker-1",quantile="0.99",request="Produce"} 2.5
                # HELP kafka_network_requestmetrics_totaltimems_count Answered requests by API.
                # TYPE kafka_network_requestmetrics_totaltimems_count counter
                kafka_network_requestmetrics_totaltimems_count{instance="broker-1",request="Produce"} 4
                """);
    }
}
