package io.tidemark.chaos.internal.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of a gateway that lead to other services than Kafka. They have blocking sockets and threads of their own,
 * because the network of a loop carries only Kafka's frames. Thread-safe.
 */
final class ServicePorts {
    private static final Logger LOG = LoggerFactory.getLogger(ServicePorts.class);
    private static final int BACKLOG = 256;

    private final Gateway gateway;
    private final Map<Service, ServerSocket> ports = new HashMap<>();
    private final Set<ServiceLink> links = new HashSet<>();
    private final Set<Thread> threads = new HashSet<>();
    private boolean isCut;
    private boolean isClosed;

    record Service(String name, String host, int port) {}

    ServicePorts(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Keeps the name of the host if it leads to the port, because a client may compare it with a certificate. */
    InetSocketAddress addressOf(Service service) {
        InetSocketAddress given = new InetSocketAddress(service.host(), service.port());
        if (isOwn(given)) {
            // The test has rerouted it, and a framework does so again.
            return given;
        }
        InetSocketAddress own = new InetSocketAddress(Gateway.HOST, portTo(service));
        InetSocketAddress named = new InetSocketAddress(service.host(), own.getPort());
        return named.equals(own) ? named : own;
    }

    private synchronized boolean isOwn(InetSocketAddress address) {
        return ports.values().stream().anyMatch(port -> address.equals(port.getLocalSocketAddress()));
    }

    private synchronized int portTo(Service service) {
        if (isClosed) {
            throw new IllegalStateException("Cannot open a port to " + service.name() + ": the run has ended");
        }
        return ports.computeIfAbsent(service, this::listen).getLocalPort();
    }

    synchronized boolean isEmpty() {
        return ports.isEmpty();
    }

    private ServerSocket listen(Service service) {
        try {
            ServerSocket port = new ServerSocket(0, BACKLOG, InetAddress.getByName(Gateway.HOST));
            inThread(service, () -> accept(port, service));
            return port;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open a port to " + service.name() + " on " + Gateway.HOST, e);
        }
    }

    private void accept(ServerSocket port, Service service) {
        try {
            while (true) {
                open(port.accept(), service);
            }
        } catch (IOException e) {
            synchronized (this) {
                if (!isClosed) {
                    gateway.all().fail(new UncheckedIOException("Cannot accept connections to " + service.name(), e));
                }
            }
        }
    }

    private synchronized void open(Socket client, Service service) {
        ServiceLink link = new ServiceLink(gateway, this, service, client);
        if (isCut) {
            link.reset();
        } else {
            links.add(link);
            inThread(service, link::run);
        }
    }

    synchronized void onClosed(ServiceLink link) {
        links.remove(link);
    }

    synchronized void inThread(Service service, Runnable task) {
        if (!isClosed) {
            Thread thread = new Thread(task, Gateways.THREAD_NAME + " to " + service.name());
            thread.setDaemon(true);
            thread.start();
            threads.removeIf(other -> !other.isAlive());
            threads.add(thread);
        }
    }

    /** Resets all connections, also later ones. The ports stay reserved. */
    synchronized void cut() {
        isCut = true;
        links.forEach(ServiceLink::reset);
        links.clear();
    }

    /** Closes the ports, and waits for the threads. Not on the loop, which they may wait for. */
    void close() {
        List<Thread> ending;
        synchronized (this) {
            isClosed = true;
            cut();
            ports.values().forEach(ServicePorts::closeQuietly);
            ending = List.copyOf(threads);
        }
        try {
            for (Thread thread : ending) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close {}: {}", socket, e.toString());
        }
    }
}
