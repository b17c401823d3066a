package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ClientMetricsConfigs;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.GroupConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.RelatedConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.controller.ConfigEntry.Source;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.text.BooleanSetting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configs that are in effect for a topic or a node. They come from Kafka's layers, the strongest first: the topic's
 * own configs, the node's dynamic configs, the dynamic defaults of all brokers, the node's configuration file, and the
 * built-in defaults.
 */
public final class EffectiveConfigs {
    private static final ConfigResource ALL_BROKERS = ConfigResource.brokerDefault();

    private final ConfigResource node;
    private final ConfigValues nodeValues;
    private final Map<String, String> staticValues;
    private final ReleaseConfigs release;
    private final DynamicBrokerConfigs dynamicConfigs;

    /** The last result of {@link #nodeValues(MetadataImage)}, for which the log cleaner asks at each look. */
    private volatile @Nullable Parsed parsed;

    private record Parsed(List<Map<String, String>> dynamic, ConfigValues values) {}

    /**
     * @param nodeId the node whose dynamic configs apply
     * @param nodeValues the values in the node's configuration file
     */
    public EffectiveConfigs(int nodeId, ConfigValues nodeValues) {
        this.node = ConfigResource.broker(nodeId);
        this.nodeValues = nodeValues;
        ReleaseConfigs named = ReleaseConfigs.of(nodeValues.given());
        this.release =
                nodeValues.booleanValue(BrokerConfigs.KAFKA3_TOPIC_CONFIGS_ENABLE) ? named.withTopicsOfKafka3() : named;
        this.dynamicConfigs = new DynamicBrokerConfigs(release.broker());
        this.staticValues = new TreeMap<>(nodeValues.given());
        staticValues.putAll(nodeValues.unknown());
        // As in Kafka, both names of the node's id have its value.
        for (String name : List.of(BrokerConfigs.NODE_ID, BrokerConfigs.BROKER_ID)) {
            staticValues.putIfAbsent(name, Integer.toString(nodeId));
        }
    }

    public ReleaseConfigs release() {
        return release;
    }

    /** Returns false for a type of resource that only a later release has (KIP-714, KIP-848). */
    public boolean hasResources(byte type) {
        return !(type == ConfigResource.CLIENT_METRICS && release.isBefore("3.7"))
                && !(type == ConfigResource.GROUP && release.isBefore("4.0"));
    }

    public int minInsyncReplicas(MetadataImage image, String topic) {
        Object value = topicValue(image, topic, TopicConfigs.MIN_INSYNC_REPLICAS);
        return ((Number) value).intValue();
    }

    public boolean isUncleanElectionEnabled(MetadataImage image, String topic) {
        return (Boolean) topicValue(image, topic, TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE);
    }

    /** Returns all configs that are in effect for a topic. Invalid stored values are ignored. */
    public ConfigValues topicValues(MetadataImage image, String topic) {
        return topicValues(image, image.configsOf(ConfigResource.topic(topic)));
    }

    /** Rejects new configs of a topic that do not fit together. Each value is valid on its own. */
    void requireConsistent(String topic, Map<String, String> wanted, MetadataImage image) {
        boolean isAsked = BooleanSetting.isTrue(wanted.get(TopicConfigs.REMOTE_STORAGE_ENABLE));
        try {
            if (wanted.containsKey(TopicConfigs.MIN_COMPACTION_LAG_MS)
                    || wanted.containsKey(TopicConfigs.MAX_COMPACTION_LAG_MS)) {
                RelatedConfigs.checkTopic(topicValues(image, wanted));
            }
            if (isAsked || (Boolean) topicValue(image, topic, TopicConfigs.REMOTE_STORAGE_ENABLE)) {
                TieringConfigs.check(topicValues(image, wanted), nodeValues);
            }
        } catch (InvalidConfigException e) {
            throw new Rejection(ErrorCode.INVALID_CONFIG, "For topic " + topic + ": " + e.getMessage());
        }
    }

    /** Returns the configs that a topic without its own would have on a node. */
    ConfigValues topicDefaults(ConfigValues node) {
        Map<String, String> given = new TreeMap<>(node.given());
        // A node takes any negative time for "no limit", and a topic only -1.
        given.computeIfPresent("log.retention.ms", (name, text) -> node.longValue(name) < 0 ? "-1" : text);
        return topicValues(List.of(new Layer(Source.STATIC_BROKER, given)), Collections.emptyMap());
    }

    private ConfigValues topicValues(MetadataImage image, Map<String, String> overrides) {
        return topicValues(layers(image), overrides);
    }

