package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.faults.wire.Encoding;
import io.tidemark.broker.faults.wire.Encodings;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import java.util.concurrent.CompletableFuture;

/**
 * A command or step that a node has not replied to yet.
 *
 * @param result the result for the test
 * @param encoding the encoding of the reply
 * @param isFault true for a fault command, which has no effect on a node that has ended, and does not fail then
 */
record Exchange<R>(CompletableFuture<R> result, Encoding<R> encoding, boolean isFault) {
    /** Completes the result with the rest of a reply. */
    void complete(MessageReader reply) {
        try {
            result.complete(encoding.read(reply));
        } catch (InvalidMessageException e) {
            result.completeExceptionally(e);
            throw e;
        }
    }

    /** Fails the result with the rest of a failure. */
    void fail(MessageReader failure) {
        boolean isUnsupported = failure.readBoolean("is unsupported");
        String message = Encodings.TEXT.read(failure);
        result.completeExceptionally(
                isUnsupported ? new UnsupportedOperationException(message) : new IllegalStateException(message));
    }

    /** Writes what {@link #fail} reads. */
    static void writeFailure(MessageWriter out, Throwable cause) {
        out.writeBoolean(cause instanceof UnsupportedOperationException);
        String message = cause.getMessage();
        Encodings.TEXT.write(out, message == null ? cause.toString() : message);
    }

    /** Ends the exchange with a node that will not reply. */
    void end(String reason) {
        if (isFault) {
            result.complete(null);
        } else {
            result.completeExceptionally(new IllegalStateException(reason));
        }
    }
}
