package io.tidemark.internal.nodes.backends;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes of a cluster that already runs, to which a backend only connects.
 *
 * <pre>{@code
 * backend.existing().ifPresent(cluster -> System.out.println(cluster.brokers())); // {1=kafka.test:9092}
 * }</pre>
 *
 * @param clusterId the id that the cluster reports
 * @param brokers the address of each broker for clients, by its id
 * @param voterIds the ids of the controllers that are voters of the metadata quorum
 * @param clientConfig the settings that Kafka's clients need to connect, besides the address
 */
public record ExistingCluster(
        String clusterId,
        SortedMap<Integer, String> brokers,
        List<Integer> voterIds,
        Map<String, String> clientConfig) {
    public ExistingCluster {
        brokers = Collections.unmodifiableSortedMap(new TreeMap<>(brokers));
        voterIds = voterIds.stream().sorted().toList();
        clientConfig = Map.copyOf(clientConfig);
    }
}