    private ConfigValues topicValues(List<Layer> layers, Map<String, String> overrides) {
        Map<String, String> merged = new TreeMap<>();
        for (ConfigKey key : release.topic().keys()) {
            String text = setText(key, overrides, layers);
            if (text != null && isValid(key, text)) {
                merged.put(key.name(), text);
            } else if (text != null
                    && key.name().equals(TopicConfigs.SEGMENT_BYTES)
                    && ConfigResources.isNumber(text)) {
                // An older release has stored a size that this one refuses.
                merged.putIfAbsent(TopicConfigs.INTERNAL_SEGMENT_BYTES, text);
            }
        }
        String difference = merged.get("message.timestamp.difference.max.ms");
        if (difference != null) {
            // KIP-937 has split it in two, which take precedence unless they have their default.
            for (String half : List.of(
                    TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS)) {
                if (!release.isBefore("4.0") && !overrides.containsKey(half)) {
                    // This broker has only the halves, so they may stand for a difference that the topic overrides.
                    merged.remove(half);
                }
                merged.merge(
                        half, difference, (own, both) -> Long.parseLong(own.trim()) == Long.MAX_VALUE ? both : own);
            }
        }
        return release.topic().parse(merged);
    }

    /** Returns all configs that are in effect for the node. Invalid stored values are ignored. */
    public ConfigValues nodeValues(MetadataImage image) {
        List<Map<String, String>> dynamic = List.of(image.configsOf(ALL_BROKERS), image.configsOf(node));
        Parsed known = parsed;
        if (known == null || !known.dynamic().equals(dynamic)) {
            known = new Parsed(dynamic, nodeValues(dynamic));
            parsed = known;
        }
        return known.values();
    }

    /**
     * Returns the configs that a broker would have after a change, if its configuration file is like that of this node.
     *
     * @param resource the broker, or all brokers
     * @param wanted the dynamic configs of the resource after the change
     */
    ConfigValues nodeValuesWith(ConfigResource resource, Map<String, String> wanted, MetadataImage image) {
        return nodeValues(
                resource.equals(ALL_BROKERS) ? List.of(wanted) : List.of(image.configsOf(ALL_BROKERS), wanted));
    }

    private ConfigValues nodeValues(List<Map<String, String>> dynamic) {
        Map<String, String> changed = new TreeMap<>();
        for (Map<String, String> configs : dynamic) {
            configs.forEach((name, value) -> {
                if (!isLater(name) && isValid(dynamicConfigs.key(name), value)) {
                    changed.put(name, value);
                }
            });
        }
        if (changed.isEmpty()) {
            return nodeValues;
        }
        Map<String, String> merged = new TreeMap<>(nodeValues.given());
        merged.putAll(nodeValues.unknown());
        merged.putAll(changed);
        return nodeValues.definition().parse(merged);
    }

    /** Returns whether only a later release has this broker config. A client can set it like any unknown name. */
    private boolean isLater(String name) {
        return release.broker().key(name) != null && !release.broker().has(name);
    }

