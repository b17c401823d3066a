package io.tidemark.internal.modules;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.state.ReplicaRecord;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets assertions use the schema registry of a cluster without meeting its faults. Thread-safe.
 *
 * <pre>{@code
 * Map<String, String> config = RegistryAccess.of(cluster).registry().map(Registry::readerConfig).orElse(Map.of());
 * }</pre>
 */
public final class RegistryAccess {
    private volatile @Nullable Registry registry;

    /** The names of the fields whose default values matter to a comparison. A message may have hundreds of others. */
    public record WantedFields(Set<String> names, boolean isAll) {
        public static final WantedFields ALL = new WantedFields(Set.of(), true);
    }

    /** The part that the module of the registry implements. */
    public interface Registry {
        /** Returns JSON that shows what the logical types and default values of a key or value mean; empty if it is not decoded. */
        Optional<String> interpret(String topic, ReplicaRecord record, boolean isKey, WantedFields wanted);

        /** Returns the addresses for a deserializer, at which no fault applies. */
        Map<String, String> readerConfig();
    }

    public static RegistryAccess of(Cluster cluster) {
        return ClusterInternals.attached(cluster, RegistryAccess.class, RegistryAccess::new);
    }

    public void offer(Registry started) {
        registry = started;
    }

    public Optional<Registry> registry() {
        return Optional.ofNullable(registry);
    }
}
