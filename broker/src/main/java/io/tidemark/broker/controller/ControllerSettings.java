package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.types.FolderNames;

/**
 * The settings of a controller.
 *
 * @param nodeId this controller's node id
 * @param clusterId the cluster's id
 * @param values the node's configs
 * @param policies the operator's restrictions of topics and configs
 * @param folderNames the limits of this node's file system, which stands for those of the brokers
 */
public record ControllerSettings(
        int nodeId, String clusterId, ConfigValues values, Policies policies, FolderNames folderNames) {
    int defaultPartitions() {
        return values.intValue(BrokerConfigs.NUM_PARTITIONS);
    }

    short defaultReplicationFactor() {
        return (short) values.intValue(BrokerConfigs.DEFAULT_REPLICATION_FACTOR);
    }

    boolean topicDeletionEnabled() {
        return values.booleanValue(BrokerConfigs.DELETE_TOPIC_ENABLE);
    }

    boolean hasAuthorizer() {
        return !values.stringValue(BrokerConfigs.AUTHORIZER_CLASS_NAME).isEmpty();
    }

    public long brokerSessionTimeoutMs() {
        return values.longValue(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS);
    }
}
