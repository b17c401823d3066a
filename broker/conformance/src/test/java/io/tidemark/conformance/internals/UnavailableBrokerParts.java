package io.tidemark.conformance.internals;

import kafka.server.KafkaBroker;
import kafka.server.KafkaRequestHandlerPool;
import kafka.server.QuotaFactory;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.security.CredentialProvider;
import org.apache.kafka.server.BrokerLifecycleManager;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.apache.kafka.server.metrics.LinuxIoMetricsCollector;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/** The members of the Scala trait that have no counterpart in a node under test. */
public abstract class UnavailableBrokerParts implements KafkaBroker {
    @Override
    public Metrics metrics() {
        throw StandIn.unavailable("metrics");
    }

    @Override
    public BrokerLifecycleManager lifecycleManager() {
        throw StandIn.unavailable("lifecycleManager");
    }

    @Override
    public KafkaRequestHandlerPool dataPlaneRequestHandlerPool() {
        throw StandIn.unavailable("dataPlaneRequestHandlerPool");
    }

    @Override
    public LogDirFailureChannel logDirFailureChannel() {
        throw StandIn.unavailable("logDirFailureChannel");
    }

    @Override
    public Option<RemoteLogManager> remoteLogManagerOpt() {
        throw StandIn.unavailable("remoteLogManagerOpt");
    }

    @Override
    public DelegationTokenCache tokenCache() {
        throw StandIn.unavailable("tokenCache");
    }

    @Override
    public CredentialProvider credentialProvider() {
        throw StandIn.unavailable("credentialProvider");
    }

    @Override
    public NodeToControllerChannelManager clientToControllerChannelManager() {
        throw StandIn.unavailable("clientToControllerChannelManager");
    }

    @Override
    public Scheduler kafkaScheduler() {
        throw StandIn.unavailable("kafkaScheduler");
    }

    @Override
    public QuotaFactory.QuotaManagers quotaManagers() {
        throw StandIn.unavailable("quotaManagers");
    }

    @Override
    public BrokerTopicStats brokerTopicStats() {
        throw StandIn.unavailable("brokerTopicStats");
    }

    @Override
    public KafkaYammerMetrics kafkaYammerMetrics() {
        throw StandIn.unavailable("kafkaYammerMetrics");
    }

    @Override
    public int NumFetchSessionCacheShards() {
        throw StandIn.unavailable("NumFetchSessionCacheShards");
    }

    @Override
    public String logIdent() {
        throw StandIn.unavailable("logIdent");
    }

    @Override
    public KafkaMetricsGroup kafka$server$KafkaBroker$$metricsGroup() {
        throw StandIn.unavailable("metricsGroup");
    }

    @Override
    public LinuxIoMetricsCollector kafka$server$KafkaBroker$$linuxIoMetricsCollector() {
        throw StandIn.unavailable("linuxIoMetricsCollector");
    }

    @Override
    public void logIdent_$eq(String prefix) {}

    @Override
    public void kafka$server$KafkaBroker$_setter_$NumFetchSessionCacheShards_$eq(int shards) {}

    @Override
    public void kafka$server$KafkaBroker$_setter_$kafka$server$KafkaBroker$$metricsGroup_$eq(KafkaMetricsGroup group) {}

    @Override
    public void kafka$server$KafkaBroker$_setter_$kafka$server$KafkaBroker$$linuxIoMetricsCollector_$eq(
            LinuxIoMetricsCollector collector) {}
}