    /** Returns every config of a topic with the given overrides; internal ones only if they are set. */
    public List<ConfigEntry> topic(Map<String, String> overrides, MetadataImage image) {
        List<ConfigEntry> entries = new ArrayList<>();
        List<Layer> layers = layers(image);
        for (ConfigKey key : release.topic().keys()) {
            ConfigEntry entry = topicEntry(key, overrides, layers);
            boolean isSet =
                    release.topic().has(key.name()) ? entry.source() != Source.DEFAULT : entry.source() == Source.TOPIC;
            if (isSet || release.topic().isListed(key)) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /**
     * Describes a topic's config. As in Kafka, its synonyms and its source are about the strongest broker config only:
     * log.roll.ms for segment.ms, although log.roll.hours applies as well.
     */
    private ConfigEntry topicEntry(ConfigKey key, Map<String, String> overrides, List<Layer> layers) {
        List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
        String override = shown(key, overrides.get(key.name()));
        if (override != null) {
            synonyms.add(new ConfigEntry.Synonym(key.name(), override, Source.TOPIC));
        }
        if (!key.synonyms().isEmpty()) {
            addSynonyms(key.synonyms().getFirst().name(), layers, synonyms);
        }
        Source source =
                synonyms.isEmpty() ? Source.DEFAULT : synonyms.getFirst().source();
        String set = shown(key, setText(key, overrides, layers));
        return new ConfigEntry(key, set == null ? key.defaultText() : set, source, false, synonyms);
    }

    /**
     * Returns the value of the strongest layer that sets a topic's config, in the config's own unit; null if none does.
     */
    private @Nullable String setText(ConfigKey key, Map<String, String> overrides, List<Layer> layers) {
        String override = overrides.get(key.name());
        if (override != null) {
            return override;
        }
        if (key.name().equals(TopicConfigs.INTERNAL_SEGMENT_BYTES)
                && (overrides.containsKey(TopicConfigs.SEGMENT_BYTES)
                        || layers.stream()
                                .anyMatch(layer -> layer.values().containsKey(BrokerConfigs.LOG_SEGMENT_BYTES)))) {
            // The small segments of a broker are only a default.
            return null;
        }
        for (Layer layer : layers) {
            for (ConfigKey.Synonym synonym : key.synonyms()) {
                String text = layer.values().get(synonym.name());
                if (text != null && (layer.source() == Source.STATIC_BROKER || !isLater(synonym.name()))) {
                    return synonym.unit().convert(text);
                }
            }
        }
        return null;
    }

    /**
     * Returns which layer determines a config of a new topic. In contrast to the source in {@link #topic}, this is the
     * node's file if that sets log.roll.hours. Kafka has the same two answers.
     */
    Source sourceOfNew(ConfigKey key, Map<String, String> overrides, MetadataImage image) {
        if (overrides.containsKey(key.name())) {
            return Source.TOPIC;
        }
        for (Layer layer : layers(image)) {
            if (key.synonyms().stream().anyMatch(synonym -> layer.values().containsKey(synonym.name()))) {
                return layer.source();
            }
        }
        return Source.DEFAULT;
    }

    /** Returns every config of this node, in the order of their definition; internal ones only if they are set. */
    public List<ConfigEntry> node(MetadataImage image) {
        List<ConfigEntry> entries = new ArrayList<>();
        List<Layer> layers = layers(image);
        for (ConfigKey key : release.broker().keys()) {
            if (key.isUndefinedInKafka() || isLater(key.name())) {
                continue;
            }
            List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
            addSynonyms(key.name(), layers, synonyms);
            boolean set = !synonyms.isEmpty();
            if (!release.broker().isListed(key) && (!set || synonyms.getFirst().source() == Source.DEFAULT)) {
                continue;
            }
            String text = set ? synonyms.getFirst().value() : null;
            entries.add(new ConfigEntry(
                    key,
                    // Kafka describes internal configs, and all synonyms, as they were typed.
                    release.broker().isListed(key) ? shown(key, text) : text,
                    set ? synonyms.getFirst().source() : Source.DEFAULT,
                    !dynamicConfigs.isWritable(key.name()),
                    synonyms));
        }
        addUndefined(entries, layers);
        return entries;
    }

    /** Adds the values of a broker config, the strongest first, and the defaults that would apply without them. */
    private void addSynonyms(String name, List<Layer> layers, List<ConfigEntry.Synonym> synonyms) {
        boolean isGiven = false;
        for (Layer layer : layers) {
            String text = layer.values().get(name);
            if (text != null) {
                synonyms.add(new ConfigEntry.Synonym(name, text, layer.source()));
                isGiven = true;
            }
        }
        addDefault(name, synonyms);
        if (isGiven) {
            addWeaker(name, synonyms);
        }
    }

    private void addDefault(String name, List<ConfigEntry.Synonym> synonyms) {
        ConfigKey key = release.broker().key(name);
        if (key != null && key.defaultText() != null) {
            synonyms.add(new ConfigEntry.Synonym(name, key.defaultText(), Source.DEFAULT));
        }
    }

    /** Adds the defaults of the configs that would apply without this one, as log.retention.hours for log.retention.ms. */
    private void addWeaker(String name, List<ConfigEntry.Synonym> synonyms) {
        for (ConfigKey ofTopic : release.topic().keys()) {
            List<ConfigKey.Synonym> names = ofTopic.synonyms();
            if (!names.isEmpty() && names.getFirst().name().equals(name)) {
                names.subList(1, names.size()).forEach(weaker -> addDefault(weaker.name(), synonyms));
            }
        }
    }

    /**
     * Adds the configs that are set and that Kafka does not define for a node's file: replication throttles (KIP-73),
     * those of one listener (KIP-226), and unknown ones.
     */
    private void addUndefined(List<ConfigEntry> entries, List<Layer> layers) {
        SortedMap<String, List<ConfigEntry.Synonym>> set = new TreeMap<>();
        for (Layer layer : layers) {
            layer.values().forEach((name, value) -> {
                ConfigKey key = release.broker().key(name);
                if (key == null || key.isUndefinedInKafka() || isLater(key.name())) {
                    set.computeIfAbsent(name, ignored -> new ArrayList<>())
                            .add(new ConfigEntry.Synonym(name, value, layer.source()));
                }
            });
        }
        set.forEach((name, synonyms) -> {
            ConfigKey ofAllListeners = dynamicConfigs.ofAllListeners(name);
            if (ofAllListeners != null) {
                addSynonyms(ofAllListeners.name(), layers, synonyms);
            }
            entries.add(new ConfigEntry(
                    dynamicConfigs.key(name),
                    synonyms.getFirst().value(),
                    synonyms.getFirst().source(),
                    !dynamicConfigs.contains(name),
                    synonyms));
        });
    }

    /**
     * Returns every config of a group, whether the group exists or not; internal ones only if they are set. If the
     * group does not set a config, the value comes from this node's config for all groups.
     */
    public List<ConfigEntry> group(String group, MetadataImage image) {
        Map<String, String> own = image.configsOf(new ConfigResource(ConfigResource.GROUP, group));
        List<Layer> layers = layers(image);
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigKey key : release.group().keys()) {
            List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
            String text = shown(key, own.get(key.name()));
            if (text != null) {
                synonyms.add(new ConfigEntry.Synonym(key.name(), text, Source.GROUP));
            }
            String brokerName = GroupConfigs.brokerConfig(key.name());
            ConfigKey ofBroker = release.broker().key(brokerName);
            String defaultText = ofBroker == null ? key.defaultText() : ofBroker.defaultText();
            for (Layer layer : layers) {
                String inLayer = layer.values().get(brokerName);
                if (inLayer != null) {
                    synonyms.add(new ConfigEntry.Synonym(brokerName, inLayer, layer.source()));
                }
            }
            if (defaultText != null) {
                synonyms.add(new ConfigEntry.Synonym(brokerName, defaultText, Source.DEFAULT));
            }
            ConfigEntry.Synonym first = synonyms.isEmpty()
                    ? new ConfigEntry.Synonym(key.name(), null, Source.DEFAULT)
                    : synonyms.getFirst();
            boolean isSet = release.group().has(key.name()) ? first.source() != Source.DEFAULT : text != null;
            if (isSet || release.group().isListed(key)) {
                entries.add(new ConfigEntry(key, shown(key, first.value()), first.source(), false, synonyms));
            }
        }
        return entries;
    }

    /** Returns every config of a client metrics subscription, whether the subscription exists or not. */
    public List<ConfigEntry> clientMetrics(String subscription, MetadataImage image) {
        Map<String, String> own = image.configsOf(new ConfigResource(ConfigResource.CLIENT_METRICS, subscription));
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigKey key : ClientMetricsConfigs.DEFINITION.keys()) {
            String text = shown(key, own.get(key.name()));
            if (text == null && release.isBefore("4.1")) {
                continue;
            }
            // Kafka does not list the default here.
            entries.add(
                    text == null
                            ? new ConfigEntry(key, key.defaultText(), Source.DEFAULT, false, List.of())
                            : new ConfigEntry(
                                    key,
                                    text,
                                    Source.CLIENT_METRICS,
                                    false,
                                    List.of(new ConfigEntry.Synonym(key.name(), text, Source.CLIENT_METRICS))));
        }
        return entries;
    }

