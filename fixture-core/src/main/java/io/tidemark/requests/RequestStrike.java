package io.tidemark.requests;

/** @deprecated Use {@link AffectedRequest}. */
@Deprecated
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
