package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.metrics.MetricBeans;
import io.tidemark.internal.observe.metrics.MetricSelector;
import io.tidemark.state.MetricSample;
import java.net.URI;
import java.util.List;
import javax.management.MBeanServer;

/**
 * The metrics of a cluster: those of its nodes under the names that the usual rules of the Prometheus JMX exporter give to
 * Kafka's beans, {@code kafka_consumergroup_lag} for consumer groups, and {@code up}. A test can check with them whether
 * an alert would have fired. Each call reads the current values. Thread-safe.
 *
 * <pre>{@code
 * cluster.broker(3).kill();
 * assertThat(cluster.metrics())
 *         .eventually()
 *         .fires("kafka_server_replicamanager_underreplicatedpartitions > 0");
 * }</pre>
 *
 * <p>Selectors are those of Prometheus: the name of a metric, and conditions on its labels if any, as in
 * {@code kafka_consumergroup_lag{consumergroup="billing",topic=~"orders.*"}}. All methods throw an
 * {@link UnsupportedByBackendException} if the metrics of the nodes cannot be read.
 *
 * <ul>
 *   <li><b>Labels.</b> The metrics of nodes have the label {@code instance}, with a value such as {@code broker-1}. The lag of a group
 *       has {@code consumergroup}, {@code topic} and {@code partition} instead. The metrics of requests have {@code request} and
 *       {@code version}. Times have {@code quantile}, which is computed over the latest 1024 events.
 *   <li><b>The local time of a request</b> includes the wait for a slow disk, but not the wait for followers or for new records. As in
 *       Kafka, it does not include the reads that a fetch makes after it has waited for records. Nor does it include the time for which
 *       an append keeps a response from being sent.
 *   <li><b>{@code up} has a value for every node,</b> even for one that is down. In production, Prometheus adds this metric itself.
 *   <li><b>Messages and bytes are reported twice,</b> as in Kafka: once for each topic, and once as a total without the
 *       label {@code topic}. Select {@code {topic!=""}} or {@code {topic=""}} before you add them up.
 *   <li><b>The lag of a group is a difference of offsets,</b> as exporters measure it. So it also counts transaction
 *       markers, which the assertion {@code hasLag} does not.
 *   <li><b>Every replica reports the lag of its last stable offset,</b> with the labels {@code topic} and
 *       {@code partition}. Every open transaction causes that lag, so let an alert count the late transactions instead.
 *   <li><b>A transaction is late,</b> as in Kafka, if the timestamp of its last batch is older than
 *       {@code transaction.max.timeout.ms} plus 5 minutes, which is 20 minutes by default. A healthy transaction is
 *       therefore late too if its records have old timestamps.
 *   <li><b>A transaction is not late</b> if it writes after the test has advanced the clock, although its producer keeps the system's
 *       time. After an election or a restart, it can count as late until it writes again.
 * </ul>
 */
@ApiStatus.Stable
public final class ClusterMetrics {
    private final Cluster cluster;

    ClusterMetrics(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the cluster whose metrics these are. */
    public Cluster cluster() {
        return cluster;
    }

    /** Returns the current samples of all metrics. A node that does not run has only {@code up}. */
    public List<MetricSample> samples() {
        return cluster.running().metrics().all(settled());
    }

    private ClusterView settled() {
        return cluster.settling().await(Selection.all());
    }

    /**
     * Returns the current samples that a selector matches; empty if there are none.
     *
     * <pre>{@code
     * cluster.metrics().samples("kafka_consumergroup_lag{consumergroup=\"billing\"}");
     * }</pre>
     *
     * @throws IllegalArgumentException if the selector is malformed, or if no metric has this name
     */
    public List<MetricSample> samples(String selector) {
        return cluster.running().metrics().matching(MetricSelector.parse(selector), settled());
    }

    /**
     * Returns the sum of all samples that a selector matches; 0 if there are none.
     *
     * <pre>{@code
     * double before = cluster.metrics().sum("kafka_server_replicamanager_isrshrinks_total");
     * }</pre>
     *
     * @throws IllegalArgumentException if the selector is malformed, or if no metric has this name
     */
    public double sum(String selector) {
        return samples(selector).stream().mapToDouble(MetricSample::value).sum();
    }

    /**
     * Serves the metrics to Prometheus until the cluster is closed, and returns the address. It is on the loopback
     * address, at a free port.
     *
     * <pre>{@code
     * URI address = cluster.metrics().serve(); // http://127.0.0.1:40123/metrics
     * }</pre>
     */
    public URI serve() {
        return serve(0);
    }

    /**
     * Serves the metrics like {@link #serve()}, at a port that is in the configuration of Prometheus. All nodes share
     * that port. Set {@code honor_labels}, so that Prometheus does not overwrite the label {@code instance}:
     *
     * <pre>{@code
     * scrape_configs:
     *   - job_name: kafka
     *     scrape_interval: 1s
     *     honor_labels: true
     *     static_configs:
     *       - targets: ['127.0.0.1:9404']
     * }</pre>
     *
     * @throws IllegalStateException if this cluster already serves them at another port
     * @throws java.io.UncheckedIOException if the port is in use
     */
    public URI serve(int port) {
        return cluster.running().metricsEndpoint().start(port);
    }

    /**
     * Returns a server with the JMX beans of a node under Kafka's names, for example
     * {@code kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions}. It has the beans that the node has now,
     * such as those of topics with records. Reading an attribute returns its current value. Each node has a server of its
     * own, because the beans of all brokers have the same names. Beans that count events have the attribute
     * {@code Count}, but no rates such as {@code OneMinuteRate}.
     *
     * <pre>{@code
     * ObjectName bean = new ObjectName("kafka.server:type=ReplicaManager,name=LeaderCount");
     * Object leaders = cluster.metrics().beans(1).getAttribute(bean, "Value");
     * }</pre>
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public MBeanServer beans(int nodeId) {
        return MetricBeans.of(cluster.running().metrics(), cluster.members().node(nodeId));
    }

    @Override
    public String toString() {
        return "metrics of the cluster";
    }
}
