package io.tidemark.broker.overload;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;

/** A plain socket connection to a broker, on which the test controls each send and each read. */
public final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;

    public RawClient(int port) throws IOException {
        this(port, 30_000);
    }

    /** @param timeoutMs how long each read waits */
    public RawClient(int port, int timeoutMs) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(timeoutMs);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Encodes a request as it is sent over the wire, with its length in front. */
    public static byte[] wire(ApiKey apiKey, int version, ApiMessage request) throws IOException {
        OutboundFrame frame = RequestFrames.encode(apiKey, (short) version, 7, "raw", request);
        ByteBuf bytes = Unpooled.buffer(4 + frame.sizeInBytes()).writeInt(frame.sizeInBytes());
        return ByteBufUtil.getBytes(bytes.writeBytes(frame.toByteArray()));
    }

    public void send(byte[] wire) throws IOException {
        socket.getOutputStream().write(wire);
    }

    /** Closes the sending half of the connection; responses can still be read. */
    void endSending() throws IOException {
        socket.shutdownOutput();
    }

    public ApiMessage read(ApiKey apiKey, int version) throws IOException {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(in.readNBytes(in.readInt())));
        ResponseFrames.readHeader(reader, apiKey, (short) version);
        return ResponseFrames.readBody(reader, apiKey, (short) version);
    }

    /** Returns the next response with its header, without decoding it. */
    public byte[] readFrame() throws IOException {
        return in.readNBytes(in.readInt());
    }

    boolean isAtEnd() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
