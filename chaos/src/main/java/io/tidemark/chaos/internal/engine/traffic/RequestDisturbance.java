package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.proxy.Exchange;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Disturbs requests of an instance for as long as it is set. Called on the loop, at each request and at each answer. */
@FunctionalInterface
public interface RequestDisturbance {
    RequestDisturbance NONE = (exchange, steps) -> false;

    /**
     * Returns true if it has disturbed the exchange.
     *
     * @param steps the steps of a request; none for an answer
     */
    boolean apply(Exchange exchange, List<Step> steps);

    /** Returns a disturbance that acts before each request of a step. */
    static RequestDisturbance at(Step step, Consumer<Exchange> action) {
        return (exchange, steps) -> act(steps.contains(step), exchange, action);
    }

    /** Returns a disturbance that acts before each matching request. */
    static RequestDisturbance before(Predicate<Exchange> matches, Consumer<Exchange> action) {
        return (exchange, steps) -> act(!exchange.isAnswered() && matches.test(exchange), exchange, action);
    }

    private static boolean act(boolean isDue, Exchange exchange, Consumer<Exchange> action) {
        if (isDue) {
            action.accept(exchange);
        }
        return isDue;
    }
}
