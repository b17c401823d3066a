package io.tidemark.chaos.internal.engine.sockets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on the loopback interface that counts its requests. A request is a connection that sends one byte, and gets it back. */
public final class CountingServer implements AutoCloseable {
    private final ServerSocket port;
    private final AtomicInteger requests = new AtomicInteger();

    public CountingServer() {
        this(() -> {});
    }

    /** @param work runs before each answer */
    public CountingServer(Runnable work) {
        try {
            port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        new Thread(() -> serve(work), "counting server").start();
    }

    private void serve(Runnable work) {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                if (client.getInputStream().read() >= 0) {
                    requests.incrementAndGet();
                    work.run();
                    client.getOutputStream().write(1);
                }
            } catch (IOException | UncheckedIOException e) {
                // The client was killed, or the server is closed.
            }
        }
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) port.getLocalSocketAddress();
    }

    public int requests() {
        return requests.get();
    }

    public void call() {
        call(address());
    }

    public static void call(InetSocketAddress server) {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            call(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void call(Socket socket) throws IOException {
        socket.getOutputStream().write(1);
        if (socket.getInputStream().read() < 0) {
            throw new IOException("The server has not answered");
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
