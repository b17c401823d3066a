package io.tidemark.chaos.kills;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Interceptor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Cuts the gateway of the instance that reaches a point. Thread-safe. */
public final class KillSwitch implements Interceptor {
    private final KillPoint point;
    private final RequestLog log;
    private final Consumer<Gateway> onKill;
    private @Nullable Exchange due;
    private @Nullable Gateway killed;
    private boolean isWithdrawn;

    /** @param onKill is called on the loop */
    public KillSwitch(KillPoint point, RequestLog log, Consumer<Gateway> onKill) {
        this.point = point;
        this.log = log;
        this.onKill = onKill;
    }

    @Override
    public synchronized void on(Exchange exchange) {
        Request request = log.add(exchange);
        if (request != null
                && request.kind().equals(point.request().kind())
                && request.number() == point.request().number()) {
            due = exchange;
        }
        if (exchange == due && exchange.isAnswered() == point.isAfterwards() && !isWithdrawn) {
            killed = exchange.gateway();
            killed.cut();
            onKill.accept(killed);
        }
    }

    /** Cancels the kill. On return it has happened, or it never will. */
    public synchronized void withdraw() {
        isWithdrawn = true;
    }

    /** Returns the gateway that was cut; null if there was no kill so far. */
    public synchronized @Nullable Gateway killed() {
        return killed;
    }
}
