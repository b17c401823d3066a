package io.tidemark.internal.lifecycle;

import io.tidemark.broker.metadata.FeatureRange;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The finalized features of a cluster at one time (KIP-584). Immutable. */
record FeatureLevels(Map<String, Short> levels) {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;

    static FeatureLevels of(ClusterNodes nodes) {
        return of(nodes.callBroker(Node.apiVersionsRequest(), ApiVersionsResponse.class, "read the features"));
    }

    static FeatureLevels of(ApiVersionsResponse versions) {
        Map<String, Short> levels = new TreeMap<>();
        versions.finalizedFeatures().forEach(feature -> levels.put(feature.name(), feature.maxVersionLevel()));
        return new FeatureLevels(levels);
    }

    /** Describes the levels that a node with these ranges does not support; empty if it supports all. */
    Optional<String> beyond(Map<String, FeatureRange> supported) {
        List<String> beyond = new ArrayList<>();
        levels.forEach((name, level) -> {
            FeatureRange range = supported.getOrDefault(name, FeatureRange.NONE);
            if (!range.contains(level)) {
                beyond.add(name + "=" + level + " (it supports " + range + ")");
            }
        });
        return beyond.isEmpty()
                ? Optional.empty()
                : Optional.of("does not support the finalized " + String.join(", ", beyond));
    }

    /** Sets these levels again, and returns the refusals. Kafka never lowers {@code kraft.version}. */
    List<String> restore(ClusterNodes nodes) {
        List<String> refusals = new ArrayList<>();
        FeatureLevels now = of(nodes);
        Set<String> changed = new TreeSet<>(levels.keySet());
        changed.addAll(now.levels.keySet());
        changed.removeIf(name -> level(name) == now.level(name) || name.equals("kraft.version"));
        for (String name : changed) {
            UpdateFeaturesRequest request = new UpdateFeaturesRequest();
            request.featureUpdates()
                    .add(new FeatureUpdateKey()
                            .setFeature(name)
                            .setMaxVersionLevel(level(name))
                            .setUpgradeType(level(name) > now.level(name) ? UPGRADE : SAFE_DOWNGRADE));
            UpdateFeaturesResponse response =
                    nodes.callController(request, UpdateFeaturesResponse.class, "restore the feature " + name);
            if (response.errorCode() != ErrorCode.NONE.code()) {
                refusals.add("keeps " + name + "=" + now.level(name) + " after its reset: " + response.errorMessage());
            }
        }
        return refusals;
    }

    private short level(String name) {
        return levels.getOrDefault(name, (short) 0);
    }
}
