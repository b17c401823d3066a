package io.tidemark.broker.security.sasl;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import io.tidemark.broker.security.sasl.SaslExchange.Login;
import io.tidemark.broker.security.sasl.SaslExchange.Step;
import io.tidemark.broker.security.sasl.SaslSettings.Mechanism;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Authentication.BearerToken;
import io.tidemark.broker.types.KafkaPrincipal;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The login of one connection on a listener with SASL.
 *
 * <pre>
 *   new --ApiVersions--> described --SaslHandshake--> exchanging --last token--> logged in
 *    '-----------------SaslHandshake-------------------^  ^                          |
 *                                                         '------SaslHandshake-------'
 *   any --wrong request, unknown mechanism, invalid token, expired session--> failed
 * </pre>
 *
 * <p>A client logs in again on the open connection before its session expires (KIP-368). It must use the same mechanism
 * and have the same principal.
 */
public final class SaslSession {
    /** A client cannot log in again more often than this. */
    private static final long MIN_RELOGIN_MS = 1_000;

    private enum State {
        NEW,
        DESCRIBED,
        EXCHANGING,
        LOGGED_IN,
        FAILED
    }

    /** Decides how a request is handled. */
    public enum Verdict {
        /** Its API's handler serves it. */
        SERVE,
        /** It is a SaslHandshake request for {@link #onHandshake}. */
        HANDSHAKE,
        /** It is a SaslAuthenticate request for {@link #onToken}. */
        AUTHENTICATE,
        /** It is answered with ILLEGAL_SASL_STATE, and the connection is closed. */
        REFUSE,
        /** The connection is closed without an answer. */
        CLOSE
    }

    private final SaslSettings settings;
    private State state = State.NEW;
    private @Nullable Mechanism mechanism;
    private @Nullable Mechanism requested;
    private @Nullable SaslExchange exchange;
    private boolean hasBareTokens;
    private KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private @Nullable BearerToken bearer;
    private long expiresAtMs = Long.MAX_VALUE;
    private long reloginStartMs = Long.MIN_VALUE;
    private String problem = "";

