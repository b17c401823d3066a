package io.tidemark.chaos.gateway;

import io.netty.buffer.ByteBuf;

/** A kill at one request of certain clients, identified by its API and its number. */
public final class RequestMoment extends KillMoment {
    private final KillPoint point;
    private final String clientId;
    private int count;

    /** @param clientId the beginning of the {@code client.id}s whose requests count */
    public RequestMoment(KillPoint point, String clientId) {
        super(point.isAfterwards());
        this.point = point;
        this.clientId = clientId;
    }

    @Override
    boolean matches(Gateway gateway, SentRequest request, ByteBuf frame) {
        return request.apiKey() == point.apiKey()
                && request.clientId().startsWith(clientId)
                && ++count == point.number();
    }
}
