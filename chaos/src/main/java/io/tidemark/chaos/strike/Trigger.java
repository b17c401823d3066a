package io.tidemark.chaos.strike;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.gateway.Gateway;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits for an instance to come to a step, and acts there once. Thread-safe. */
public final class Trigger {
    /**
     * Where a trigger has acted.
     *
     * @param request for example {@code PRODUCE to bills}
     * @param point for example {@code after PRODUCE to bills, before OFFSET_COMMIT}
     * @param transactionalId that of an EndTxn; otherwise empty
     */
    public record Hit(Gateway gateway, String request, String point, String transactionalId) {}

    final BiPredicate<Integer, Step> matches;
    final boolean isAtAnswer;
    final boolean needsNewInput;
    private final Consumer<Exchange> action;
    private final CountDownLatch fired = new CountDownLatch(1);
    private volatile @Nullable Hit hit;

    /**
     * @param matches gets the number of the instance and its step
     * @param isAtAnswer true to act when the request was handled, before its answer is delivered
     * @param needsNewInput true to let steps pass until records are fetched
     */
    Trigger(BiPredicate<Integer, Step> matches, boolean isAtAnswer, boolean needsNewInput, Consumer<Exchange> action) {
        this.matches = matches;
        this.isAtAnswer = isAtAnswer;
        this.needsNewInput = needsNewInput;
        this.action = action;
    }

    /** Returns a trigger that cuts an instance off after one of its next writes. */
    public static Trigger killAtWrite(int instance, int writesToPass) {
        AtomicInteger left = new AtomicInteger(writesToPass);
        return new Trigger(
                (sender, step) -> sender == instance && step.role() != Step.Role.FETCH && left.getAndDecrement() <= 0,
                true,
                false,
                exchange -> exchange.gateway().cut());
    }

    void fire(Exchange exchange, Hit where) {
        action.accept(exchange);
        hit = where;
        fired.countDown();
    }

    public Optional<Hit> hit() {
        return Optional.ofNullable(hit);
    }

    /** Returns true as soon as the trigger has acted, or false after this time. */
    public boolean await(Duration most) {
        try {
            return fired.await(most.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for a step of the application", e);
        }
    }
}
