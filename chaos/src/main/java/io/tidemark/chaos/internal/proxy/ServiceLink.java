package io.tidemark.chaos.internal.proxy;

import io.tidemark.chaos.internal.proxy.ServicePorts.Service;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.Call;
import io.tidemark.chaos.internal.proxy.service.Conversation;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.proxy.service.Wire;
import io.tidemark.chaos.internal.proxy.service.Witness;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection to the gateway, together with the gateway's connection to a service. One thread for each direction
 * forwards the bytes. It asks the loop first, so that kills and all requests of a run have one order.
 */
final class ServiceLink implements Exchange.Connection, Conversation.Observer {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceLink.class);

    private final Gateway gateway;
    private final ServicePorts ports;
    private final Service service;
    private final Socket client;
    private final Socket server = new Socket(Proxy.NO_PROXY);
    private final AtomicInteger openDirections = new AtomicInteger(2);

    private final Semaphore toServer = new Semaphore(0);
    private final Semaphore toClient = new Semaphore(0);

    /** Set before the first request, by the thread that forwards the requests. */
    private Supplier<@Nullable RedisLogin> redisLogin = () -> null;

    private Supplier<List<String>> arguments = List::of;

    private interface Direction {
        void forward() throws IOException;
    }

    ServiceLink(Gateway gateway, ServicePorts ports, Service service, Socket client) {
        this.gateway = gateway;
        this.ports = ports;
        this.service = service;
        this.client = client;
    }

    void run() {
        Conversation conversation;
        try {
            server.connect(new InetSocketAddress(service.host(), service.port()), Gateways.CONNECT_TIMEOUT_MS);
            gateway.activity().onReached(service.name());
            conversation = new Conversation(wire(client, server, toServer), wire(server, client, toClient), this);
        } catch (IOException e) {
            if (!client.isClosed()) {
                gateway.activity().onUnreached(service.name());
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
        redisLogin = conversation::redisLogin;
        arguments = conversation::arguments;
        ports.inThread(service, () -> forward(conversation::forwardAnswers, client));
        forward(conversation::forwardRequests, server);
    }

    private Wire wire(Socket from, Socket to, Semaphore permit) throws IOException {
        to.setTcpNoDelay(true);
        return new Wire(
                (buffer, position, length) -> {
                    int count = from.getInputStream().read(buffer, position, length);
                    onLoop(permit, () -> {});
                    return count;
                },
                to.getOutputStream());
    }

    private void forward(Direction direction, Socket to) {
        try {
            direction.forward();
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.debug("A connection to {} has ended: {}", service.name(), e.toString());
            reset();
        } catch (RuntimeException e) {
            // The application must not be blamed for a mistake in a protocol.
            gateway.all().fail(e);
            reset();
        } finally {
            if (openDirections.decrementAndGet() == 0) {
                ServicePorts.closeQuietly(client);
                ServicePorts.closeQuietly(server);
                ports.onClosed(this);
            }
        }
    }

    @Override
    public boolean skips(String sql) {
        return gateway.all().witness.skips(service.name(), sql);
    }

    @Override
    public void onUnreadResponse() {
        gateway.all().witness.onUnreadResponse(service.name());
    }

    @Override
    public Call onRequest(ServiceRequest request) throws IOException {
        InetSocketAddress address = new InetSocketAddress(server.getInetAddress(), service.port());
        Exchange exchange = new Exchange(gateway, this, service.name(), address, request, redisLogin.get());
        onLoop(toServer, exchange::interceptRequest);
        boolean isFailed = exchange.isFailed();
        LongConsumer done = (isFailed ? Witness.NONE : gateway.all().witness)
                .before(new Witness.Request(service.name(), address, request, exchange.redisLogin(), arguments.get()));
        if (client.isClosed()) {
            done.accept(0);
            throw new SocketException("The gateway has reset the connection");
        }
        return new Call() {
            private boolean isDone;

            @Override
            public void onDone(long rows) {
                if (!isDone) {
                    isDone = true;
                    done.accept(rows);
                }
            }

            @Override
            public boolean isFailed() {
                return isFailed;
            }

            @Override
            public void onNoRows() {
                exchange.onNoRows();
            }

            @Override
            public void onAnswer() throws IOException {
                onDone(Witness.UNCOUNTED);
                if (!isFailed) {
                    onLoop(toClient, () -> exchange.interceptAnswer(null));
                }
            }

            @Override
            public void onHttpAnswer(Supplier<HttpCall> call) throws IOException {
                onDone(Witness.UNCOUNTED);
                HttpCall answered = call.get();
                onLoop(toClient, () -> exchange.interceptHttpAnswer(answered));
            }
        };
    }

    /** Runs a step on the loop. Before and after it, waits while the connection is held. */
    private void onLoop(Semaphore permit, Runnable step) throws IOException {
        gateway.all()
                .loop()
                .execute(() -> gateway.held.pass(this, () -> {
                    if (!client.isClosed()) {
                        step.run();
                    }
                    gateway.held.pass(this, permit::release);
                }));
        permit.acquireUninterruptibly();
        if (client.isClosed()) {
            throw new SocketException("The gateway has reset the connection");
        }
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
