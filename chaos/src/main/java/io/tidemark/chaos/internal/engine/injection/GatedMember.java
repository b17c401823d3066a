package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.InstanceActivity;
import io.tidemark.chaos.internal.engine.traffic.RequestDisturbance;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;

/** Holds the work of an instance, its requests to its group and its input, each on its own. Thread-safe. */
final class GatedMember implements RequestDisturbance {
    static final BiPredicate<String, Integer> ALL_INPUT = (_, _) -> true;
    static final BiPredicate<String, Integer> NO_INPUT = (_, _) -> false;

    /** A broker that has records answers at once, so the consumer would fetch without a pause. */
    private static final Duration BETWEEN_EMPTY_FETCHES = Duration.ofMillis(40);

    final int instance;
    final InstanceActivity activity;
    final Gate work = new Gate();
    final Gate groupRequests = new Gate();
    final Gate lateRequest = new Gate();
    private final Gate shareFetches = new Gate();
    private final Gateways gateways;
    private volatile BiPredicate<String, Integer> withheld = NO_INPUT;

    /** Holds some requests until they are let through. */
    final class Gate {
        private final List<Exchange> held = new CopyOnWriteArrayList<>();
        private volatile RequestDisturbance rule = NONE;

        /** Holds each further request for which a rule returns true. */
        void close(RequestDisturbance next) {
            rule = next;
        }

        /** On the loop. */
        void offer(Exchange exchange, List<Step> steps) {
            if (rule.apply(exchange, steps)) {
                hold(exchange);
            }
        }

        /** On the loop. */
        void hold(Exchange exchange) {
            exchange.hold();
            held.add(exchange);
        }

        boolean isHolding() {
            return !held.isEmpty();
        }

        /** Lets the held requests through, and goes on holding later ones. */
        void pass() {
            gateways.run(() -> {
                List<Exchange> all = List.copyOf(held);
                held.clear();
                all.forEach(exchange -> exchange.gateway().resume(exchange));
            });
        }

        void open() {
            rule = NONE;
            pass();
        }
    }

    GatedMember(int instance, FaultInjector injector) {
        this.instance = instance;
        this.activity = injector.traffic.of(instance);
        this.gateways = injector.traffic.gateways();
    }

    GroupActivity group() {
        return activity.group();
    }

    /** Lets the fetches for some partitions, given by topic and index, come back without records. */
    void withhold(BiPredicate<String, Integer> partitions) {
        withheld = partitions;
    }

    /** Holds the fetches of a share consumer. Their answers cannot be emptied, because the broker has locked the records. */
    void holdShareFetches() {
        shareFetches.close((exchange, _) -> exchange.apiKey() == ApiKey.SHARE_FETCH);
    }

    @Override
    public boolean apply(Exchange exchange, List<Step> steps) {
        if (!exchange.isAnswered()) {
            List.of(work, groupRequests, lateRequest, shareFetches).forEach(gate -> gate.offer(exchange, steps));
        } else if (exchange.withholdRecords(withheld)) {
            exchange.hold();
            gateways.schedule(BETWEEN_EMPTY_FETCHES, () -> exchange.gateway().resume(exchange));
        }
        return false;
    }
}
