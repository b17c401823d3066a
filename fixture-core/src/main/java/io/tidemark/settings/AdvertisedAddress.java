package io.tidemark.settings;

import io.tidemark.broker.types.ApiStatus;

/**
 * Chooses the address that a broker advertises to the clients of one listener, for example the address of a proxy. It
 * is called once for each broker, before the broker starts, so it can also start the proxy.
 *
 * <pre>{@code
 * AdvertisedAddress throughToxiproxy = (brokerId, address) -> {
 *     toxiproxy.createProxy("broker-" + brokerId, "127.0.0.1:" + (19090 + brokerId), address);
 *     return "127.0.0.1:" + (19090 + brokerId);
 * };
 * Cluster cluster = Cluster.builder().brokers(3).advertisedListener("PROXY", throughToxiproxy).start();
 * }</pre>
 */
@FunctionalInterface
@ApiStatus.Stable
public interface AdvertisedAddress {
    /**
     * Returns the address to advertise, as {@code host:port}.
     *
     * @param brokerId Kafka's {@code node.id}
     * @param address the {@code host:port} at which the broker will listen; the port is already reserved, and refuses
     *     connections until the broker starts
     */
    String of(int brokerId, String address);
}
