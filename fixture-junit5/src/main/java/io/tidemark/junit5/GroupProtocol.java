package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;

/**
 * The protocol of consumer groups, Kafka's setting {@code group.protocol}. See {@link ClusterMatrix#protocols()}.
 *
 * <pre>{@code
 * @ClusterMatrix(protocols = GroupProtocol.CLASSIC)
 * void ordersAreBilled(Consumer<String, String> consumer) {}
 * // [1] brokers=1, controllers=1 apart, group.protocol=classic
 * }</pre>
 */
@ApiStatus.Stable
public enum GroupProtocol {
    /** The classic protocol: members join and sync, and one of them computes the assignment. */
    CLASSIC("classic"),
    /**
     * The consumer protocol (KIP-848): the coordinator computes the assignment. Requires kafka-clients 3.7 or newer.
     */
    CONSUMER("consumer");

    public static final String SETTING = "group.protocol";

    private final String value;

    GroupProtocol(String value) {
        this.value = value;
    }

    /** Returns the value of the setting {@code group.protocol}. */
    public String value() {
        return value;
    }
}
