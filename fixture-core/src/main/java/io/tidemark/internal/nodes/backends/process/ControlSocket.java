package io.tidemark.internal.nodes.backends.process;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One end of the connection between a test and the process of a node. As in Kafka's protocol, a frame is its size in
 * four bytes, followed by its content. Frames may be sent from any thread, and are received by one.
 */
final class ControlSocket implements Closeable {
    /** The maximum size of a frame, as Kafka's default for requests. */
    static final int MAX_FRAME_BYTES = 100 * 1024 * 1024;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    ControlSocket(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = socket.getOutputStream();
    }

    /** Shows a node the token that it expects on a new connection. */
    static ControlSocket greet(Socket socket, String token) throws IOException {
        ControlSocket connected = new ControlSocket(socket);
        MessageWriter greeting = new MessageWriter();
        greeting.writeString("token", token, true, false);
        try {
            connected.send(greeting);
        } catch (IOException e) {
            connected.close();
            throw e;
        }
        return connected;
    }

    /** Sends a frame. On return the operating system has it, so that it arrives even if this process is then killed. */
    void send(MessageWriter frame) throws IOException {
        synchronized (out) {
            // One write, so that a small frame is one packet.
            out.write(withSize(frame));
            out.flush();
        }
    }

    /** Receives a frame, or null if the other end has closed the connection. */
    @Nullable
    MessageReader receive(int maxBytes) throws IOException {
        return read(in, maxBytes);
    }

    /** Limits the time for receiving the rest of a frame; 0 for no limit. */
    void limitWaiting(int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Returns a frame with its size before it, as it is sent. */
    static byte[] withSize(MessageWriter frame) {
        byte[] content = frame.toByteArray();
        return ByteBuffer.allocate(Integer.BYTES + content.length)
                .putInt(content.length)
                .put(content)
                .array();
    }

    /** @throws IOException if the frame is larger than allowed; nothing of it was read then */
    static @Nullable MessageReader read(DataInputStream in, int maxBytes) throws IOException {
        int size;
        try {
            size = in.readInt();
        } catch (EOFException e) {
            return null;
        }
        if (size < 0 || size > maxBytes) {
            throw new IOException("A frame has [" + size + "] bytes; expected at most " + maxBytes);
        }
        byte[] content = in.readNBytes(size);
        if (content.length < size) {
            throw new EOFException("A frame ended after " + content.length + " of " + size + " bytes");
        }
        return new MessageReader(Unpooled.wrappedBuffer(content));
    }
}
