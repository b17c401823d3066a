package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.function.Consumer;

/**
 * A service into which a test can inject faults.
 *
 * <pre>{@code
 * AuditFaults faults = cluster.services().faults(audit, fault -> {});
 * }</pre>
 *
 * @param <F> the type that has a method for each fault
 */
@ApiStatus.Experimental
public interface FaultyService<F> extends ClusterService {
    /**
     * Returns the faults of the service.
     *
     * @param listener is called with each fault after it was injected
     */
    F faults(Consumer<ServiceFault> listener);
}
