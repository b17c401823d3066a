package io.tidemark.chaos.gateway;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import org.jspecify.annotations.Nullable;

/** A kill at a request with which an instance writes or commits, after it has fetched records of the run. */
public final class WriteMoment extends KillMoment {
    private final @Nullable Gateway only;
    private @Nullable ApiKey apiKey;
    private int writesToPass;

    /**
     * @param only the gateway of the instance to kill; null for the first instance that writes
     * @param writesToPass the number of writes to let through before
     */
    public WriteMoment(@Nullable Gateway only, int writesToPass, boolean isAfterwards) {
        super(isAfterwards);
        this.only = only;
        this.writesToPass = writesToPass;
    }

    /** Kills the first instance that writes at a point. Its number counts the requests from now on. */
    public WriteMoment(KillPoint point) {
        this(null, point.number() - 1, point.isAfterwards());
        this.apiKey = point.apiKey();
    }

    @Override
    boolean matches(Gateway gateway, SentRequest request, ByteBuf frame) {
        return (only == null || only == gateway)
                && request.isWrite()
                && (apiKey == null || apiKey == request.apiKey())
                && gateway.hasFetchedOwn()
                && writesToPass-- <= 0;
    }

    /** Kills at the next write, without letting more of them through. */
    void killAtNextWrite() {
        apiKey = null;
        writesToPass = 0;
    }
}
