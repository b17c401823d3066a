package io.tidemark.broker.metadata;

import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A registered broker.
 *
 * @param id its node id
 * @param epoch its broker epoch: the metadata offset of its registration
 * @param incarnationId the id of the process that registered
 * @param endpoints its advertised listeners
 * @param rack its rack, if it has one
 * @param fenced a fenced broker leads no partition, is in no ISR and is not shown to clients
 * @param inControlledShutdown true while it moves its leaderships to other brokers before it stops
 * @param logDirectories the ids of its log directories
 * @param cordonedLogDirectories the log directories that get no new replicas; null until the broker reports them
 * @param features the supported levels of each feature that it knows
 */
public record BrokerRegistration(
        int id,
        long epoch,
        Uuid incarnationId,
        List<Endpoint> endpoints,
        @Nullable String rack,
        boolean fenced,
        boolean inControlledShutdown,
        List<Uuid> logDirectories,
        @Nullable List<Uuid> cordonedLogDirectories,
        SortedMap<String, FeatureRange> features) {
    public BrokerRegistration {
        endpoints = List.copyOf(endpoints);
        logDirectories = List.copyOf(logDirectories);
        cordonedLogDirectories = cordonedLogDirectories == null ? null : List.copyOf(cordonedLogDirectories);
        features = Collections.unmodifiableSortedMap(new TreeMap<>(features));
    }

    /** Creates a registration without features and without cordoned directories. */
    public BrokerRegistration(
            int id,
            long epoch,
            Uuid incarnationId,
            List<Endpoint> endpoints,
            @Nullable String rack,
            boolean fenced,
            boolean inControlledShutdown,
            List<Uuid> logDirectories) {
        this(
                id,
                epoch,
                incarnationId,
                endpoints,
                rack,
                fenced,
                inControlledShutdown,
                logDirectories,
                null,
                Collections.emptySortedMap());
    }

    /** Returns the levels that the broker supports of a feature. */
    public FeatureRange feature(String name) {
        return features.getOrDefault(name, FeatureRange.NONE);
    }

    /** Returns false if a replica in this directory is not available, because the directory is offline or unknown. */
    public boolean hasOnlineDirectory(Uuid directory) {
        return logDirectories.isEmpty()
                || directory.equals(PartitionRegistration.UNASSIGNED_DIRECTORY)
                // Kafka has this id for a replica that is older than directory ids.
                || directory.isZero()
                || logDirectories.contains(directory);
    }

    /** Returns true if every online log directory is cordoned, so that the broker is to get no new replicas. */
    public boolean isCordoned() {
        return cordonedLogDirectories != null
                && !logDirectories.isEmpty()
                && cordonedLogDirectories.containsAll(logDirectories);
    }

    /** Returns the advertised endpoint of a listener, or null if the broker has no such listener. */
    public @Nullable Endpoint endpoint(String listener) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.listener().equals(listener)) {
                return endpoint;
            }
        }
        return null;
    }
}
