package io.tidemark.broker.config;

import static io.tidemark.broker.config.ConfigRule.atLeast;

import java.util.Comparator;
import java.util.stream.Stream;

/** The topic configs with what Kafka 4.0 has taken away: small segments (KIP-1030) and three names. */
public final class Kafka3TopicConfigs {
    /** The broker config that selects this definition. */
    public static final String ENABLE = "tidemark.kafka3.topic.configs.enable";

    public static final String TIMESTAMP_DIFFERENCE_MAX_MS = "message.timestamp.difference.max.ms";

    private static final String NO_EFFECT = "No effect: all records have the current format.";

    public static final ConfigDefinition DEFINITION = new ConfigDefinition(Stream.concat(
                    TopicConfigs.DEFINITION.keys().stream().map(Kafka3TopicConfigs::withOldBound),
                    Stream.of(
                            ConfigKey.of(
                                    "message.downconversion.enable",
                                    ConfigType.BOOLEAN,
                                    "true",
                                    ConfigRule.NONE,
                                    NO_EFFECT),
                            ConfigKey.of(
                                    "message.format.version", ConfigType.STRING, "3.0-IV1", ConfigRule.NONE, NO_EFFECT),
                            ConfigKey.of(
                                    TIMESTAMP_DIFFERENCE_MAX_MS,
                                    ConfigType.LONG,
                                    Long.toString(Long.MAX_VALUE),
                                    atLeast(0),
                                    "How far the time of a record may be from that of the broker, in both directions.")))
            .sorted(Comparator.comparing(ConfigKey::name))
            .toList());

    private Kafka3TopicConfigs() {}

    private static ConfigKey withOldBound(ConfigKey key) {
        return !key.name().equals(TopicConfigs.SEGMENT_BYTES)
                ? key
                : ConfigKey.of(
                                key.name(),
                                key.type(),
                                key.defaultText(),
                                atLeast(TopicConfigs.MIN_SMALL_SEGMENT_BYTES),
                                key.documentation())
                        .withSynonyms(key.synonyms().toArray(ConfigKey.Synonym[]::new));
    }
}
