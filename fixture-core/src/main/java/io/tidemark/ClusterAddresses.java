package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.lifecycle.AddressFaults;
import java.util.Optional;

/**
 * Gives {@code Chaos} the faults of the addresses of a cluster.
 *
 * <pre>{@code
 * ClusterAddresses.faultsOf(cluster).dropConnects(2, fault -> faults.addFault(fault::heal));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterAddresses {
    private ClusterAddresses() {}

    /** Returns true if a port is that of a broker, or of the one bootstrap address. */
    public static boolean leadsToBroker(Cluster cluster, int port) {
        return cluster.brokers().stream().anyMatch(broker -> broker.address().endsWith(":" + port))
                || (cluster.running().control().capabilities().contains(Capability.MANAGE)
                        && faultsOf(cluster).isBootstrapPort(port));
    }

    public static AddressFaults faultsOf(Cluster cluster) {
        return cluster.running().addressFaults();
    }

    /** Returns the one bootstrap address, and gives it to the clients that are injected from now on. */
    public static String useOneAddress(Cluster cluster) {
        String address = faultsOf(cluster).bootstrapAddress();
        cluster.attachments.put(ClusterAddresses.class, address);
        return address;
    }

    /** Returns the address for injected clients; empty if they get those of the brokers. */
    public static Optional<String> ofInjectedClients(Cluster cluster) {
        return Optional.ofNullable((String) cluster.attachments.get(ClusterAddresses.class));
    }
}
