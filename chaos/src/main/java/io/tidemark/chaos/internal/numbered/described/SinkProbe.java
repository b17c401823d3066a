package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.engine.traffic.Action;
import io.tidemark.chaos.internal.engine.traffic.RequestDisturbance;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the step that writes a sink, or from which a relay publishes. It lets the changes through one by one, and reads the sink before each
 * request and before its answer. If the sink never changes in between, the application writes it on another way, which no
 * fault would meet.
 */
public final class SinkProbe implements RequestDisturbance {
    /** The time for a sink that shows a write only after its answer, such as a search index. */
    private static final Duration LATE = Duration.ofMillis(1500);

    private static final Duration SOON = Duration.ofMillis(20);

    private static final Duration LONGEST_READ = Duration.ofSeconds(4);

    private final Traffic traffic;
    private final Time waits;
    private final Supplier<List<Output>> sink;
    private final boolean holdsKafka;
    private final Queue<Held> requests = new ConcurrentLinkedQueue<>();
    private final Set<Step> awaited = new HashSet<>();
    private volatile @Nullable Exchange passing;
    private volatile boolean isAnswered;
    private volatile boolean isBlocked;
    private @Nullable Step lastPassed;

    private record Held(Exchange exchange, Step step) {}

    /** @param holdsKafka true if a write to Kafka may be the step too */
    public SinkProbe(Traffic traffic, Time waits, Supplier<List<Output>> sink, boolean holdsKafka) {
        this.holdsKafka = holdsKafka;
        this.traffic = traffic;
        this.waits = waits;
        this.sink = sink;
    }

    /**
     * Returns the step; empty if there is none.
     *
     * @param send sends a few records
     * @param isAllOut returns whether their output is complete
     * @param latency how long their output usually takes
     */
    public Optional<Step> find(Runnable send, BooleanSupplier isAllOut, Duration patience, Duration latency) {
        boolean isAlwaysBlocked = true;
        try {
            for (Duration delay : holdsKafka ? List.of(LATE.plus(latency)) : List.of(SOON, LATE)) {
                awaited.clear();
                isBlocked = false;
                traffic.disturbAll(this);
                send.run();
                Deadline deadline = Deadline.after(patience);
                while (!deadline.hasPassed() && !read(isAllOut::getAsBoolean)) {
                    waits.until(Timing.REACTION, () -> !requests.isEmpty());
                    Held next = requests.poll();
                    if (next != null && writesSink(next, delay) && !isBlocked) {
                        return Optional.of(next.step());
                    }
                }
                isAlwaysBlocked &= isBlocked;
                if (isBlocked) {
                    requests.clear();
                }
            }
            return isAlwaysBlocked ? Optional.ofNullable(lastPassed) : Optional.empty();
        } finally {
            traffic.healAll();
        }
    }

    /** Reads the sink. If that waits for a held request in both passes, as for its lock, this shows the way to the sink as well. */
    private <T> T read(Supplier<T> reading) {
        AtomicBoolean isDone = new AtomicBoolean();
        traffic.gateways().schedule(LONGEST_READ, () -> {
            if (!isDone.get()) {
                isBlocked = true;
                traffic.healAllOnLoop();
            }
        });
        try {
            return reading.get();
        } finally {
            isDone.set(true);
        }
    }

    private boolean writesSink(Held request, Duration delay) {
        // A write on another way, by another thread, gets the same time before the request as this one gets after it.
        Duration time = awaited.add(request.step()) ? delay : Duration.ZERO;
        waits.until(time, () -> {
            // A reader of topics gets on only while it is asked.
            read(sink);
            return false;
        });
        List<Output> before = read(sink);
        isAnswered = false;
        lastPassed = request.step();
        release(request.exchange(), request.exchange());
        // No answer comes while the request waits for the lock of another one that is held.
        waits.until(LATE, () -> isAnswered);
        boolean hasChanged = waits.until(time, () -> !read(sink).equals(before));
        release(request.exchange(), null);
        return hasChanged;
    }

    private void release(Exchange exchange, @Nullable Exchange next) {
        traffic.gateways().run(() -> {
            passing = next;
            exchange.gateway().resume(exchange);
        });
    }

    @Override
    public boolean apply(Exchange exchange, List<Step> steps) {
        boolean isWrite = exchange.apiKey() == null
                ? exchange.isChange()
                : holdsKafka && steps.stream().anyMatch(step -> step.role() == Role.PRODUCE || step.role() == Role.END);
        if (exchange.isAnswered() ? exchange != passing : !isWrite) {
            return false;
        }
        Exchange earlier = passing;
        if (!exchange.isAnswered() && earlier != null && earlier.connection() == exchange.connection()) {
            // The client has sent both without waiting, so they pass together.
            passing = exchange;
            return false;
        }
        exchange.hold();
        if (exchange.isAnswered()) {
            isAnswered = true;
        } else {
            requests.add(new Held(
                    exchange,
                    steps.isEmpty()
                            ? new Step(
                                    0,
                                    Role.SERVICE,
                                    new Action.Statement(exchange.statement()),
                                    exchange.service(),
                                    false)
                            : steps.getFirst()));
        }
        return true;
    }
}
