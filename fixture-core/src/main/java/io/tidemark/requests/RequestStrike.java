package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;

/** @deprecated Use {@link AffectedRequest}. */
@Deprecated
@ApiStatus.Stable
public record RequestStrike(int nodeId, String api, short version, String clientId, String about) {
    static RequestStrike of(AffectedRequest request) {
        return new RequestStrike(
                request.nodeId(), request.api(), request.version(), request.clientId(), request.about());
    }

    @Override
    public String toString() {
        return new AffectedRequest(nodeId, api, version, clientId, about).toString();
    }
}
