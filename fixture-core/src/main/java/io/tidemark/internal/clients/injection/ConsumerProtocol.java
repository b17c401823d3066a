package io.tidemark.internal.clients.injection;

import io.tidemark.clients.TargetCluster;
import java.util.Map;
import java.util.Set;

/**
 * Checks whether a cluster supports the consumer group protocol of KIP-848 ({@code group.protocol=consumer}).
 *
 * <pre>{@code
 * ConsumerProtocol.requireServed(cluster);
 * Consumer<String, String> consumer =
 *         cluster.clients().consumer(String.class, String.class, Map.of("group.protocol", "consumer"));
 * }</pre>
 */
public final class ConsumerProtocol {
    public static final String SETTING = "group.protocol";
    public static final String VALUE = "consumer";

    private static final int CONSUMER_GROUP_HEARTBEAT = 68;

    /** The settings that a consumer refuses with this protocol, because the group coordinator decides them. */
    private static final Set<String> REFUSED =
            Set.of("heartbeat.interval.ms", "partition.assignment.strategy", "session.timeout.ms");

    /** The settings that only share consumers know. */
    private static final Set<String> OF_SHARE_CONSUMERS = Set.of("share.acknowledgement.mode", "share.acquire.mode");

    /** The setting that a consumer refuses with the classic protocol. */
    private static final Set<String> REFUSED_WITH_CLASSIC = Set.of("group.remote.assignor");

    private ConsumerProtocol() {}

    /**
     * Removes the settings that consumers refuse with the group protocol among them. A test that runs with both protocols
     * can therefore have settings for each.
     */
    public static void removeRefused(Map<String, ?> settings) {
        if (settings.get(SETTING) instanceof String protocol) {
            settings.keySet().removeAll(VALUE.equalsIgnoreCase(protocol) ? REFUSED : REFUSED_WITH_CLASSIC);
            settings.keySet().removeAll(OF_SHARE_CONSUMERS);
        }
    }

    /**
     * Throws an exception if the cluster does not support the protocol.
     *
     * @throws IllegalArgumentException if it does not; the message says what to use instead
     */
    public static void requireServed(TargetCluster cluster) {
        if (!cluster.serves(CONSUMER_GROUP_HEARTBEAT)) {
            throw new IllegalArgumentException("the brokers of " + cluster
                    + " do not support [group.protocol=consumer] (KIP-848: they do not advertise"
                    + " ConsumerGroupHeartbeat); use [group.protocol=classic] instead");
        }
    }
}
