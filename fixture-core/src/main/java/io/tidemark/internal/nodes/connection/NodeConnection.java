package io.tidemark.internal.nodes.connection;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.types.HostPort;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a listener of a node, which speaks Kafka's protocol without kafka-clients. It has one request in
 * progress at a time. Not thread-safe, except for {@link #close()}.
 *
 * <pre>{@code
 * try (NodeConnection connection = NodeConnection.open("localhost:9092", 10_000)) {
 *     ApiMessage answer = connection.ask(ApiKey.API_VERSIONS, (short) 3, "test", new ApiVersionsRequest());
 * }
 * }</pre>
 */
public final class NodeConnection implements Closeable {
    /** Larger than any answer. Bytes of another protocol would be read as a larger size. */
    private static final int MOST_ANSWER_BYTES = 256 * 1024 * 1024;

    /** The part of a session's lifetime in which new requests begin. */
    private static final double USED_LIFETIME = 0.85;

    private final Socket socket;
    private final DataOutputStream out;
    private final DataInputStream in;
    private int lastCorrelationId;
    /** The time of {@link System#nanoTime} until which the login is valid, or null if it does not expire. */
    private volatile @Nullable Long sessionEndNanos;

    private NodeConnection(Socket socket, InputStream in, OutputStream out) {
        this.socket = socket;
        this.in = new DataInputStream(in);
        this.out = new DataOutputStream(new BufferedOutputStream(out));
    }

    /**
     * Connects to a node.
     *
     * @param address host and port
     * @param timeoutMs how long the connect and each answer may take
     */
    public static NodeConnection open(String address, int timeoutMs) throws IOException {
        return open(address, timeoutMs, null);
    }

    /**
     * Connects to a node like {@link #open(String, int)}, by TLS.
     *
     * @param tls the configuration of TLS, or null for none
     */
    public static NodeConnection open(String address, int timeoutMs, @Nullable TlsContext tls) throws IOException {
        HostPort node = HostPort.parse(address);
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(node.resolve(), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            if (tls == null) {
                return new NodeConnection(socket, socket.getInputStream(), socket.getOutputStream());
            }
            SSLSocket encrypted = (SSLSocket) tls.socketFactory().createSocket(socket, node.host(), node.port(), true);
            encrypted.setSSLParameters(tls.newEngine(node.host(), node.port()).getSSLParameters());
            encrypted.startHandshake();
            return new NodeConnection(encrypted, encrypted.getInputStream(), encrypted.getOutputStream());
        } catch (SSLException e) {
            socket.close();
            throw new IOException("TLS has failed: " + e.getMessage(), e);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Sends a request in the given version and waits for the answer. After a failure, the connection cannot be used
     * again.
     */
    public ApiMessage ask(ApiKey api, short version, String clientId, ApiMessage request) throws IOException {
        byte[] frame = RequestFrames.encode(api, version, ++lastCorrelationId, clientId, request)
                .toByteArray();
        out.writeInt(frame.length);
        out.write(frame);
        out.flush();
        int size = in.readInt();
        if (size < 0 || size > MOST_ANSWER_BYTES) {
            throw new IOException(
                    "its answer is not Kafka's protocol. The listener may need TLS, which security.protocol selects");
        }
        byte[] answer = new byte[size];
        in.readFully(answer);
        try {
            MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(answer));
            ResponseFrames.readHeader(reader, api, version);
            return ResponseFrames.readBody(reader, api, version);
        } catch (InvalidMessageException e) {
            throw new IOException("its answer cannot be read: " + e.getMessage(), e);
        }
    }

    /** Sets how long the login on this connection is valid. */
    public void endSessionAfter(long lifetimeMs) {
        sessionEndNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos((long) (lifetimeMs * USED_LIFETIME));
    }

    /** Returns true if the login expires soon, so that the next request needs a new connection. */
    public boolean isExpiring() {
        Long end = sessionEndNanos;
        return end != null && System.nanoTime() - end > 0;
    }

    /** Closes the connection. A request in progress fails. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
