package io.tidemark.requests;

import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.types.ApiStatus;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Tells other packages what a request fault is aimed at.
 *
 * <pre>{@code
 * RequestScopes.stallOf(fault).ifPresent(stall -> System.out.println(stall.followers()));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class RequestScopes {
    /** @param partition negative for all partitions of the topic */
    public record Stall(Set<Integer> followers, String topic, int partition, long fromOffset) {}

    private RequestScopes() {}

    /** Returns the stall of replication that the fault is, if it is one. */
    public static Optional<Stall> stallOf(RequestFault fault) {
        RequestScope scope = fault.spec().scope();
        return fault.spec().action() instanceof FetchAction.WithholdRecords withhold
                        && !scope.senders().isEmpty()
                ? Optional.of(new Stall(scope.senders(), scope.topic(), scope.partition(), withhold.fromOffset()))
                : Optional.empty();
    }

    /** Returns the nodes whose requests to each other the fault selects; empty unless it names both ends. */
    public static Set<Integer> endsOf(RequestFault fault) {
        RequestScope scope = fault.spec().scope();
        if (scope.senders().isEmpty() || scope.receivers().isEmpty()) {
            return Set.of();
        }
        Set<Integer> ends = new HashSet<>(scope.senders());
        ends.addAll(scope.receivers());
        return ends;
    }
}
