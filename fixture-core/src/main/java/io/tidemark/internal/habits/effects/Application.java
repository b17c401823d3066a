package io.tidemark.internal.habits.effects;

import io.tidemark.Cluster;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/** What a framework knows of the application under test. Thread-safe. */
public interface Application {
    /** Whose a client is. */
    enum Role {
        APPLICATION,
        TEST,
        UNKNOWN
    }

    default Role roleOf(String clientId) {
        return Role.UNKNOWN;
    }

    /** Returns true if a consumer is known to poll in a thread of its own. */
    default boolean isListening(String clientId) {
        return roleOf(clientId) == Role.APPLICATION;
    }

    /** Returns the class, and if possible the method, to which a consumer passes its records. */
    default Optional<String> listenerOf(String clientId) {
        return Optional.empty();
    }

    /** Returns nothing unless the framework manages this producer. */
    default Optional<Origin> producerOf(String clientId) {
        return Optional.empty();
    }

    /** Returns the databases by their names. */
    default Map<String, DataSource> databases() {
        return Map.of();
    }

    /** Makes this the application of a cluster, in place of the one before. */
    default void registerWith(Cluster cluster) {
        JudgedCluster.of(cluster).application = this;
    }
}
