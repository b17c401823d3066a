package io.tidemark.broker.security.sasl;

import io.tidemark.broker.transport.Authentication.BearerToken;
import org.jspecify.annotations.Nullable;

/** The tokens of one login, which the client and this node send in turns. */
interface SaslExchange {
    /**
     * Handles the client's next token.
     *
     * @param wallTimeMs the time by which credentials expire
     * @throws SaslRefusal if the login has failed
     */
    Step next(byte[] token, long wallTimeMs) throws SaslRefusal;

    /**
     * The reply to a token.
     *
     * @param token the token to send
     * @param login the result, or null if the client has to send another token
     */
    record Step(byte[] token, @Nullable Login login) {}

    /**
     * A successful login.
     *
     * @param user the user's name
     * @param expiresAtMs the wall time at which the credentials expire; {@link #NEVER} if they do not
     * @param isByToken whether the client has logged in with a delegation token (KIP-48)
     * @param bearer the token of an OAUTHBEARER login
     */
    record Login(
            String user,
            long expiresAtMs,
            boolean isByToken,
            @Nullable BearerToken bearer) {
        static final long NEVER = Long.MAX_VALUE;

        Login(String user, long expiresAtMs, boolean isByToken) {
            this(user, expiresAtMs, isByToken, null);
        }

        Login(String user, long expiresAtMs) {
            this(user, expiresAtMs, false);
        }

        static Login of(String user) {
            return new Login(user, NEVER);
        }
    }
}
