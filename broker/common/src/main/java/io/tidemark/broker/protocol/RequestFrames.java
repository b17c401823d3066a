package io.tidemark.broker.protocol;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.message.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes request frames. A frame has a header, whose version depends on the API and its version, and the
 * request's body.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class RequestFrames {
    private static final int MAX_ELEMENTS = 1_000_000;

    private RequestFrames() {}

    public static OutboundFrame encode(
            ApiKey apiKey, short version, int correlationId, @Nullable String clientId, ApiMessage request) {
        return write(apiKey, version, correlationId, clientId, request).toFrame();
    }

    /** Returns the bytes of a frame without records. */
    public static byte[] toBytes(
            ApiKey apiKey, short version, int correlationId, @Nullable String clientId, ApiMessage request) {
        return write(apiKey, version, correlationId, clientId, request).toByteArray();
    }

    private static MessageWriter write(
            ApiKey apiKey, short version, int correlationId, @Nullable String clientId, ApiMessage request) {
        MessageWriter out = new MessageWriter();
        new RequestHeader()
                .setRequestApiKey(apiKey.id())
                .setRequestApiVersion(version)
                .setCorrelationId(correlationId)
                .setClientId(clientId)
                .write(out, apiKey.requestHeaderVersion(version));
        request.write(out, version);
        return out;
    }

    /**
     * Returns the API key in the first two bytes of a frame, or null if it is unknown. Does not advance the frame's
     * reader index.
     *
     * @throws InvalidMessageException if the frame is too short
     */
    public static @Nullable ApiKey apiKey(ByteBuf frame) {
        return ApiKey.forId(new MessageReader(frame.slice()).readShort("RequestHeader.requestApiKey"));
    }

    /**
     * Reads the header and leaves the reader at the start of the body. The version in the header may be unsupported.
     *
     * @throws InvalidMessageException if the header is malformed or its API key is unknown
     */
    public static RequestHeader readHeader(MessageReader in) {
        // Here, because the body of every request is read by the reader of its header.
        in.limitElements(MAX_ELEMENTS);
        int at = in.position();
        short id = in.peekShort(0, "RequestHeader.requestApiKey");
        short version = in.peekShort(2, "RequestHeader.requestApiVersion");
        ApiKey apiKey = ApiKey.forId(id);
        if (apiKey == null) {
            throw InvalidMessageException.unexpected(
                    "RequestHeader.requestApiKey", at, "a known API key", Short.toString(id));
        }
        RequestHeader header = new RequestHeader();
        header.read(in, apiKey.requestHeaderVersion(version));
        return header;
    }

    /**
     * Reads the body that follows the header.
     *
     * @throws InvalidMessageException if the body is malformed or its version is not supported
     */
    public static ApiMessage readBody(MessageReader in, ApiKey apiKey, short version) {
        ApiMessage request = apiKey.newRequest();
        request.read(in, version);
        return request;
    }
}
