package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;

/**
 * A request that a fault was applied to.
 *
 * <pre>{@code
 * assertThat(fault.affectedRequests()).extracting(AffectedRequest::clientId).containsOnly("orders-app");
 * }</pre>
 *
 * <pre>{@code
 * assertThat(fault.affectedRequests()).extracting(AffectedRequest::api).containsOnly("PRODUCE");
 * }</pre>
 *
 * @param nodeId the id of the node that received the request
 * @param api the API by Kafka's name, for example {@code PRODUCE}
 * @param version the version of the request
 * @param clientId the {@code client.id} of the sender; {@code node-1-...} for another node, empty if the client has
 *     none
 * @param about the topics, groups and transactional ids that the request concerns, as text; empty if there are none
 */
@ApiStatus.Stable
public record AffectedRequest(int nodeId, String api, short version, String clientId, String about) {
    /** Returns for example {@code PRODUCE v12 of [orders-app] to node 1 about orders-0}. */
    @Override
    public String toString() {
        return api + " v" + version + " of [" + clientId + "] to node " + nodeId
                + (about.isEmpty() ? "" : " about " + about);
    }
}
