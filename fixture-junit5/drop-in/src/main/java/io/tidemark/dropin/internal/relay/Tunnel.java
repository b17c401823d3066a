package io.tidemark.dropin.internal.relay;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One end of many TCP connections over one pair of streams. One end listens where the other tells it to, and the other connects
 * for it. This is also the program of the relay's container, so it uses only the JDK.
 */
final class Tunnel implements Runnable {
    private static final int CHUNK_BYTES = 32 * 1024;
    /** A connection sends no more than this ahead, so one whose receiver is stuck holds up no other. */
    private static final int WINDOW_CHUNKS = 16;

    private final DataInputStream in;
    private final DataOutputStream out;
    private final InetAddress host;
    private final Map<Integer, Connection> connections = new ConcurrentHashMap<>();
    private final Map<Integer, Closeable> servers = new HashMap<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private final AtomicInteger unconfirmed = new AtomicInteger();
    private volatile Map<Integer, Integer> routes = Map.of();
    private volatile boolean hasEnded;

    /** A message also has the id of a connection, a port and bytes. {@code DATA} without bytes ends one direction. */
    private enum Message {
        LISTEN,
        REFUSE,
        CONFIRM,
        CONNECT,
        DATA,
        WRITTEN
    }

    /** @param host where this end listens or connects */
    Tunnel(InputStream in, OutputStream out, InetAddress host) {
        this.in = new DataInputStream(new BufferedInputStream(in));
        this.out = new DataOutputStream(new BufferedOutputStream(out));
        this.host = host;
    }

    public static void main(String[] arguments) {
        new Tunnel(System.in, System.out, new InetSocketAddress(0).getAddress()).run();
    }

    /** Makes the other end listen at exactly the keys, which lead to the values: ports of this end. */
    synchronized void route(Map<Integer, Integer> wanted) {
        Map<Integer, Integer> before = routes;
        routes = wanted;
        before.keySet().stream().filter(port -> !wanted.containsKey(port)).forEach(port -> ask(Message.REFUSE, port));
        wanted.keySet().stream().filter(port -> !before.containsKey(port)).forEach(port -> ask(Message.LISTEN, port));
    }

    /** Sends a message without effect, which the other end answers. */
    void ping() {
        ask(Message.REFUSE, 0);
    }

    /** Returns true if the other end has done all that {@link #route} has asked for. */
    boolean isRouted() {
        return unconfirmed.get() == 0;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Serves until the input ends, and then closes everything. */
    @Override
    public void run() {
        try {
            while (true) {
                receive(Message.valueOf(in.readUTF()), in.readInt(), in.readInt(), in.readNBytes(in.readInt()));
            }
        } catch (IOException e) {
            // The other end is gone.
        } finally {
            hasEnded = true;
            servers.values().forEach(Tunnel::close);
            connections.values().forEach(Connection::abort);
            close(in);
            close(out);
        }
    }

    private void receive(Message message, int id, int port, byte[] bytes) {
        Optional<Connection> connection = Optional.ofNullable(connections.get(id));
        switch (message) {
            case LISTEN -> listen(port);
            case REFUSE -> {
                Optional.ofNullable(servers.remove(port)).ifPresent(Tunnel::close);
                send(Message.CONFIRM, 0, port);
            }
            case CONFIRM -> unconfirmed.decrementAndGet();
            case CONNECT -> {
                Connection opened = add(id, new Socket());
                inThread(() -> opened.connect(port));
            }
            case DATA -> connection.ifPresent(open -> open.received.add(bytes));
            case WRITTEN -> connection.ifPresent(open -> open.window.release());
        }
    }

    private void listen(int port) {
        try {
            ServerSocket server = new ServerSocket(port, 1024, host);
            CompletableFuture<Void> accepting =
                    CompletableFuture.runAsync(() -> accept(server, port), Tunnel::inThread);
            // The system frees the port only when the thread has left it.
            servers.put(port, () -> {
                server.close();
                accepting.join();
            });
            send(Message.CONFIRM, 0, port);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot listen at the port [" + port + "]", e);
        }
    }

    private void accept(ServerSocket server, int port) {
        try (server) {
            while (true) {
                Connection accepted = add(lastId.incrementAndGet(), server.accept());
                send(Message.CONNECT, accepted.id, port);
                inThread(accepted::serve);
            }
        } catch (IOException e) {
            // The port was closed.
        }
    }

    private Connection add(int id, Socket socket) {
        Connection connection = new Connection(id, socket);
        connections.put(id, connection);
        return connection;
    }

    private void ask(Message message, int port) {
        unconfirmed.incrementAndGet();
        send(message, 0, port);
    }

    private void send(Message message, int id, int port, byte... bytes) {
        synchronized (out) {
            try {
                out.writeUTF(message.name());
                out.writeInt(id);
                out.writeInt(port);
                out.writeInt(bytes.length);
                out.write(bytes);
                out.flush();
            } catch (IOException e) {
                close(in);
            }
        }
    }

    static Thread inThread(Runnable task) {
        Thread thread = new Thread(task, "tidemark-relay");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    static void close(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException e) {
            // Nobody uses it any more.
        }
    }

    private final class Connection {
        final int id;
        final Socket socket;
        final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
        final Semaphore window = new Semaphore(WINDOW_CHUNKS);

        Connection(int id, Socket socket) {
            this.id = id;
            this.socket = socket;
        }

        /** A socket that is left unconnected ends at its first read. */
        void connect(int port) {
            Integer target = routes.get(port);
            try {
                if (target != null) {
                    socket.connect(new InetSocketAddress(host, target));
                }
            } catch (IOException e) {
                close(socket);
            }
            serve();
        }

        void serve() {
            Thread reader = inThread(this::read);
            try {
                byte[] bytes;
                do {
                    bytes = received.take();
                    write(bytes);
                    send(Message.WRITTEN, id, 0);
                } while (bytes.length > 0);
                reader.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                close(socket);
                connections.remove(id);
            }
        }

        void abort() {
            close(socket);
            received.add(new byte[0]);
            window.release();
        }

        private void write(byte[] bytes) {
            try {
                if (bytes.length == 0) {
                    socket.shutdownOutput();
                } else {
                    socket.getOutputStream().write(bytes);
                }
            } catch (IOException e) {
                close(socket);
            }
        }

        private void read() {
            byte[] chunk = new byte[CHUNK_BYTES];
            try {
                socket.setTcpNoDelay(true);
                InputStream source = socket.getInputStream();
                for (int count = source.read(chunk); count > 0; count = source.read(chunk)) {
                    window.acquireUninterruptibly();
                    send(Message.DATA, id, 0, Arrays.copyOf(chunk, count));
                }
            } catch (IOException e) {
                close(socket);
            }
            send(Message.DATA, id, 0);
        }
    }
}
