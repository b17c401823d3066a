package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.lifecycle.AddressFaults;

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
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterAddresses {
    private ClusterAddresses() {}

    public static AddressFaults faultsOf(Cluster cluster) {
        return cluster.running().addressFaults();
    }
}
