package io.tidemark.chaos.gateway;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The request at which an instance is killed. The request is either not delivered, or it is handled and its answer is
 * lost. Used on the gateways' loop, except for thread-safe methods.
 */
public abstract sealed class KillMoment permits WriteMoment, RequestMoment, OutputMoment {
    private final boolean isAfterwards;
    private final CompletableFuture<Gateway> killed = new CompletableFuture<>();
    private boolean isWithdrawn;
    private volatile String at = "";

    /** @param isAfterwards true if the request is handled and only its answer is lost */
    KillMoment(boolean isAfterwards) {
        this.isAfterwards = isAfterwards;
    }

    /** Returns true if the instance is to be killed at this request. Called for each request until then. */
    final boolean isNow(Gateway gateway, SentRequest request, ByteBuf frame) {
        return !killed.isDone() && matches(gateway, request, frame);
    }

    /** Returns true if this is the request that the moment describes. May count requests. */
    abstract boolean matches(Gateway gateway, SentRequest request, ByteBuf frame);

    boolean isAfterwards() {
        return isAfterwards;
    }

    /** Cancels the kill, even if its request is under way: the run no longer waits for it and would not notice it. */
    void withdraw() {
        isWithdrawn = true;
    }

    boolean isWithdrawn() {
        return isWithdrawn;
    }

    /** Records that the instance was killed at a request to this API. */
    void complete(Gateway gateway, ApiKey apiKey) {
        at = (isAfterwards ? "after its " : "before its ") + apiKey;
        killed.complete(gateway);
    }

    /** Returns when the kill happened, for example {@code after its PRODUCE}; empty if it did not. Thread-safe. */
    public String at() {
        return at;
    }

    /** Returns a stage that completes with the gateway that was cut. Thread-safe. */
    public CompletionStage<Gateway> killed() {
        return killed;
    }

    /** Waits for the kill. Returns the gateway that was cut, or null after the timeout. Thread-safe. */
    @Nullable
    public Gateway await(long timeoutMs) {
        try {
            return killed.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the moment of a kill", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("The moment of a kill never fails", e);
        }
    }
}
