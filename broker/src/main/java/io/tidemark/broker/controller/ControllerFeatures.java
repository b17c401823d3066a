package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.metadata.FeatureRange;
import io.tidemark.broker.metadata.ImageRecords;
import io.tidemark.broker.metadata.KafkaRelease;
import io.tidemark.broker.metadata.MetadataImage;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The features of Kafka 4.4 with the levels that this broker supports. From the finalized levels, clients decide
 * whether they use transactions version 2 and the consumer group protocol.
 */
public final class ControllerFeatures {
    public static final String METADATA_VERSION = ImageRecords.METADATA_VERSION;
    public static final String KRAFT_VERSION = "kraft.version";
    public static final String ELR_VERSION = "eligible.leader.replicas.version";

    private static final SortedMap<String, FeatureRange> SUPPORTED =
            supportedFeatures(MetadataVersions.LATEST_PRODUCTION);
    private static final SortedMap<String, FeatureRange> SUPPORTED_WITH_UNSTABLE =
            supportedFeatures(MetadataVersions.LATEST_TESTING);

    private ControllerFeatures() {}

    /** Returns the supported levels in name order. */
    public static SortedMap<String, FeatureRange> supported() {
        return SUPPORTED;
    }

    /** Returns the supported levels of a node, with unstable levels if its configs enable them. */
    public static SortedMap<String, FeatureRange> supported(ConfigValues values) {
        KafkaRelease older = olderRelease(values);
        if (older != null) {
            SortedMap<String, FeatureRange> features = older.features();
            features.put(
                    METADATA_VERSION,
                    new FeatureRange(MetadataVersions.MINIMUM, MetadataVersions.levelOf(older.name())));
            return features;
        }
        return values.booleanValue(BrokerConfigs.UNSTABLE_FEATURE_VERSIONS_ENABLE)
                ? SUPPORTED_WITH_UNSTABLE
                : SUPPORTED;
    }

    /** Returns the release in the configs of a node; null if it is the one that this broker implements. */
    public static @Nullable KafkaRelease olderRelease(ConfigValues values) {
        String name = values.stringValue(BrokerConfigs.KAFKA_RELEASE);
        return name.equals(BrokerConfigs.OWN_RELEASE) ? null : new KafkaRelease(name);
    }

    static boolean isElrEnabled(MetadataImage image) {
        return image.featureLevel(ELR_VERSION) > 0;
    }

    private static SortedMap<String, FeatureRange> supportedFeatures(short latestMetadataVersion) {
        SortedMap<String, FeatureRange> features = new TreeMap<>();
        features.put(METADATA_VERSION, new FeatureRange(MetadataVersions.MINIMUM, latestMetadataVersion));
        features.put(KRAFT_VERSION, upTo(1));
        features.put("transaction.version", upTo(2));
        features.put("group.version", upTo(1));
        features.put(ELR_VERSION, upTo(1));
        features.put("share.version", upTo(2));
        features.put("streams.version", upTo(1));
        return Collections.unmodifiableSortedMap(features);
    }

    private static FeatureRange upTo(int max) {
        return new FeatureRange((short) 0, (short) max);
    }
}
