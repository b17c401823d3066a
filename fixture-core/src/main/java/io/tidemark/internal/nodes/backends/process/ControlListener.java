package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connection of the test at the process of a node. It requires a token that only the test knows, because
 * other users of the machine can connect as well.
 */
final class ControlListener implements Closeable {
    private static final int MAX_GREETING_BYTES = 256;
    /** Long, because a busy machine can stop the test for a second between the connection and the token. */
    private static final int GREETING_TIMEOUT_MS = 10_000;

    private final ServerSocket server;
    private final byte[] token;
    private final Consumer<String> log;

    /** @param log receives a line for each connection that is refused */
    ControlListener(InetSocketAddress address, String token, Consumer<String> log) throws IOException {
        this.server = new ServerSocket(address.getPort(), 0, address.getAddress());
        this.token = token.getBytes(StandardCharsets.UTF_8);
        this.log = log;
    }

    int port() {
        return server.getLocalPort();
    }

    /** Limits the time for which {@link #accept()} waits for a connection. */
    void limitWaiting(int timeoutMs) throws IOException {
        server.setSoTimeout(timeoutMs);
    }

    /** Waits for a connection that begins with the token. All others are closed. */
    ControlSocket accept() throws IOException {
        while (true) {
            ControlSocket socket = new ControlSocket(server.accept());
            String refusal = refusal(socket);
            if (refusal == null) {
                return socket;
            }
            log.accept("Refused a control connection: " + refusal);
            socket.close();
        }
    }

    private @Nullable String refusal(ControlSocket socket) {
        try {
            socket.limitWaiting(GREETING_TIMEOUT_MS);
            MessageReader greeting = socket.receive(MAX_GREETING_BYTES);
            if (greeting == null) {
                return "it was closed without a token";
            }
            byte[] shown = greeting.readString("token", true).getBytes(StandardCharsets.UTF_8);
            if (!MessageDigest.isEqual(shown, token)) {
                return "its token is wrong";
            }
            socket.limitWaiting(0);
            return null;
        } catch (IOException | InvalidMessageException e) {
            return "it did not begin with a token: " + e.getMessage();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
