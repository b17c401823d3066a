package io.tidemark.chaos.internal.engine.http;

import java.net.HttpURLConnection;
import java.util.Set;

/**
 * What the method and the status of an HTTP request say about its effect (RFC 9110). The components are the points that HTTP leaves
 * open, and in which a replay and a verdict with numbered input differ.
 */
public record HttpRules(
        Conflict conflict,
        KeyScope keyScope,
        RepeatedPut repeatedPut,
        RepeatedRedirect repeatedRedirect,
        Upgrade upgrade) {
    public static final HttpRules OF_REPLAY = new HttpRules(
            Conflict.IS_A_REFUSAL,
            KeyScope.RESOURCE,
            RepeatedPut.EQUALS_THE_LAST_TO_ITS_RESOURCE,
            RepeatedRedirect.IS_AN_EFFECT,
            Upgrade.IS_A_REFUSAL);

    public static final HttpRules OF_NUMBERED_INPUT = new HttpRules(
            Conflict.PROVES_ONE_EFFECT,
            KeyScope.KIND_OF_REQUEST,
            RepeatedPut.EQUALS_ANY_EARLIER_ONE,
            RepeatedRedirect.IS_UNKNOWN,
            Upgrade.IS_AN_EFFECT);

    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> IDEMPOTENT = Set.of("PUT", "DELETE");

    /** These send the client to the result of its request. Other redirections tell it to send the request elsewhere. */
    private static final Set<Integer> TO_THE_RESULT =
            Set.of(HttpURLConnection.HTTP_MOVED_TEMP, HttpURLConnection.HTTP_SEE_OTHER);

    /** What the status 409 means. */
    public enum Conflict {
        /** The service has not carried the request out. */
        IS_A_REFUSAL,
        /** An earlier request has taken effect, whose answer the proxy may not have seen. It counts unless a similar request has. */
        PROVES_ONE_EFFECT
    }

    /** Among which requests an {@code Idempotency-Key} counts once. */
    public enum KeyScope {
        /** Those to the same path of a service, with any method. */
        RESOURCE,
        /** Those to a service with the same method, whose paths differ only in ids. */
        KIND_OF_REQUEST
    }

    /** When a {@code PUT} or a {@code DELETE} changes nothing. */
    public enum RepeatedPut {
        /** If it is equal in each field to the last request to its resource. */
        EQUALS_THE_LAST_TO_ITS_RESOURCE,
        /** If it has no {@code Idempotency-Key}, and differs only in times from any earlier request of its kind. */
        EQUALS_ANY_EARLIER_ONE
    }

    /** What the status 302 or 303 means for a request that is similar to an earlier one, and that no other rule covers. */
    public enum RepeatedRedirect {
        IS_AN_EFFECT,
        /** The status does not say whether the service has done the work again. */
        IS_UNKNOWN
    }

    /** What the status 101 means, after which the proxy cannot read the answer. */
    public enum Upgrade {
        IS_A_REFUSAL,
        IS_AN_EFFECT
    }

    public static boolean onlyReads(String method) {
        return SAFE.contains(method);
    }

    /** Returns true if a request with this method sets the whole state of its resource. */
    public static boolean replaces(String method) {
        return IDEMPOTENT.contains(method);
    }

    /** Returns true if the client has to send its request elsewhere. */
    public static boolean isSentOn(int status) {
        return status / 100 == 3 && !leadsToTheResult(status);
    }

    static boolean leadsToTheResult(int status) {
        return TO_THE_RESULT.contains(status);
    }

    boolean isRefusal(int status) {
        if (status == HttpURLConnection.HTTP_CONFLICT) {
            return conflict == Conflict.IS_A_REFUSAL;
        }
        return status < HttpURLConnection.HTTP_OK
                ? upgrade == Upgrade.IS_A_REFUSAL
                : status / 100 != 2 && !leadsToTheResult(status);
    }

    /** Returns true if a rule compares a request with all earlier ones of its kind. */
    boolean needsEarlierRequests() {
        return conflict == Conflict.PROVES_ONE_EFFECT
                || repeatedPut == RepeatedPut.EQUALS_ANY_EARLIER_ONE
                || repeatedRedirect == RepeatedRedirect.IS_UNKNOWN;
    }
}
