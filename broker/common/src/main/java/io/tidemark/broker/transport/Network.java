package io.tidemark.broker.transport;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The network door of one node. All calls are made on the node's loop, and all callbacks run there. */
public interface Network {
    /**
     * Binds and listens.
     *
     * @param address the address to bind. Each accepted link has the listener's name and uses its security protocol
     * @throws IOException if the address cannot be bound; the message names it
     */
    Listener listen(Endpoint address, FrameHandler handler) throws IOException;

    /**
     * Starts to connect and returns immediately. The handler's {@code onOpen} is called when the link is open, or its
     * {@code onClosed} with the cause if the connection fails. Frames sent before that are queued.
     *
     * @param to the listener to connect to, with its security protocol
     */
    Link connect(Endpoint to, FrameHandler handler);

    /** Changes the limits for the connections of each listener. Has no effect if the network has no limits. */
    default void limitConnections(ConnectionLimits limits) {}

    /** A bound listener. */
    interface Listener {
        /** Returns the bound port. */
        int port();

        /** Stops listening. The accepted links stay open until {@link #close}, if the network supports that. */
        default void stopAccepting() {
            close();
        }

        /** Stops listening and closes every accepted link. */
        void close();
    }

    /** A connection, accepted or opened by this node. */
    interface Link {
        /** Sends a frame and takes ownership of its buffers. A frame for a closed link is dropped silently. */
        void send(OutboundFrame frame);

        /** Sets whether further frames are read from the peer. Used for back-pressure, like Kafka's muted channels. */
        void readable(boolean readable);

        /**
         * Looks ahead while the link is not readable: reads until the next frame is complete and reports it once. The
         * frame is delivered when the link is readable again. Has no effect if the network cannot look ahead.
         *
         * @param arrived called on the loop, perhaps before this method returns, with the frame, which it does not own
         */
        default void onNextFrame(Consumer<ByteBuf> arrived) {}

        /**
         * Limits the size of the following frames, for a client that has not logged in yet. A larger frame closes the
         * link. Has no effect if the network has no limit.
         */
        default void maxFrameBytes(int bytes) {}

        void close();

        /** Closes the link with a TCP reset, if the network supports it. */
        default void reset() {
            close();
        }

        boolean isOpen();

        /** Returns whether the other end has closed an accepted link, and not this node. False if the network cannot tell. */
        default boolean isClosedByPeer() {
            return false;
        }

        /** Returns whether data from the other end can arrive: the link is open, and no fault holds back its data. */
        default boolean isReachable() {
            return isOpen();
        }

        /**
         * Returns the name of the listener that accepted the link, or an empty string for a link that this node
         * opened.
         */
        String listenerName();

        /** Returns the authenticated principal of the other end. Known when the first frame has arrived. */
        KafkaPrincipal principal();

        /** Returns what the other end has presented to prove its principal. */
        default Authentication authentication() {
            return Authentication.NONE;
        }

        /** Returns the address of the other end, or null if it is unknown. */
        @Nullable
        InetSocketAddress remoteAddress();
    }

    /** Receives the events of a link. */
    interface FrameHandler {
        /** Returns the purpose of the link, which faults use to select links. Empty if it has none. */
        default String purpose() {
            return "";
        }

        default void onOpen(Link link) {}

        /**
         * Handles a whole frame, without its four length bytes. The frame is released after the call, unless the
         * handler retains it.
         */
        void onFrame(Link link, ByteBuf frame);

        /**
         * Called once when the link is closed. No other call follows.
         *
         * @param cause the reason, or null if either side closed the link in an orderly way
         */
        default void onClosed(Link link, @Nullable Throwable cause) {}
    }
}