    /** Returns the dynamic defaults of all brokers that are set. */
    public List<ConfigEntry> brokerDefaults(MetadataImage image) {
        List<ConfigEntry> entries = new ArrayList<>();
        image.configsOf(ALL_BROKERS)
                .forEach((name, value) -> entries.add(new ConfigEntry(
                        dynamicConfigs.key(name),
                        value,
                        Source.DYNAMIC_DEFAULT_BROKER,
                        !dynamicConfigs.contains(name),
                        List.of(new ConfigEntry.Synonym(name, value, Source.DYNAMIC_DEFAULT_BROKER)))));
        return entries;
    }

    private Object topicValue(MetadataImage image, String topic, String name) {
        ConfigKey key = release.topic().key(name);
        if (key == null || key.defaultValue() == null) {
            throw new IllegalArgumentException("Topic config [" + name + "] does not exist or has no default");
        }
        String text = setText(key, image.configsOf(ConfigResource.topic(topic)), layers(image));
        return text != null && isValid(key, text) ? key.parse(text) : key.defaultValue();
    }

    private List<Layer> layers(MetadataImage image) {
        return List.of(
                new Layer(Source.DYNAMIC_BROKER, image.configsOf(node)),
                new Layer(Source.DYNAMIC_DEFAULT_BROKER, image.configsOf(ALL_BROKERS)),
                new Layer(Source.STATIC_BROKER, staticValues));
    }

    private record Layer(Source source, Map<String, String> values) {}

    private static boolean isValid(ConfigKey key, @Nullable String text) {
        try {
            key.parse(text == null ? "" : text);
            return true;
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    /** Returns a value as Kafka describes it: parsed and written again, so that {@code TRUE} becomes {@code true}. */
    private static @Nullable String shown(ConfigKey key, @Nullable String text) {
        if (text == null || !isValid(key, text)) {
            return text;
        }
        Object value = key.parse(text);
        return value instanceof List<?> items
                ? String.join(",", items.stream().map(String::valueOf).toList())
                : value.toString();
    }
}
