package io.tidemark.chaos.internal.proxy.service;

import java.io.IOException;

/** The protocol of one connection. {@link Protocols} lists them all. */
interface Protocol {
    /**
     * Forwards the request whose first byte has arrived. Before the service gets what makes it work, calls
     * {@link Conversation#announce}; before it can answer, {@link Conversation#expect}.
     *
     * @throws java.net.ProtocolException if the bytes are not of this protocol
     */
    void forwardRequest() throws IOException;

    /** Forwards what the service sends while no answer is expected. Called by the thread of the answers. */
    default void forwardUnasked(Wire answers) throws IOException {
        answers.passArrived();
    }
}
