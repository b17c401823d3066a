package io.tidemark.internal.support.http;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.broker.network.BusyPorts;
import io.tidemark.broker.network.PortReservation;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Binds HTTP servers to fixed ports, which an earlier server may have closed just now. */
public final class HttpPorts {
    private HttpPorts() {}

    /** Binds a new server and returns it, or stops it if the port stays in use. */
    public static <S extends HttpServer> S bind(S server, InetSocketAddress address) throws IOException {
        try {
            PortReservation.requireNoOtherListener(address);
            return BusyPorts.retry(() -> {
                server.bind(address, 0);
                return server;
            });
        } catch (IOException | RuntimeException e) {
            server.stop(0);
            throw e;
        }
    }
}
