package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import org.jspecify.annotations.Nullable;

/**
 * What a protocol knows of a request.
 *
 * @param name has no values and no secrets; empty if unknown
 * @param isChange false only if the request certainly only reads
 * @param canFail true if the protocol can answer it with an error
 * @param redis null for another language than that of Redis
 */
public record ServiceRequest(
        String name,
        boolean isChange,
        boolean canFail,
        Language language,
        @Nullable RedisCommand redis) {
    public static final ServiceRequest UNKNOWN = new ServiceRequest("", true, false, Language.UNKNOWN, null);

    /** What drivers and pools send to set up or check a connection. No observer sees it. */
    static final ServiceRequest HOUSEKEEPING = new ServiceRequest("", false, false, Language.UNKNOWN, null);

    static final String ERROR_TEXT = "Tidemark has failed this request on purpose; try again";

    /** What the name of a request is written in. */
    public enum Language {
        SQL,
        REDIS,
        HTTP,
        /** The protocol is unknown or encrypted, or the bytes do not show the statement. */
        UNKNOWN
    }

    ServiceRequest thatCannotFail() {
        return new ServiceRequest(name, isChange, false, language, redis);
    }

    /** Describes SQL whose values are removed. */
    public static ServiceRequest ofSql(String statements) {
        return Statements.isHousekeeping(statements)
                ? HOUSEKEEPING
                : new ServiceRequest(
                        statements,
                        !Statements.onlyRead(statements),
                        Statements.canFail(statements),
                        Language.SQL,
                        null);
    }
}
