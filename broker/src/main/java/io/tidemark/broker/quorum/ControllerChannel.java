package io.tidemark.broker.quorum;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.transport.Peer;

/**
 * Sends requests to the active controller. It finds the controller and opens a link if needed. Until the timeout, it
 * repeats a request if the link failed or if another node answered. So a request may arrive twice, which is harmless
 * for every request that brokers send. On the node's loop only.
 */
public interface ControllerChannel {
    /**
     * Sends a request.
     *
     * @param timeoutMs the time for all attempts together
     * @param reply called exactly once, later, on the loop, with the controller's response, or with a failure if none
     *     arrived in time
     */
    void send(ApiMessage request, long timeoutMs, Peer.Reply reply);
}
