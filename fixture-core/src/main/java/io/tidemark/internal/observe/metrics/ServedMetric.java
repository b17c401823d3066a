package io.tidemark.internal.observe.metrics;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The metrics of a cluster, by the names that the usual rules of the JMX exporter give to Kafka's beans. Those of consumer
 * groups have the name that exporters for groups use, because Kafka's brokers have no such metric.
 *
 * <pre>{@code
 * ServedMetric.isServed("kafka_consumergroup_lag"); // true
 * }</pre>
 */
public enum ServedMetric {
    UP("up", false, "Whether the node runs."),
    CONSUMER_GROUP_LAG("kafka_consumergroup_lag", false, "Offsets between a group's commit and the high watermark."),

    UNDER_REPLICATED(
            "kafka_server_replicamanager_underreplicatedpartitions",
            false,
            "Partitions led by the broker whose ISR lacks a replica."),
    UNDER_MIN_ISR(
            "kafka_server_replicamanager_underminisrpartitioncount",
            false,
            "Partitions led by the broker whose ISR is smaller than min.insync.replicas."),
    AT_MIN_ISR(
            "kafka_server_replicamanager_atminisrpartitioncount",
            false,
            "Partitions led by the broker whose ISR has exactly min.insync.replicas."),
    PARTITIONS("kafka_server_replicamanager_partitioncount", false, "Replicas on the broker."),
    LEADERS("kafka_server_replicamanager_leadercount", false, "Partitions led by the broker."),
    ISR_SHRINKS(
            "kafka_server_replicamanager_isrshrinks_total", true, "Replicas that leaders have removed from an ISR."),
    ISR_EXPANDS("kafka_server_replicamanager_isrexpands_total", true, "Replicas that leaders have added to an ISR."),
    LATE_TRANSACTIONS(
            "kafka_server_replicamanager_partitionswithlatetransactionscount",
            false,
            "Partitions led by the broker whose earliest open transaction is late."),
    LAST_STABLE_OFFSET_LAG(
            "kafka_cluster_partition_laststableoffsetlag",
            false,
            "Offsets between a replica's last stable offset and its high watermark."),

    MESSAGES_IN("kafka_server_brokertopicmetrics_messagesin_total", true, "Records appended by leaders."),
    BYTES_IN("kafka_server_brokertopicmetrics_bytesin_total", true, "Bytes appended by leaders."),
    BYTES_OUT("kafka_server_brokertopicmetrics_bytesout_total", true, "Bytes sent to consumers."),

    REQUESTS("kafka_network_requestmetrics_requests_total", true, "Answered requests by API and version."),
    REQUEST_TIMES("kafka_network_requestmetrics_totaltimems", false, "Milliseconds until a request was answered."),
    REQUEST_COUNT("kafka_network_requestmetrics_totaltimems_count", true, "Answered requests by API."),
    LOCAL_TIMES(
            "kafka_network_requestmetrics_localtimems",
            false,
            "Milliseconds in which the node worked on a request or waited for its disk."),
    LOCAL_TIME_COUNT("kafka_network_requestmetrics_localtimems_count", true, "Requests whose local time was measured."),

    FETCH_SESSIONS(
            "kafka_server_fetchsessioncache_numincrementalfetchsessions", false, "Fetch sessions of the broker."),
    FETCH_SESSION_PARTITIONS(
            "kafka_server_fetchsessioncache_numincrementalfetchpartitionscached",
            false,
            "Partitions in fetch sessions."),
    FETCH_SESSION_EVICTIONS(
            "kafka_server_fetchsessioncache_incrementalfetchsessionevictions_total",
            true,
            "Fetch sessions that were evicted for others."),

    FLUSH_TIMES("kafka_log_logflushstats_logflushrateandtimems", false, "Milliseconds that a flush of a log took."),
    FLUSHES("kafka_log_logflushstats_logflushrateandtimems_count", true, "Flushes of logs."),

    OFFLINE_PARTITIONS(
            "kafka_controller_kafkacontroller_offlinepartitionscount", false, "Partitions without a leader."),
    ACTIVE_CONTROLLERS(
            "kafka_controller_kafkacontroller_activecontrollercount", false, "1 for the active controller, else 0."),
    ACTIVE_BROKERS("kafka_controller_kafkacontroller_activebrokercount", false, "Registered brokers that are alive."),
    FENCED_BROKERS("kafka_controller_kafkacontroller_fencedbrokercount", false, "Registered brokers that are fenced."),
    TOPICS("kafka_controller_kafkacontroller_globaltopiccount", false, "Topics of the cluster."),
    ALL_PARTITIONS("kafka_controller_kafkacontroller_globalpartitioncount", false, "Partitions of the cluster."),
    NOT_PREFERRED(
            "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
            false,
            "Partitions whose leader is not the preferred one.");

    private static final Map<String, ServedMetric> BY_NAME =
            Arrays.stream(values()).collect(toUnmodifiableMap(ServedMetric::metricName, Function.identity()));

    private final String metricName;
    private final boolean isCounter;
    private final String help;

    ServedMetric(String metricName, boolean isCounter, String help) {
        this.metricName = metricName;
        this.isCounter = isCounter;
        this.help = help;
    }

    /** Returns the name in Prometheus. */
    public String metricName() {
        return metricName;
    }

    /** Returns whether the value only rises while the node runs. */
    public boolean isCounter() {
        return isCounter;
    }

    /** Returns the meaning of the value in one sentence. */
    public String help() {
        return help;
    }

    /** Returns whether a metric with this name is served. */
    public static boolean isServed(String name) {
        return BY_NAME.containsKey(name);
    }

    /** Returns the names of all metrics. */
    public static List<String> names() {
        return Arrays.stream(values()).map(ServedMetric::metricName).toList();
    }
}
