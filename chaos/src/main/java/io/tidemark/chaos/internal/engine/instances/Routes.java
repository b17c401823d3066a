package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import io.tidemark.chaos.internal.proxy.ClientTimeouts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides at which address an instance reaches a service. */
@FunctionalInterface
public interface Routes {
    /** Returns the real addresses, for a test without kills. */
    Routes DIRECT = (name, host, port) -> new InetSocketAddress(host, port);

    InetSocketAddress addressOf(String name, String host, int port);

    /** Notes a database of the instance, whose URL has the address that the instance uses. */
    default void onDatabase(String name, String url, @Nullable String user, @Nullable String password) {}

    /** Notes that the instance has set {@code spring.kafka.producer.transaction-id-prefix}. */
    default void onBootTransactions() {}

    /** Returns true if the instance should not use TLS to this database unless its URL asks for that. */
    default boolean avoidsTls(String name) {
        return false;
    }

    /** Returns true if an embedded database needs no address, because no fault has to reach it. */
    default boolean acceptsEmbedded() {
        return false;
    }

    /** Returns the run of the instance; empty if a test has created the instance by hand. */
    default Optional<RunScope> scope() {
        return Optional.empty();
    }

    /** Returns nothing if the instance keeps its own timing. */
    default Optional<BackOffClock> backOffs() {
        return Optional.empty();
    }

    /** Sets how the timeouts of the running clients are found. */
    default void onClients(Supplier<List<ClientTimeouts.Timeout>> timeouts) {}

    /** Returns true if a node of the test's cluster listens at this port. */
    default boolean isOfCluster(int port) {
        return false;
    }
}
