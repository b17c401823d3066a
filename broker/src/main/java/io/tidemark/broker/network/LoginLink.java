package io.tidemark.broker.network;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeRequest;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import io.tidemark.broker.security.sasl.ClientExchange;
import io.tidemark.broker.security.sasl.PeerLogin;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A link to another node on which this node logs in by SASL before it sends requests, and again before its session
 * expires (KIP-368). Requests that are sent meanwhile wait.
 *
 * <pre>
 *   connecting --> SaslHandshake --> SaslAuthenticate, once or more --> logged in
 *                        ^-------------- session nearly expired -----------'
 * </pre>
 */
final class LoginLink implements Link, FrameHandler {
    private static final short HANDSHAKE_VERSION = 1;

    /** The part of a session's lifetime after which this node logs in again. */
    private static final double RELOGIN_AT = 0.85;

    private final PeerLogin login;
    private final String clientId;
    private final Clock clock;
    private final FrameHandler user;
    private final Consumer<String> onProblem;
    private final Deque<OutboundFrame> waiting = new ArrayDeque<>();
    private @Nullable Link link;
    private @Nullable ClientExchange exchange;
    private boolean isLoggedIn;
    private boolean hasOpened;
    private boolean expectsHandshake;
    private boolean isClosed;
    private int unanswered;
    private long reloginMs = Long.MAX_VALUE;
    private int correlationId;

    /**
     * @param clientId the client id in the requests of the login
     * @param user receives the responses to requests
     * @param onProblem receives the reason if a login fails
     */
    LoginLink(PeerLogin login, String clientId, Clock clock, FrameHandler user, Consumer<String> onProblem) {
        this.login = login;
        this.clientId = clientId;
        this.clock = clock;
        this.user = user;
        this.onProblem = onProblem;
    }

    void connected(Link opened) {
        link = opened;
    }

    @Override
    public String purpose() {
        return user.purpose();
    }

    @Override
    public void onOpen(Link opened) {
        link = opened;
        startLogin();
    }

    private void startLogin() {
        isLoggedIn = false;
        expectsHandshake = true;
        exchange = login.exchanges().get();
        request(ApiKey.SASL_HANDSHAKE, HANDSHAKE_VERSION, new SaslHandshakeRequest().setMechanism(login.mechanism()));
    }

    private void request(ApiKey apiKey, short version, ApiMessage request) {
        real().send(RequestFrames.encode(apiKey, version, ++correlationId, clientId, request));
    }

    private Link real() {
        Link opened = link;
        if (opened == null) {
            throw new IllegalStateException("The link is not connected");
        }
        return opened;
    }

    @Override
    public void onFrame(Link from, ByteBuf frame) {
        if (unanswered > 0) {
            unanswered--;
            user.onFrame(this, frame);
            return;
        }
        try {
            MessageReader in = new MessageReader(frame);
            if (expectsHandshake) {
                onHandshake(in);
            } else {
                onAuthenticate(in);
            }
        } catch (InvalidMessageException | IllegalArgumentException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void onHandshake(MessageReader in) {
        ResponseFrames.readHeader(in, ApiKey.SASL_HANDSHAKE, HANDSHAKE_VERSION);
        SaslHandshakeResponse response = new SaslHandshakeResponse();
        response.read(in, HANDSHAKE_VERSION);
        if (response.errorCode() != ErrorCode.NONE.code()) {
            fail(login.mechanism() + " is not enabled; enabled are " + response.mechanisms());
            return;
        }
        expectsHandshake = false;
        authenticate(exchange().first());
    }

    private ClientExchange exchange() {
        ClientExchange running = exchange;
        if (running == null) {
            throw new InvalidMessageException("a response without a request");
        }
        return running;
    }

    private void authenticate(byte[] token) {
        request(
                ApiKey.SASL_AUTHENTICATE,
                ApiKey.SASL_AUTHENTICATE.maxStableVersion(),
                new SaslAuthenticateRequest().setAuthBytes(token));
    }

    private void onAuthenticate(MessageReader in) {
        short version = ApiKey.SASL_AUTHENTICATE.maxStableVersion();
        ResponseFrames.readHeader(in, ApiKey.SASL_AUTHENTICATE, version);
        SaslAuthenticateResponse response = new SaslAuthenticateResponse();
        response.read(in, version);
        if (response.errorCode() != ErrorCode.NONE.code()) {
            fail(String.valueOf(response.errorMessage()));
            return;
        }
        byte[] token = exchange().next(response.authBytes());
        if (token == null) {
            onLoggedIn(response.sessionLifetimeMs());
        } else {
            authenticate(token);
        }
    }

    private void onLoggedIn(long lifetimeMs) {
        exchange = null;
        isLoggedIn = true;
        reloginMs = lifetimeMs == 0 ? Long.MAX_VALUE : clock.elapsedMs() + (long) (lifetimeMs * RELOGIN_AT);
        if (!hasOpened) {
            hasOpened = true;
            user.onOpen(this);
        }
        while (isLoggedIn && !waiting.isEmpty()) {
            send(waiting.remove());
        }
    }

    private void fail(String problem) {
        onProblem.accept(problem);
        onClosed(real(), new IOException("the login of this node has failed: " + problem));
        real().close();
    }

    @Override
    public void send(OutboundFrame frame) {
        if (isClosed) {
            frame.release();
        } else if (!isLoggedIn) {
            waiting.add(frame);
        } else if (clock.elapsedMs() >= reloginMs) {
            waiting.add(frame);
            startLogin();
        } else {
            unanswered++;
            real().send(frame);
        }
    }

    @Override
    public void onClosed(Link closed, @Nullable Throwable cause) {
        if (!isClosed) {
            isClosed = true;
            waiting.forEach(OutboundFrame::release);
            waiting.clear();
            user.onClosed(this, cause);
        }
    }

    @Override
    public void readable(boolean readable) {
        real().readable(readable);
    }

    @Override
    public void close() {
        real().close();
    }

    @Override
    public void reset() {
        real().reset();
    }

    @Override
    public boolean isOpen() {
        return !isClosed && real().isOpen();
    }

    @Override
    public boolean isClosedByPeer() {
        return real().isClosedByPeer();
    }

    @Override
    public boolean isReachable() {
        return real().isReachable();
    }

    @Override
    public String listenerName() {
        return "";
    }

    @Override
    public KafkaPrincipal principal() {
        return real().principal();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return real().remoteAddress();
    }

    @Override
    public String toString() {
        return String.valueOf(link);
    }
}
