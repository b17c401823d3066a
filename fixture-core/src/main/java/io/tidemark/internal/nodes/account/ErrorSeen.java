package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;

/**
 * The last error of a client for one API and subject.
 *
 * @param subject a partition, a topic, a group or a transactional id
 * @param message that of the broker; empty for none
 * @param count how often the error came in a row
 * @param isOvercome true if a later request has succeeded
 */
public record ErrorSeen(
        When when,
        String clientId,
        ApiKey api,
        String subject,
        ErrorCode error,
        String message,
        int count,
        boolean isOvercome) {
    ErrorSeen overcome() {
        return new ErrorSeen(when, clientId, api, subject, error, message, count, true);
    }
}
