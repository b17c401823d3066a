package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits for an instance to come to a request, and acts there once. Thread-safe. */
public final class Trigger {
    final Match match;
    final boolean isAtAnswer;
    final Needs needs;
    private final Consumer<TriggeredRequest> action;

    private volatile @Nullable TriggeredRequest hit;

    /** Recognizes the place of a trigger. Called on the loop. */
    @FunctionalInterface
    public interface Match {
        /** @param request null for a fetch */
        boolean test(Exchange exchange, Step step, @Nullable Request request);
    }

    /** What an instance must have got before the trigger acts. */
    public enum Needs {
        NOTHING,
        INPUT,
        /** Records that were fetched since the trigger was armed. */
        NEW_INPUT
    }

    /** @param isAtAnswer true to act when the request was handled, before its answer is delivered */
    public Trigger(Match match, boolean isAtAnswer, Needs needs, Consumer<TriggeredRequest> action) {
        this.match = match;
        this.isAtAnswer = isAtAnswer;
        this.needs = needs;
        this.action = action;
    }

    /** Returns a trigger that cuts an instance off after one of its next writes. */
    public static Trigger killAtWrite(int instance, int writesToPass) {
        AtomicInteger left = new AtomicInteger(writesToPass);
        return new Trigger(
                (exchange, step, request) -> exchange.gateway().instance() == instance
                        && (step.isOutput() || step.changesKafka())
                        && left.getAndDecrement() <= 0,
                true,
                Needs.INPUT,
                hit -> hit.gateway().cut());
    }

    void fire(TriggeredRequest where) {
        action.accept(where);
        hit = where;
    }

    public Optional<TriggeredRequest> hit() {
        return Optional.ofNullable(hit);
    }

    /** Returns as soon as the trigger has acted, or after this time. */
    public void await(Duration most) {
        Wait.upTo(most, "a step of the application").every(Duration.ofMillis(1)).until(() -> hit != null);
    }
}
