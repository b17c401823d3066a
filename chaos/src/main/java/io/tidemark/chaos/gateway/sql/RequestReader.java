package io.tidemark.chaos.gateway.sql;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests on one connection. With H2 and PostgreSQL, a request executes statements of the application. With
 * other protocols and with TLS, it is all that the client sends between two answers, and none of its bytes are shown.
 */
public final class RequestReader {
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private @Nullable Protocol protocol;
    private boolean isFirst = true;
    private boolean isAnswered;

    /** Records that the service has sent something. */
    public void onAnswer() {
        isAnswered = true;
    }

    /** Reads the next bytes of the client. If they make a request, returns its statements, or an empty text if unknown. */
    public Optional<String> read(ByteBuffer bytes) {
        if (isFirst && bytes.remaining() >= 2 * Integer.BYTES) {
            int first = bytes.getInt(bytes.position());
            int second = bytes.getInt(bytes.position() + Integer.BYTES);
            if (PostgresProtocol.asksForEncryption(first, second)) {
                return Optional.empty();
            } else if (PostgresProtocol.isLogin(first, second)) {
                protocol = new PostgresProtocol(first);
            } else if (!isAnswered && H2Protocol.isLogin(first, second)) {
                protocol = new H2Protocol();
            }
        }
        Optional<String> request = protocol != null
                ? statements(protocol, bytes)
                : isFirst || isAnswered ? Optional.of("") : Optional.empty();
        isFirst = false;
        isAnswered = false;
        return request;
    }

    private Optional<String> statements(Protocol known, ByteBuffer bytes) {
        unread = ByteBuffer.allocate(unread.remaining() + bytes.remaining())
                .put(unread)
                .put(bytes)
                .flip();
        return known.read(unread, isAnswered).stream()
                .filter(statement -> !Statements.isHousekeeping(statement))
                .distinct()
                .reduce((first, second) -> first + Statements.SEPARATOR + second);
    }
}
