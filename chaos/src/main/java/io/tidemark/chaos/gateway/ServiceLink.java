package io.tidemark.chaos.gateway;

import io.tidemark.chaos.gateway.ServicePorts.Service;
import io.tidemark.chaos.gateway.sql.RequestReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection to the gateway, together with the gateway's connection to a service. One thread for each direction
 * forwards the bytes unchanged. The loop sees them first, so that kills and all requests of a run have one order.
 */
final class ServiceLink implements Exchange.Connection {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceLink.class);
    private static final int BUFFER_BYTES = 32_768;

    private final Gateway gateway;
    private final ServicePorts ports;
    private final Service service;
    private final Socket client;
    private final Socket server = new Socket(Proxy.NO_PROXY);
    private final AtomicInteger openDirections = new AtomicInteger(2);
    private final RequestReader requests = new RequestReader();

    private final Semaphore toServer = new Semaphore(0);
    private final Semaphore toClient = new Semaphore(0);
    private final List<Exchange> unanswered = new ArrayList<>();

    ServiceLink(Gateway gateway, ServicePorts ports, Service service, Socket client) {
        this.gateway = gateway;
        this.ports = ports;
        this.service = service;
        this.client = client;
    }

    void run() {
        try {
            server.connect(new InetSocketAddress(service.host(), service.port()), Gateways.CONNECT_TIMEOUT_MS);
        } catch (IOException e) {
            if (!client.isClosed()) {
                LOG.warn(
                        "Instance {} cannot reach {} at {}:{}: {}",
                        gateway.instance(),
                        service.name(),
                        service.host(),
                        service.port(),
                        e.toString());
            }
            reset();
            ports.onClosed(this);
            return;
        }
        ports.inThread(service, () -> forward(server, client, toClient, bytes -> onAnswer()));
        forward(client, server, toServer, this::onRequest);
    }

    private void forward(Socket from, Socket to, Semaphore permit, Consumer<ByteBuffer> onLoop) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            int count;
            do {
                count = from.getInputStream().read(buffer);

                ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, Math.max(0, count));
                gateway.all()
                        .loop()
                        .execute(() -> gateway.held.pass(this, () -> {
                            if (!client.isClosed()) {
                                onLoop.accept(bytes);
                            }
                            gateway.held.pass(this, permit::release);
                        }));
                permit.acquire();
                // After a cut the socket is closed, and this fails.
                to.getOutputStream().write(buffer, 0, bytes.limit());
            } while (count >= 0);
            to.shutdownOutput();
        } catch (IOException | InterruptedException e) {
            reset();
        } finally {
            if (openDirections.decrementAndGet() == 0) {
                ServicePorts.closeQuietly(client);
                ServicePorts.closeQuietly(server);
                ports.onClosed(this);
            }
        }
    }

    private void onRequest(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            requests.read(bytes)
                    .ifPresent(statement -> onRequest(new Exchange(gateway, this, service.name(), statement)));
        }
    }

    private void onRequest(Exchange exchange) {
        unanswered.add(exchange);
        exchange.interceptRequest();
    }

    /** A service that ends the connection has answered too. */
    private void onAnswer() {
        requests.onAnswer();
        for (Exchange exchange : unanswered) {
            if (!client.isClosed()) {
                exchange.interceptAnswer(null);
            }
        }
        unanswered.clear();
    }

    /** Ends both connections at once. A database then rolls the open transaction back. Thread-safe. */
    @Override
    public void reset() {
        for (Socket socket : List.of(server, client)) {
            ServicePorts.closeQuietly(() -> {
                try (socket) {
                    socket.setSoLinger(true, 0);
                }
            });
        }
        toServer.release();
        toClient.release();
    }
}
