package io.tidemark.broker.faults.network;

import io.tidemark.broker.faults.event.NodeEvent.ClientMessage;
import io.tidemark.broker.protocol.OutboundFrame;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to the requests that nodes receive, and to their responses. The nodes themselves are unaware of
 * it. All calls for a node come on that node's loop.
 */
public interface RequestFaults {
    /** Called when the host of a new node is created. From any thread. */
    void attach(InterceptingHost host);

    /** Called when the node of a host ends. From any thread. */
    void detach(InterceptingHost host);

    /** Gets the messages that the fixture keeps account of. */
    default void onMessage(ClientMessage message) {}

    /** Returns the time by which idle links are measured. It leaves out what a test adds to the clock, as clients do. */
    default long elapsedMs() {
        return 0;
    }

    /** Returns whether the node must leave one of its ports to the fixture. From any thread. */
    default boolean isYielded(int port) {
        return false;
    }

    /** Returns false if every request passes, so that requests need not be decoded. */
    boolean isActive();

    /**
     * Handles an incoming request. The request waits until it is passed or answered, or its link is closed, now or
     * later.
     */
    void onRequest(InterceptedRequest request);

    /**
     * Handles the node's response. It waits until a method of the request sends, replaces or drops it, now or later.
     *
     * @param answer the response, or null for a request without one, such as a produce with acks=0
     */
    void onAnswer(InterceptedRequest request, @Nullable OutboundFrame answer);
}
