package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.Protocols.Side;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The requests and answers on one connection. One thread forwards the requests, and leaves an {@link Answer} for each. Another
 * thread runs these in their order. Bytes that the protocol cannot read are forwarded like those of an unknown one.
 */
public final class Conversation {
    private static final int MOST_UNANSWERED = 100_000;

    final Wire requests;
    final Wire answers;
    volatile @Nullable RedisLogins redisLogins;
    List<String> arguments = List.of();

    private final Observer observer;
    private final Queue<Answer> expected = new ArrayDeque<>();
    private @Nullable Protocol protocol;
    private boolean isAnswering;
    private boolean hasFailedCalls;
    private boolean readsAnswers = true;

    /** Decides what happens to each request. */
    @FunctionalInterface
    public interface Observer {
        /** Waits while the request is held. */
        Call onRequest(ServiceRequest request) throws IOException;

        /** See {@link Witness#skips}. */
        default boolean skips(String sql) {
            return false;
        }

        /** See {@link Witness#onUnreadResponse}. */
        default void onUnreadResponse() {}
    }

    /** Forwards or replaces the answer to one request. */
    @FunctionalInterface
    interface Answer {
        void forward() throws IOException;
    }

    public Conversation(Wire requests, Wire answers, Observer observer) {
        this.requests = requests;
        this.answers = answers;
        this.observer = observer;
    }

    /** Returns how the client has logged in so far; null unless the protocol is that of Redis. */
    public @Nullable RedisLogin redisLogin() {
        RedisLogins logins = redisLogins;
        return logins == null ? null : logins.current();
    }

    /** Returns the arguments of the command of Redis that the observer is shown. Only for the thread of the requests. */
    public List<String> arguments() {
        return arguments;
    }

    /** Returns when the client has sent its last byte. After an exception, the connection must be reset. */
    public void forwardRequests() throws IOException {
        while (requests.awaitMore()) {
            try {
                protocol(Side.CLIENT, requests).forwardRequest();
            } catch (ProtocolException | EOFException | BufferUnderflowException | IndexOutOfBoundsException e) {
                giveUp(Side.CLIENT, e);
            }
            requests.flush();
        }
    }

    /** Returns when the service has sent its last byte. After an exception, the connection must be reset. */
    public void forwardAnswers() throws IOException {
        try {
            while (answers.awaitMore()) {
                forwardAnswer();
            }
            // In an unknown protocol, the end of the connection may be the answer.
            if (expectsAnswer()) {
                forwardAnswer();
            }
        } finally {
            stopReadingAnswers();
        }
    }

    private void forwardAnswer() throws IOException {
        if (isUnread() && !expectsAnswer()) {
            observer.onUnreadResponse();
        }
        try {
            beginAnswer().forward();
        } catch (ProtocolException | EOFException | BufferUnderflowException | IndexOutOfBoundsException e) {
            giveUp(Side.SERVICE, e);
        }
        answers.flush();
        endAnswer();
    }

    private synchronized boolean isUnread() {
        return protocol instanceof UnknownProtocol || protocol instanceof TlsProtocol;
    }

    /**
     * Describes SQL, and overwrites it if the observer skips it. The message keeps its length.
     *
     * @param text the bytes of the SQL, which are not forwarded yet
     * @param nothing a statement without an effect
     */
    ServiceRequest describe(String withoutValues, ByteBuffer text, String nothing, Charset charset) {
        if (observer.skips(withoutValues)) {
            byte[] blank = (nothing + " ".repeat(text.remaining())).getBytes(charset);
            text.put(blank, 0, text.remaining());
            return ServiceRequest.HOUSEKEEPING;
        }
        return ServiceRequest.ofSql(withoutValues);
    }

    /** Shows the observer a change of the current database for which the client has sent no SQL. */
    void onUse(String database) {
        observer.skips("USE `" + database.replace("`", "``") + "`");
    }

    /** Shows a request to the observer, unless it is housekeeping. */
    Call announce(ServiceRequest request) throws IOException {
        Call call = request.equals(ServiceRequest.HOUSEKEEPING) ? () -> {} : observer.onRequest(request);
        if (call.isFailed()) {
            synchronized (this) {
                hasFailedCalls = true;
                requireAnswers();
            }
        }
        return call;
    }

    synchronized void expect(Answer answer) {
        expected.add(answer);
        if (expected.size() > MOST_UNANSWERED) {
            continueUnread();
        }
    }

    /** Returns true if there is a request whose answer has not begun. */
    synchronized boolean expectsAnswer() {
        return !expected.isEmpty();
    }

    /** Waits until all expected answers are delivered. The thread of the requests may then write one itself. */
    synchronized void awaitAnswers() throws IOException {
        try {
            while (readsAnswers && (isAnswering || expectsAnswer())) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for the service", e);
        }
        requireAnswers();
    }

    synchronized void continueWith(Protocol next) {
        protocol = next;
    }

    void continueUnread() {
        continueWith(new UnknownProtocol(this));
    }

    private synchronized Protocol protocol(Side speaker, Wire wire) {
        if (protocol == null) {
            protocol = Protocols.recognize(speaker, wire.arrived(), this);
        }
        return protocol;
    }

    private synchronized Answer beginAnswer() {
        isAnswering = true;
        Protocol current = protocol(Side.SERVICE, answers);
        return expected.isEmpty() ? () -> current.forwardUnasked(answers) : expected.remove();
    }

    private synchronized void endAnswer() {
        isAnswering = false;
        notifyAll();
    }

    private synchronized void giveUp(Side speaker, Exception cause) throws IOException {
        if (hasFailedCalls) {
            // Otherwise half a request could pass, or the success of what was sent in its place.
            throw new IOException("Cannot read a connection on which a request was replaced", cause);
        }
        continueUnread();
        if (speaker == Side.SERVICE) {
            stopReadingAnswers();
        }
    }

    private synchronized void stopReadingAnswers() {
        readsAnswers = false;
        expected.clear();
        notifyAll();
    }

    private void requireAnswers() throws IOException {
        if (!readsAnswers) {
            throw new IOException("Cannot answer with an error: the answers of the service have ended");
        }
    }
}
