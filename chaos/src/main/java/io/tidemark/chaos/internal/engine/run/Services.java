package io.tidemark.chaos.internal.engine.run;

import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The kinds of requests that instances have sent to other services than Kafka. */
public final class Services {
    private Services() {}

    /** A database of a Redis server. */
    public record Redis(String service, InetSocketAddress address, RedisLogin login) {}

    /**
     * A kind of request.
     *
     * @param statement without values; empty if the language is unknown
     * @param redis null unless the connection leads to Redis
     * @param command null unless it is one of Redis; it has at most one key
     */
    public record Kind(
            String service,
            Language language,
            String statement,
            @Nullable Redis redis,
            @Nullable RedisCommand command) {}

    /**
     * A kind of request that may change something.
     *
     * @param hasChangedNoRow true if it has answers, and each has had an update count of 0
     */
    public record Sent(Kind kind, boolean isOnlyAtStart, boolean hasChangedNoRow) {}
}
