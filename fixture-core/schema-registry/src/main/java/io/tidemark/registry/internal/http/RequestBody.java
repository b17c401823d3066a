package io.tidemark.registry.internal.http;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.UserText;
import io.tidemark.registry.internal.format.SchemaLimits;
import io.tidemark.registry.schema.RegistryError;
import java.io.IOException;
import java.io.InputStream;

/** Reads the body of a request. */
final class RequestBody {
    private RequestBody() {}

    static byte[] read(HttpExchange exchange) throws IOException {
        InputStream in = exchange.getRequestBody();
        byte[] body = in.readNBytes(SchemaLimits.MAX_BYTES);
        if (in.read() < 0) {
            return body;
        }
        throw RegistryError.TOO_LARGE.exception(
                "The request has more than " + SchemaLimits.MAX_BYTES + " bytes; split the schema with references");
    }

    /** Decodes a body. JSON is Unicode, so a charset in the header does not count. */
    static String text(HttpExchange exchange, byte[] body) {
        try {
            return UserText.decode(body);
        } catch (IOException e) {
            throw RegistryError.BAD_REQUEST.exception(
                    "Cannot read the body of " + exchange.getRequestMethod() + " "
                            + exchange.getRequestURI().getPath(),
                    e);
        }
    }
}
