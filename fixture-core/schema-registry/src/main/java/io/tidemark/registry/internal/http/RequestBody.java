package io.tidemark.registry.internal.http;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.UserText;
import io.tidemark.registry.internal.format.SchemaLimits;
import io.tidemark.registry.schema.RegistryError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the body of a request. */
final class RequestBody {
    /** A client reads an error only after it has sent everything. One that sends still more loses its connection. */
    private static final int MAX_DISCARDED_BYTES = 256 * 1024 * 1024;

    private static final Pattern CHARSET = Pattern.compile("(?i)charset=\"?([\\w-]+)");

    private RequestBody() {}

    static byte[] read(HttpExchange exchange) throws IOException {
        InputStream in = exchange.getRequestBody();
        byte[] body = in.readNBytes(SchemaLimits.MAX_BYTES);
        if (in.read() < 0) {
            return body;
        }
        int discardedBytes = 0;
        for (int count = 0; count >= 0 && discardedBytes < MAX_DISCARDED_BYTES; count = in.read(body)) {
            discardedBytes += count;
        }
        throw RegistryError.TOO_LARGE.exception(
                "The request has more than " + SchemaLimits.MAX_BYTES + " bytes; split the schema with references");
    }

    /** JSON is Unicode, so the header counts only for a body that is not. */
    static String text(HttpExchange exchange, byte[] body) {
        try {
            return UserText.decode(body);
        } catch (IOException notUnicode) {
            Matcher declared =
                    CHARSET.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type")));
            try {
                if (declared.find()) {
                    return Charset.forName(declared.group(1))
                            .newDecoder()
                            .decode(ByteBuffer.wrap(body))
                            .toString();
                }
            } catch (IOException | IllegalArgumentException e) {
                notUnicode.addSuppressed(e);
            }
            throw RegistryError.BAD_REQUEST.exception("Cannot read the body of the request", notUnicode);
        }
    }
}
