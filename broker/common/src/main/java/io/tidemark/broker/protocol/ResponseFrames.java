package io.tidemark.broker.protocol;

import io.tidemark.broker.protocol.message.ResponseHeader;

/**
 * Encodes and decodes response frames. A frame has a header, whose version depends on the API and its version, and the
 * response's body.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ResponseFrames {
    private ResponseFrames() {}

    public static OutboundFrame encode(ApiKey apiKey, short version, int correlationId, ApiMessage response) {
        return write(apiKey, version, correlationId, response).toFrame();
    }

    /** Returns the bytes of a frame without records. */
    public static byte[] toBytes(ApiKey apiKey, short version, int correlationId, ApiMessage response) {
        return write(apiKey, version, correlationId, response).toByteArray();
    }

    private static MessageWriter write(ApiKey apiKey, short version, int correlationId, ApiMessage response) {
        MessageWriter out = new MessageWriter();
        new ResponseHeader().setCorrelationId(correlationId).write(out, apiKey.responseHeaderVersion(version));
        response.write(out, version);
        return out;
    }

    /**
     * Reads the header of a response to a request of the given API and version, and leaves the reader at the start of
     * the body.
     *
     * @throws InvalidMessageException if the header is malformed
     */
    public static ResponseHeader readHeader(MessageReader in, ApiKey apiKey, short version) {
        ResponseHeader header = new ResponseHeader();
        header.read(in, apiKey.responseHeaderVersion(version));
        return header;
    }

    /**
     * Reads the body that follows the header.
     *
     * @throws InvalidMessageException if the body is malformed or its version is not supported
     */
    public static ApiMessage readBody(MessageReader in, ApiKey apiKey, short version) {
        ApiMessage response = apiKey.newResponse();
        response.read(in, version);
        return response;
    }
}
