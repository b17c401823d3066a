package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.ControllerRegistration;
import io.tidemark.broker.metadata.FeatureRange;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import io.tidemark.broker.protocol.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides on UpdateFeatures (KIP-584, KIP-778). A request succeeds or fails as a whole. Every registered node has to
 * support a new level. Messages that Kafka's tool shows and its tests compare are the same as in Kafka.
 */
final class FeatureUpdates {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;

    private final ControllerSettings settings;

    FeatureUpdates(ControllerSettings settings) {
        this.settings = settings;
    }

    CommandResult<ApiMessage, UpdateFeaturesResponse> update(
            UpdateFeaturesRequest request, MetadataImage image, short kraftVersion) {
        try {
            List<ApiMessage> records = decide(request, image, kraftVersion);
            UpdateFeaturesResponse response = accepted(request);
            return new CommandResult<>(request.validateOnly() ? List.of() : records, response);
        } catch (Rejection e) {
            return CommandResult.of(new UpdateFeaturesResponse()
                    .setErrorCode(e.error().code())
                    .setErrorMessage("No feature was changed, because one update is not possible: " + e.reason()));
        }
    }

    static boolean raisesKraftVersion(UpdateFeaturesRequest request, short kraftVersion) {
        return request.featureUpdates().stream()
                .anyMatch(update -> update.feature().equals(ControllerFeatures.KRAFT_VERSION)
                        && update.maxVersionLevel() > kraftVersion);
    }

    private static UpdateFeaturesResponse accepted(UpdateFeaturesRequest request) {
        UpdateFeaturesResponse response = new UpdateFeaturesResponse().setErrorMessage(null);
        for (FeatureUpdateKey update : request.featureUpdates()) {
            response.results()
                    .add(new UpdateFeaturesResponse.UpdatableFeatureResult()
                            .setFeature(update.feature())
                            .setErrorMessage(null));
        }
        return response;
    }

    private List<ApiMessage> decide(UpdateFeaturesRequest request, MetadataImage image, short kraftVersion) {
        Map<String, Short> levels = new TreeMap<>(image.features());
        levels.put(ControllerFeatures.KRAFT_VERSION, kraftVersion);
        Map<String, Short> proposed = new TreeMap<>(levels);
        request.featureUpdates().forEach(update -> proposed.put(update.feature(), update.maxVersionLevel()));
        List<ApiMessage> records = new ArrayList<>();
        for (FeatureUpdateKey update : request.featureUpdates()) {
            decide(update, image, levels.getOrDefault(update.feature(), (short) 0), proposed, records);
        }
        short elrBefore = image.featureLevel(ControllerFeatures.ELR_VERSION);
        if (elrBefore == 0 && proposed.getOrDefault(ControllerFeatures.ELR_VERSION, elrBefore) > 0) {
            records.addAll(sameMinInSyncReplicasEverywhere(settings, image));
        }
        return records;
    }

    private void decide(
            FeatureUpdateKey update,
            MetadataImage image,
            short current,
            Map<String, Short> proposed,
            List<ApiMessage> records) {
        String feature = update.feature();
        short level = update.maxVersionLevel();
        byte type = update.upgradeType();
        if (type != UPGRADE && type != SAFE_DOWNGRADE && type != UNSAFE_DOWNGRADE) {
            throw invalid(
                    feature,
                    level,
                    "The upgrade type is " + type
                            + "; expected 1 (upgrade), 2 (safe downgrade) or 3 (unsafe downgrade)");
        }
        if (level < 0) {
            throw invalid(feature, level, "Levels start at 0");
        }
        String unsupported = whoDoesNotSupport(feature, level, image);
        if (!unsupported.isEmpty()) {
            throw invalid(feature, level, unsupported);
        }
        if (level < current && type == UPGRADE) {
            throw invalid(
                    feature,
                    level,
                    "The level is lower than now; expected upgrade type 2 (safe downgrade) or 3 (unsafe downgrade)");
        }
        if (level > current && type != UPGRADE) {
            throw invalid(feature, level, "The level is higher than now; expected upgrade type 1 (upgrade)");
        }
        if (feature.equals(ControllerFeatures.METADATA_VERSION)) {
            checkMetadataVersion(current, level, type);
        } else if (feature.equals(ControllerFeatures.KRAFT_VERSION)) {
            if (level < current) {
                throw invalid(feature, level, "The level of this feature cannot be lowered");
            }
            return;
        } else {
            String unmet = FeatureLevels.unmetDependency(feature, level, proposed);
            if (!unmet.isEmpty()) {
                throw invalid(feature, level, unmet);
            }
        }
        records.add(new FeatureLevelRecord().setName(feature).setFeatureLevel(level));
    }

    private static void checkMetadataVersion(short current, short level, byte type) {
        if (level < current && MetadataVersions.losesRecords(current, level)) {
            String reason = type == UNSAFE_DOWNGRADE
                    ? "this would lose metadata, which is not supported"
                    : "this would lose metadata";
            throw new Rejection(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "Cannot lower metadata.version from " + current + " to " + level + ": " + reason);
        }
    }

    private static Rejection invalid(String feature, short level, String reason) {
        return new Rejection(
                ErrorCode.INVALID_UPDATE_VERSION, "Cannot set " + feature + " to level " + level + ": " + reason);
    }

    private String whoDoesNotSupport(String feature, short level, MetadataImage image) {
        FeatureRange own = ControllerFeatures.supported(settings.values()).getOrDefault(feature, FeatureRange.NONE);
        if (own.max() == 0 || !own.contains(level)) {
            return supports("Controller " + settings.nodeId(), own);
        }
        for (BrokerRegistration broker : image.cluster().brokers().values()) {
            if (!broker.feature(feature).contains(level)) {
                return supports("Broker " + broker.id(), broker.feature(feature));
            }
        }
        if (image.featureLevel(ControllerFeatures.METADATA_VERSION) < MetadataVersions.WITH_CONTROLLER_REGISTRATIONS) {
            return "";
        }
        for (ControllerRegistration controller : image.cluster().controllers().values()) {
            if (controller.id() != settings.nodeId()
                    && !controller.feature(feature).contains(level)) {
                return supports("Controller " + controller.id(), controller.feature(feature));
            }
        }
        return "";
    }

    private static String supports(String who, FeatureRange range) {
        return range.max() == 0 ? who + " does not know this feature" : who + " supports levels " + range + " only";
    }

    /**
     * Gives every broker the same min.insync.replicas, which the ELR depends on (KIP-966). Sets the cluster's value if
     * it is not set, and removes the values of single brokers.
     */
    static List<ApiMessage> sameMinInSyncReplicasEverywhere(ControllerSettings settings, MetadataImage image) {
        List<ApiMessage> records = new ArrayList<>();
        String name = BrokerConfigs.MIN_INSYNC_REPLICAS;
        if (!image.configsOf(ConfigResource.brokerDefault()).containsKey(name)) {
            records.add(ConfigChanges.record(
                    ConfigResource.brokerDefault(),
                    name,
                    Integer.toString(settings.values().intValue(name))));
        }
        image.configs().forEach((resource, values) -> {
            boolean isOneBroker =
                    resource.type() == ConfigResource.BROKER && !resource.name().isEmpty();
            if (isOneBroker && values.containsKey(name)) {
                records.add(ConfigChanges.record(resource, name, null));
            }
        });
        return records;
    }
}
