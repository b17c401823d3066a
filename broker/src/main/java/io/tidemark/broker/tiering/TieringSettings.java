package io.tidemark.broker.tiering;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.tidemark.broker.types.InternalTopics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The broker configs for tiered storage.
 *
 * @param skipsToLastTiered whether an empty follower starts after the last remote segment, and not at the leader's first
 *     local one (KIP-1023)
 */
public record TieringSettings(
        long intervalMs, long listOffsetsTimeoutMs, int maxCustomMetadataBytes, boolean skipsToLastTiered) {
    private static final String TOPIC = "remote.log.metadata.topic.";

    public static TieringSettings of(ConfigValues node) {
        return new TieringSettings(
                node.longValue(TieringConfigs.TASK_INTERVAL_MS),
                node.longValue("remote.list.offsets.request.timeout.ms"),
                node.intValue("remote.log.metadata.custom.metadata.max.bytes"),
                node.booleanValue("follower.fetch.last.tiered.offset.enable"));
    }

    /** Returns the settings of the store without their prefix, and the broker's id, as an Integer like in Kafka. */
    public static Map<String, Object> ofStore(ConfigValues node, int brokerId) {
        Map<String, Object> settings =
                new TreeMap<>(withPrefix(node, node.stringValue("remote.log.storage.manager.impl.prefix")));
        settings.put(BrokerConfigs.BROKER_ID, brokerId);
        settings.put(BrokerConfigs.NODE_ID, brokerId);
        return settings;
    }

    /**
     * Returns the settings of {@code __remote_log_metadata}, with Kafka's defaults.
     *
     * @throws InvalidConfigException if one is no positive number
     */
    public static CreatableTopic metadataTopic(ConfigValues node) {
        Map<String, String> given =
                withPrefix(node, node.stringValue("remote.log.metadata.manager.impl.prefix") + TOPIC);
        return new CreatableTopic()
                .setName(InternalTopics.REMOTE_LOG_METADATA)
                .setNumPartitions(count(given, "num.partitions", "50"))
                .setReplicationFactor(count(given, "replication.factor", "3"))
                .setConfigs(List.of(
                        config(TopicConfigs.CLEANUP_POLICY, "delete"),
                        // Unlike in Kafka: local segments are deleted on the strength of these records.
                        config(TopicConfigs.FLUSH_MESSAGES, "1"),
                        config(TopicConfigs.MIN_INSYNC_REPLICAS, Short.toString(count(given, "min.isr", "2"))),
                        config(TopicConfigs.RETENTION_BYTES, "-1"),
                        config(TopicConfigs.RETENTION_MS, given.getOrDefault("retention.ms", "-1"))));
    }

    private static CreatableTopicConfig config(String name, String value) {
        return new CreatableTopicConfig().setName(name).setValue(value);
    }

    private static short count(Map<String, String> given, String name, String defaultText) {
        String text = given.getOrDefault(name, defaultText).strip();
        if (!text.matches("[1-9][0-9]{0,3}")) {
            throw new InvalidConfigException("Config " + TOPIC + name + " is [" + text + "]; expected 1 to 9999");
        }
        return Short.parseShort(text);
    }

    private static Map<String, String> withPrefix(ConfigValues node, String prefix) {
        Map<String, String> found = new TreeMap<>();
        node.unknown().forEach((given, value) -> {
            String name = PluginConfigs.withoutPrefix(given);
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value);
            }
        });
        return found;
    }
}
