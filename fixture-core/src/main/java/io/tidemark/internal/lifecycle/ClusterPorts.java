package io.tidemark.internal.lifecycle;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.support.failures.Closing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** The ports that a cluster holds until it is closed. Not thread-safe. */
final class ClusterPorts implements AutoCloseable {
    private final List<PortReservation> reservations = new ArrayList<>();

    /**
     * Reserves a port and returns it.
     *
     * @param port the port, or 0 for any free one
     */
    int reserve(int port) {
        try {
            PortReservation reservation = PortReservation.reserve(ClusterListeners.HOST, port);
            reservations.add(reservation);
            return reservation.port();
        } catch (IOException e) {
            throw new ClusterException(
                    port == 0
                            ? "Could not reserve a port on " + ClusterListeners.HOST + ": " + e
                                    + "; are all ports or file descriptors in use?"
                            : e.getMessage() + " Two clusters cannot have a fixed port at the same time: close the"
                                    + " other one, or set the port to 0 for any free one",
                    e);
        }
    }

    /** Fails if another program has begun to listen on all addresses at a reserved port. */
    static void requireNoOtherListener(int port) {
        try {
            PortReservation.requireNoOtherListener(new InetSocketAddress(ClusterListeners.HOST, port));
        } catch (IOException e) {
            throw new ClusterException(
                    "Port [" + ClusterListeners.HOST + ":" + port + "] is not available: " + e.getMessage()
                            + ". Clients reach that program while the broker is down: stop it, or choose another port",
                    e);
        }
    }

    @Override
    public void close() {
        Closing closing = new Closing();
        for (PortReservation reservation : reservations) {
            closing.run(reservation);
        }
        reservations.clear();
        closing.rethrow("give a port back");
    }
}
