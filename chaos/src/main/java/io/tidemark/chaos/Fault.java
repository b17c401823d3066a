package io.tidemark.chaos;

import io.tidemark.broker.types.ApiStatus;

/**
 * An entry in the timeline of a {@link Chaos}: a fault that was injected, or a heal.
 *
 * <pre>{@code
 * chaos.kill(1);
 * System.out.println(chaos.timeline()); // [+12 ms  kill(1)]
 * }</pre>
 *
 * @param sinceStartMs the time, in milliseconds since the {@link Chaos} was created
 * @param kind the sort of fault, for example {@code kill}
 * @param target what it was done to, for example a node's id or the nodes on both sides of a cut
 */
@ApiStatus.Stable
public record Fault(long sinceStartMs, String kind, String target) {
    @Override
    public String toString() {
        return "+" + sinceStartMs + " ms  " + kind + "(" + target + ")";
    }
}
