package io.tidemark;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;

/** A connection on which requests are sent without waiting for the answers. They leave together, at the next read. */
final class RawConnection implements AutoCloseable {
    private final Socket socket;
    private final OutputStream out;

    RawConnection(String address) throws IOException {
        String[] hostAndPort = address.split(":");
        socket = new Socket(hostAndPort[0], Integer.parseInt(hostAndPort[1]));
        socket.setSoTimeout(30_000);
        out = new BufferedOutputStream(socket.getOutputStream(), 128 * 1024);
    }

    void send(int correlationId, ApiKey apiKey, short version, ApiMessage request) throws IOException {
        OutboundFrame frame = RequestFrames.encode(apiKey, version, correlationId, "test", request);
        ByteBuf bytes = Unpooled.buffer().writeInt(frame.sizeInBytes());
        bytes.writeBytes(frame.toByteArray());
        bytes.readBytes(out, bytes.readableBytes());
    }

    /** Returns the correlation id of the next answer. */
    int nextAnswered() throws IOException {
        return nextFrame().readInt();
    }

    ApiMessage nextAnswer(ApiKey apiKey, short version) throws IOException {
        MessageReader in = new MessageReader(nextFrame());
        ResponseFrames.readHeader(in, apiKey, version);
        return ResponseFrames.readBody(in, apiKey, version);
    }

    private ByteBuf nextFrame() throws IOException {
        out.flush();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return Unpooled.wrappedBuffer(in.readNBytes(in.readInt()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
