package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ClientMetricsConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.ConfigType;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.RelatedConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.metadata.ClearElrRecord;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides on config changes of topics, brokers, groups and client metrics subscriptions. Each resource of a request
 * succeeds or fails on its own.
 */
final class ConfigChanges {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final EffectiveConfigs configs;
    private final Policies policies;
    private final DynamicBrokerConfigs dynamicConfigs;

    ConfigChanges(EffectiveConfigs configs, Policies policies) {
        this.configs = configs;
        this.policies = policies;
        this.dynamicConfigs = new DynamicBrokerConfigs(configs.release().broker());
    }

    CommandResult<ApiMessage, IncrementalAlterConfigsResponse> alter(
            IncrementalAlterConfigsRequest request, boolean isForwarded, MetadataImage image) {
        IncrementalAlterConfigsResponse response = new IncrementalAlterConfigsResponse();
        List<ApiMessage> records = new ArrayList<>();
        Set<ConfigResource> repeated = repeated(request.resources().stream()
                .map(asked -> new ConfigResource(asked.resourceType(), asked.resourceName()))
                .toList());
        for (IncrementalAlterConfigsRequest.AlterConfigsResource asked : request.resources()) {
            ConfigResource resource = new ConfigResource(asked.resourceType(), asked.resourceName());
            IncrementalAlterConfigsResponse.AlterConfigsResourceResponse result =
                    new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                            .setResourceType(resource.type())
                            .setResourceName(resource.name());
            response.responses().add(result);
            try {
                requireChangeable(resource, image);
                requireOnce(repeated, resource);
                Set<String> names = new LinkedHashSet<>();
                SortedMap<String, String> wanted = new TreeMap<>(image.configsOf(resource));
                asked.configs().forEach(config -> {
                    requireFirst(names, config.name(), resource);
                    if (config.configOperation() != DELETE) {
                        requireValue(resource, config.name(), config.value());
                    }
                });
                asked.configs().forEach(config -> apply(config, resource, wanted, image));
                if (!isForwarded) {
                    requireNoNewCordon(resource, wanted, image);
                }
                records.addAll(change(resource, wanted, names, image));
            } catch (Rejection rejection) {
                result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.reason());
            }
        }
        return new CommandResult<>(request.validateOnly() ? List.of() : withClearedElr(records, image), response);
    }

    /** Decides on AlterConfigs, the older request, which replaces all configs of a resource. */
    CommandResult<ApiMessage, AlterConfigsResponse> replace(
            AlterConfigsRequest request, boolean isForwarded, MetadataImage image) {
        AlterConfigsResponse response = new AlterConfigsResponse();
        List<ApiMessage> records = new ArrayList<>();
        Set<ConfigResource> repeated = repeated(request.resources().stream()
                .map(asked -> new ConfigResource(asked.resourceType(), asked.resourceName()))
                .toList());
        for (AlterConfigsRequest.AlterConfigsResource asked : request.resources()) {
            ConfigResource resource = new ConfigResource(asked.resourceType(), asked.resourceName());
            AlterConfigsResponse.AlterConfigsResourceResponse result =
                    new AlterConfigsResponse.AlterConfigsResourceResponse()
                            .setResourceType(resource.type())
                            .setResourceName(resource.name());
            response.responses().add(result);
            try {
                requireChangeable(resource, image);
                requireOnce(repeated, resource);
                Set<String> names = new LinkedHashSet<>();
                SortedMap<String, String> wanted = new TreeMap<>();
                asked.configs().forEach(config -> {
                    requireFirst(names, config.name(), resource);
                    wanted.put(config.name(), requireValue(resource, config.name(), config.value()));
                });
                if (!isForwarded) {
                    requireNoNewCordon(resource, wanted, image);
                }
                records.addAll(change(resource, wanted, names, image));
            } catch (Rejection rejection) {
                result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.reason());
            }
        }
        return new CommandResult<>(request.validateOnly() ? List.of() : withClearedElr(records, image), response);
    }

    static void requireValidTopicConfigs(ReleaseConfigs release, String topic, Map<String, String> values) {
        requireValid(ConfigResource.topic(topic), release.topic(), values);
    }

    /** Returns the resources that a request names more than once. None of their changes is made. */
    private static Set<ConfigResource> repeated(List<ConfigResource> asked) {
        Set<ConfigResource> seen = new LinkedHashSet<>();
        return asked.stream()
                .filter(resource -> !seen.add(resource))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void requireChangeable(ConfigResource resource, MetadataImage image) {
        if (!configs.hasResources(resource.type())) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "Kafka " + configs.release().release() + " has no configs for " + resource);
        }
        ConfigResources.requireChangeable(resource, image);
    }

    /** Only a broker can check its directories, so a request that no broker has forwarded can only uncordon (KIP-1066). */
    private void requireNoNewCordon(ConfigResource resource, Map<String, String> wanted, MetadataImage image) {
        String name = BrokerConfigs.CORDONED_LOG_DIRS;
        List<String> before = split(image.configsOf(resource).getOrDefault(name, ""));
        if (resource.type() == ConfigResource.BROKER
                && dynamicConfigs.contains(name)
                && !before.containsAll(split(wanted.getOrDefault(name, "")))) {
            throw new Rejection(
                    ErrorCode.INVALID_CONFIG,
                    "Config " + name + " of " + resource + " is " + before
                            + ", and a controller only removes entries; send the change to the broker");
        }
    }

    private static void requireOnce(Set<ConfigResource> repeated, ConfigResource resource) {
        if (repeated.contains(resource)) {
            throw new Rejection(ErrorCode.INVALID_REQUEST, "The request names " + resource + " more than once");
        }
    }

    private static void requireFirst(Set<String> seen, String config, ConfigResource resource) {
        if (!seen.add(config)) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "The request names config " + config + " of " + resource + " more than once; name it once");
        }
    }

    private static String requireValue(ConfigResource resource, String name, @Nullable String value) {
        if (value == null) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST, "Config " + name + " of " + resource + " is null; expected a value");
        }
        return value;
    }

    private void apply(
            IncrementalAlterConfigsRequest.AlterableConfig config,
            ConfigResource resource,
            SortedMap<String, String> wanted,
            MetadataImage image) {
        String name = config.name();
        switch (config.configOperation()) {
            case SET -> wanted.put(name, requireValue(resource, name, config.value()));
            case DELETE -> wanted.remove(name);
            case APPEND -> {
                List<String> items = items(resource, name, wanted, image);
                for (String item : split(requireValue(resource, name, config.value()))) {
                    if (!items.contains(item)) {
                        items.add(item);
                    }
                }
                wanted.put(name, String.join(",", items));
            }
            case SUBTRACT -> {
                List<String> items = items(resource, name, wanted, image);
                items.removeAll(split(requireValue(resource, name, config.value())));
                wanted.put(name, String.join(",", items));
            }
            default ->
                throw new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "Operation [" + config.configOperation() + "] on config " + name
                                + " is unknown; expected 0 (set), 1 (delete), 2 (append) or 3 (subtract)");
        }
    }

    /** Returns the list that is in effect before the change, so that an append to a default keeps the default. */
    private List<String> items(
            ConfigResource resource, String name, SortedMap<String, String> wanted, MetadataImage image) {
        ConfigKey key = definition(resource).key(name);
        if (key == null
                || key.type() != ConfigType.LIST
                || resource.type() == ConfigResource.CLIENT_METRICS
                || resource.type() == ConfigResource.GROUP) {
            throw new Rejection(
                    ErrorCode.INVALID_CONFIG,
                    "Config " + name + " of " + resource + " cannot be changed by its items; set it instead");
        }
        String current = wanted.get(name);
        if (current == null && resource.type() == ConfigResource.TOPIC) {
            for (ConfigEntry entry : configs.topic(Collections.emptyMap(), image)) {
                if (entry.key().name().equals(name)) {
                    current = entry.value();
                }
            }
        } else if (current == null) {
            current = key.defaultText();
        }
        return current == null ? new ArrayList<>() : new ArrayList<>(split(current));
    }

    private static List<String> split(String text) {
        List<String> items = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            if (!item.trim().isEmpty()) {
                items.add(item.trim());
            }
        }
        return items;
    }

    /** @param named the configs that the request names */
    private List<ApiMessage> change(
            ConfigResource resource, SortedMap<String, String> wanted, Set<String> named, MetadataImage image) {
        ConfigResources.requireValidName(resource);
        SortedMap<String, String> before = image.configsOf(resource);
        // What another release has stored does not prevent the change of other configs.
        SortedMap<String, String> changed = new TreeMap<>(wanted);
        before.forEach(changed::remove);
        requireValid(resource, definition(resource), changed);
        if (resource.type() == ConfigResource.GROUP) {
            requireWithinLimits(resource, wanted, image);
        }
        if (resource.type() == ConfigResource.TOPIC) {
            configs.requireConsistent(resource.name(), wanted, image);
            ConfigResources.requireTopic(resource, image);
        }
        if (resource.type() == ConfigResource.BROKER) {
            changed.forEach((name, value) -> {
                requireDynamic(resource, name);
                requireSupported(name, image);
                requireSmallStep(resource, name, value, image);
                requirePositiveRate(resource, name, value);
            });
            requireFitting(resource, wanted, image);
        }
        List<ApiMessage> records = new ArrayList<>();
        for (String name : before.keySet()) {
            if (!wanted.containsKey(name)) {
                records.add(record(resource, name, null));
            }
        }
        // As in Kafka, a broker's config gets a record even for its current value. The broker then loads a changed
        // file of keys again (KAFKA-14136), and the controller empties the ELR for min.insync.replicas.
        wanted.forEach((name, value) -> {
            if (changed.containsKey(name) || (resource.type() == ConfigResource.BROKER && named.contains(name))) {
                records.add(record(resource, name, value));
            }
        });
        if (resource.type() == ConfigResource.BROKER && ControllerFeatures.isElrEnabled(image)) {
            records.forEach(change -> requireOneMinInsyncReplicas(resource, (ConfigRecord) change));
        }
        policies.requireAllowed(forPolicy(resource, before, wanted, named));
        return records;
    }

    /** A policy sees the named configs whose values change. Of a broker it sees all named configs, as in Kafka. */
    private static Policies.ConfigChange forPolicy(
            ConfigResource resource, Map<String, String> before, Map<String, String> wanted, Set<String> named) {
        SortedMap<String, @Nullable String> values = new TreeMap<>();
        for (String name : named) {
            if (resource.type() == ConfigResource.BROKER || !Objects.equals(before.get(name), wanted.get(name))) {
                values.put(name, wanted.get(name));
            }
        }
        return new Policies.ConfigChange(resource, values);
    }

    private void requireWithinLimits(ConfigResource group, SortedMap<String, String> wanted, MetadataImage image) {
        GroupLimits limits = new GroupLimits(configs.nodeValues(image));
        wanted.forEach((name, value) -> {
            String problem = limits.problem(name, value, wanted);
            if (problem != null) {
                throw new Rejection(
                        ErrorCode.INVALID_CONFIG,
                        "Config " + name + " of " + group + " is [" + value + "]; " + problem);
            }
        });
    }

    /** Rejects a change of a config that brokers read only at their start (KIP-226). */
    private void requireDynamic(ConfigResource resource, String name) {
        String problem = dynamicConfigs.problem(name, resource.equals(ConfigResource.brokerDefault()));
        if (problem != null) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST, "Config " + name + " of " + resource + " cannot be changed: " + problem);
        }
    }

    /** Rejects a number of threads that is less than half or more than twice the current one (KIP-226). */
    private void requireSmallStep(ConfigResource resource, String name, String value, MetadataImage image) {
        if (!dynamicConfigs.isThreadCount(name)) {
            return;
        }
        int current = configs.nodeValuesWith(resource, image.configsOf(resource), image)
                .intValue(name);
        long wanted = Long.parseLong(value.trim());
        if (wanted < Math.max(1, current / 2) || wanted > 2L * current) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "Config " + name + " of " + resource + " is [" + current + "] and would become [" + wanted
                            + "]; one change can at most halve or double it");
        }
    }

    /** Rejects a change of a connection rate to 0, as Kafka does. A broker may still start with that rate. */
    private static void requirePositiveRate(ConfigResource resource, String name, String value) {
        if (name.endsWith(BrokerConfigs.MAX_CONNECTION_CREATION_RATE)
                && value.strip().matches("[+-]?0+")) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "Config " + name + " of " + resource + " would become [0]; expected at least 1");
        }
    }

    /** Rejects values that do not fit the other configs of the broker. */
    private void requireFitting(ConfigResource resource, SortedMap<String, String> wanted, MetadataImage image) {
        try {
            ConfigValues node = configs.nodeValuesWith(resource, wanted, image);
            RelatedConfigs.check(node);
            TieringConfigs.checkRetention(configs.topicDefaults(node));
        } catch (InvalidConfigException e) {
            throw new Rejection(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private void requireSupported(String name, MetadataImage image) {
        short needed = MetadataVersions.WITH_CORDONED_DIRECTORIES;
        if (name.equals(BrokerConfigs.CORDONED_LOG_DIRS)
                && dynamicConfigs.contains(name)
                && image.featureLevel(ControllerFeatures.METADATA_VERSION) < needed) {
            throw new Rejection(
                    ErrorCode.INVALID_CONFIG,
                    "Config " + name + " needs metadata.version " + MetadataVersions.nameOf(needed) + " or higher");
        }
    }

    /** Rejects different values per broker: the eligible leader replicas need one min.insync.replicas (KIP-966). */
    private static void requireOneMinInsyncReplicas(ConfigResource resource, ConfigRecord change) {
        if (!change.name().equals(BrokerConfigs.MIN_INSYNC_REPLICAS)) {
            return;
        }
        if (!resource.equals(ConfigResource.brokerDefault())) {
            throw new Rejection(
                    ErrorCode.INVALID_CONFIG,
                    "The min.insync.replicas of one broker cannot be changed while " + ControllerFeatures.ELR_VERSION
                            + " is on: set it for all brokers, or for a topic");
        }
        if (change.value() == null) {
            throw new Rejection(
                    ErrorCode.INVALID_CONFIG,
                    "The cluster's min.insync.replicas cannot be removed while " + ControllerFeatures.ELR_VERSION
                            + " is on: set another value instead");
        }
    }

    static ConfigRecord record(ConfigResource resource, String name, @Nullable String value) {
        return new ConfigRecord()
                .setResourceType(resource.type())
                .setResourceName(resource.name())
                .setName(name)
                .setValue(value);
    }

    private ConfigDefinition definition(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> configs.release().topic();
            case ConfigResource.GROUP -> configs.release().group();
            case ConfigResource.CLIENT_METRICS -> ClientMetricsConfigs.DEFINITION;
            default -> configs.release().broker();
        };
    }

    private static void requireValid(ConfigResource resource, ConfigDefinition definition, Map<String, String> values) {
        List<String> unknown =
                values.keySet().stream().filter(name -> !definition.has(name)).toList();
        if (resource.type() != ConfigResource.BROKER && !unknown.isEmpty()) {
            throw new Rejection(
                    resource.type() == ConfigResource.CLIENT_METRICS
                            ? ErrorCode.INVALID_REQUEST
                            : ErrorCode.INVALID_CONFIG,
                    "Unknown config " + unknown + " for " + resource
                            + "; check its spelling, and that this release of Kafka has it");
        }
        for (Map.Entry<String, String> entry : values.entrySet()) {
            ConfigKey key = resource.type() == ConfigResource.BROKER
                    ? new DynamicBrokerConfigs(definition).key(entry.getKey())
                    : definition.key(entry.getKey());
            try {
                if (key != null) {
                    key.parse(entry.getValue());
                    if (resource.type() == ConfigResource.BROKER || resource.type() == ConfigResource.GROUP) {
                        key.requireDistinct(entry.getValue());
                    }
                }
            } catch (InvalidConfigException e) {
                throw new Rejection(
                        errorOfInvalidValue(resource, entry.getKey(), entry.getValue()),
                        "For " + resource + ": " + e.getMessage());
            }
        }
    }

    /** Returns Kafka's error for an invalid value. Brokers, and intervals out of their range, have another one. */
    private static ErrorCode errorOfInvalidValue(ConfigResource resource, String name, String value) {
        boolean isInterval = resource.type() == ConfigResource.CLIENT_METRICS
                && name.equals(ClientMetricsConfigs.INTERVAL_MS)
                && ConfigResources.isNumber(value);
        return resource.type() == ConfigResource.BROKER || isInterval
                ? ErrorCode.INVALID_REQUEST
                : ErrorCode.INVALID_CONFIG;
    }

    /** Empties the ELR after a change of min.insync.replicas, because its members may lack what is committed next. */
    private static List<ApiMessage> withClearedElr(List<ApiMessage> records, MetadataImage image) {
        List<ApiMessage> all = new ArrayList<>(records);
        for (ApiMessage record : records) {
            if (record instanceof ConfigRecord config
                    && config.name().equals(TopicConfigs.MIN_INSYNC_REPLICAS)
                    && ControllerFeatures.isElrEnabled(image)) {
                boolean isForAll = config.resourceType() == ConfigResource.BROKER;
                all.add(new ClearElrRecord().setTopicName(isForAll ? "" : config.resourceName()));
            }
        }
        return all;
    }
}
