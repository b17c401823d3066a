package io.tidemark.chaos.internal.proxy.service;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that a service has answered. The target, the key and the body may have secrets.
 *
 * @param target the path with its query
 * @param idempotencyKey empty if the request has none
 * @param body without the framing of chunks; at most 64 KiB
 * @param isCut true if the body is longer, or has not ended within a second after the answer
 * @param headers each as {@code name: value}, without those of the connection and the login. {@link #equals} ignores them
 */
@SuppressWarnings("ArrayRecordComponent") // equals compares the bytes.
public record HttpCall(
        String method,
        String target,
        String idempotencyKey,
        byte[] body,
        boolean isCut,
        int status,
        List<String> headers) {
    public HttpCall(String method, String target, String idempotencyKey, byte[] body, boolean isCut, int status) {
        this(method, target, idempotencyKey, body, isCut, status, List.of());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HttpCall that
                && method.equals(that.method)
                && target.equals(that.target)
                && idempotencyKey.equals(that.idempotencyKey)
                && Arrays.equals(body, that.body)
                && isCut == that.isCut
                && status == that.status;
    }

    @Override
    public int hashCode() {
        return Objects.hash(method, target, idempotencyKey, Arrays.hashCode(body), isCut, status);
    }

    @Override
    public String toString() {
        return method + " with " + (isCut ? "more than " : "") + body.length + " bytes, answered with " + status;
    }
}
