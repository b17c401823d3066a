package io.tidemark.chaos;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.condition.OS;

/** One connection to a broker, without the retries with which a client hides what happens to it. */
public final class RawClient implements AutoCloseable {
    private static final int PATIENCE_MS = 60_000;
    private static final int SILENCE_MS = 200;

    private final Socket socket = new Socket();
    private final String clientId;

    /** How an attempt to connect ends. */
    public enum Connect {
        ACCEPTED,
        REFUSED,
        NO_ANSWER
    }

    public RawClient(String address, String clientId) {
        this.clientId = clientId;
        try {
            socket.connect(socketAddress(address), PATIENCE_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void assumeThatConnectsCanBeDropped() {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "Windows answers every connect to the loopback address");
    }

    public static Connect connect(String address, Duration timeout) {
        try (Socket attempt = new Socket()) {
            attempt.connect(socketAddress(address), (int) timeout.toMillis());
            return Connect.ACCEPTED;
        } catch (SocketTimeoutException e) {
            return Connect.NO_ANSWER;
        } catch (IOException e) {
            return Connect.REFUSED;
        }
    }

    /** Returns true if a request on a new connection gets a response. */
    public static boolean isAnsweredAt(String address) {
        try (RawClient client = new RawClient(address, "raw")) {
            return client.isAnswered();
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    private static InetSocketAddress socketAddress(String address) {
        int colon = address.lastIndexOf(':');
        return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    public boolean isAnswered() {
        send();
        return receives();
    }

    public void send() {
        send(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest());
    }

    public void send(ApiKey api, int version, ApiMessage request) {
        byte[] bytes = RequestFrames.toBytes(api, (short) version, 1, clientId, request);
        try {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                            .putInt(bytes.length)
                            .put(bytes)
                            .array());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if a response arrives, and false if the connection ends. */
    public boolean receives() {
        try {
            socket.setSoTimeout(PATIENCE_MS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readFully(new byte[in.readInt()]);
            return true;
        } catch (SocketTimeoutException e) {
            throw new AssertionError("The connection of " + clientId + " is silent", e);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns true if neither data nor the end of the connection arrive for a moment. */
    public boolean isSilent() {
        try {
            socket.setSoTimeout(SILENCE_MS);
            socket.getInputStream().read();
            return false;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException;
        }
    }

    /** Sends nothing for a little longer than this time. */
    public void idle(Duration time) {
        await("the idle time").pollDelay(time.plusMillis(50)).forever().until(() -> true);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
