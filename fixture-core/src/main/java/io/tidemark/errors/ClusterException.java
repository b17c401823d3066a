package io.tidemark.errors;

import io.tidemark.broker.types.ApiStatus;

/**
 * Thrown when the fixture itself fails: a node did not start in time, a topic was refused, or files could not be
 * deleted. The message says what failed, where, and what to do.
 *
 * <pre>{@code
 * try {
 *     cluster.awaitHealthy(Duration.ofSeconds(10));
 * } catch (ClusterException e) {
 *     System.out.println(e.getMessage());   // lists what is missing
 * }
 * }</pre>
 */
@ApiStatus.Stable
public class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
        super(message);
    }

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