    public SaslSession(SaslSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns whether the next frame is a token without a request around it. That is the case after a SaslHandshake of
     * version 0.
     */
    public boolean expectsBareToken() {
        return state == State.EXCHANGING && hasBareTokens;
    }

    /** Returns whether the client has logged in, and does not log in again at the moment. */
    public boolean isLoggedIn() {
        return state == State.LOGGED_IN;
    }

    /** Returns whether the connection must be closed, after an answer to the last request. */
    public boolean hasFailed() {
        return state == State.FAILED;
    }

    /** Returns the principal of the client, which is anonymous until it has logged in. */
    public KafkaPrincipal principal() {
        return principal;
    }

    /** Returns how the client has logged in, on a link with this session of TLS or without one. */
    public Authentication authentication(@Nullable SSLSession tls) {
        return new Authentication(
                tls, mechanism == null ? null : mechanism.logic().name(), bearer);
    }

    /** Returns why the login failed, for the log. */
    public String problem() {
        return problem;
    }

    /**
     * Decides on the next request.
     *
     * @param apiKey null if it is unknown
     * @param nowMs elapsed time, which a test does not advance, because clients measure their sessions too
     */
    public Verdict onRequest(@Nullable ApiKey apiKey, short version, long nowMs) {
        return switch (state) {
            case NEW, DESCRIBED -> beforeHandshake(apiKey, version);
            case EXCHANGING -> {
                if (apiKey == ApiKey.SASL_AUTHENTICATE) {
                    yield Verdict.AUTHENTICATE;
                }
                fail("a request of " + apiKey + " during the login");
                yield apiKey == null ? Verdict.CLOSE : Verdict.REFUSE;
            }
            case LOGGED_IN -> {
                if (apiKey == ApiKey.SASL_HANDSHAKE && mayLogInAgain(nowMs)) {
                    reloginStartMs = nowMs;
                    yield Verdict.HANDSHAKE;
                }
                if (nowMs >= expiresAtMs) {
                    fail("the session has expired, and the client has not logged in again");
                    yield Verdict.CLOSE;
                }
                yield Verdict.SERVE;
            }
            case FAILED -> Verdict.CLOSE;
        };
    }

    private Verdict beforeHandshake(@Nullable ApiKey apiKey, short version) {
        if (apiKey == ApiKey.SASL_HANDSHAKE) {
            return Verdict.HANDSHAKE;
        }
        if (apiKey == ApiKey.API_VERSIONS && state == State.NEW) {
            if (version <= ApiKey.API_VERSIONS.maxStableVersion()) {
                state = State.DESCRIBED;
            }
            return Verdict.SERVE;
        }
        fail((apiKey == null ? "an unknown request" : "a request of " + apiKey)
                + " before the login; does the client have the right security.protocol?");
        return Verdict.CLOSE;
    }

    private boolean mayLogInAgain(long nowMs) {
        return expiresAtMs != Long.MAX_VALUE
                && (reloginStartMs == Long.MIN_VALUE || nowMs - reloginStartMs >= MIN_RELOGIN_MS);
    }

    /** Handles a SaslHandshake request. */
    public SaslHandshakeResponse onHandshake(String mechanismName, short version) {
        SaslHandshakeResponse response = new SaslHandshakeResponse().setMechanisms(settings.names());
        Mechanism chosen = settings.mechanism(mechanismName);
        if (chosen == null) {
            fail("the client wants a mechanism that the listener does not enable; enabled are " + settings.names());
            return response.setErrorCode(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
        }
        if (mechanism != null && !mechanism.equals(chosen)) {
            // As in Kafka, the answer has no error, but the connection is closed.
            fail("the client logs in again by another mechanism than before");
            return response;
        }
        requested = chosen;
        exchange = chosen.logic().newExchange();
        hasBareTokens = version == 0;
        state = State.EXCHANGING;
        return response;
    }

    /**
     * Handles the client's next token.
     *
     * @param nowMs elapsed time, as for {@link #onRequest}
     * @param wallTimeMs the time by which credentials expire
     */
    public SaslAuthenticateResponse onToken(byte[] token, long nowMs, long wallTimeMs) {
        SaslExchange running = exchange;
        Mechanism chosen = requested;
        if (running == null || chosen == null) {
            throw new IllegalStateException("A token arrived in state " + state);
        }
        SaslAuthenticateResponse response = new SaslAuthenticateResponse().setErrorMessage(null);
        try {
            Step step = running.next(token, wallTimeMs);
            response.setAuthBytes(step.token());
            if (step.login() != null) {
                response.setSessionLifetimeMs(complete(chosen, step.login(), nowMs, wallTimeMs));
            }
            return response;
        } catch (SaslRefusal e) {
            fail(e.reason());
            String toClient = e.toClient();
            return response.setErrorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage(
                            toClient != null
                                    ? toClient
                                    : "Login refused: wrong credentials for SASL mechanism "
                                            + chosen.logic().name());
        }
    }

    /** Returns the lifetime of the session in milliseconds, or 0 if it does not expire. */
    private long complete(Mechanism chosen, Login login, long nowMs, long wallTimeMs) throws SaslRefusal {
        KafkaPrincipal user = new KafkaPrincipal(KafkaPrincipal.USER, login.user(), login.isByToken());
        if (mechanism != null && !principal.equals(user)) {
            throw SaslRefusal.told("Re-authentication as another user than before is not allowed");
        }
        // With an allowed clock skew, a token may have expired already.
        long lifetimeMs = Math.min(
                login.expiresAtMs() == Login.NEVER ? Long.MAX_VALUE : Math.max(1, login.expiresAtMs() - wallTimeMs),
                chosen.maxSessionMs() > 0 ? chosen.maxSessionMs() : Long.MAX_VALUE);
        mechanism = chosen;
        principal = user;
        bearer = login.bearer();
        exchange = null;
        state = State.LOGGED_IN;
        // A lifetime near the largest number would overflow.
        expiresAtMs = lifetimeMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + lifetimeMs;
        return expiresAtMs == Long.MAX_VALUE ? 0 : lifetimeMs;
    }

    private void fail(String why) {
        state = State.FAILED;
        exchange = null;
        problem = why;
    }
}
