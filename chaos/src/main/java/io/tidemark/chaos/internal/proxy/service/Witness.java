package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Learns when a service works on a request. An interceptor also sees the requests that a fault holds or drops; a witness sees only
 * those that are forwarded. It runs in the threads of the connections, and may block them.
 */
public interface Witness {
    Witness NONE = request -> rows -> {};

    /** Stands for a row count that the response does not show. */
    long UNCOUNTED = -1;

    /**
     * @param redis null unless the connection leads to Redis
     * @param arguments those of a command of Redis, with one character for each byte. An empty one stands for those that are too long to read
     */
    record Request(
            String service,
            InetSocketAddress address,
            ServiceRequest content,
            @Nullable RedisLogin redis,
            List<String> arguments) {}

    /**
     * Called right before the service gets a request.
     *
     * @return gets the number of changed rows when the service has done the work; not called if the connection breaks first
     * @throws IOException to hold the request back, and reset the connection
     */
    LongConsumer before(Request request) throws IOException;

    /** Sees all SQL without its values, also that of drivers. Returns true if the database must get an empty statement instead. */
    default boolean skips(String service, String sql) {
        return false;
    }

    /** Called for each part of a response that cannot be read. The service may have worked on the request until now. */
    default void onUnreadResponse(String service) {}
}
