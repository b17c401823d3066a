package io.tidemark.chaos.internal.proxy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The timeouts of Kafka's clients that a framework lets an outage shorten. Thread-safe. */
public final class ClientTimeouts {
    /** Longer than the default timeouts of producers and consumers. */
    public static final Duration OUTAGE = Duration.ofMinutes(3);

    private static final Duration SHORTEST = Duration.ofMillis(150);
    private static final int SPEED_UP = 200;

    private final Map<Integer, Supplier<List<Timeout>>> byInstance = new ConcurrentHashMap<>();

    /** One timeout of a running client. */
    public record Timeout(boolean isOfProducer, Duration value, Consumer<Duration> setter) {
        /** Lets it end within a second if it ends within the outage. Of two timeouts, the same one still ends first. */
        public void shorten() {
            if (value.compareTo(OUTAGE) <= 0 && value.compareTo(SHORTEST) > 0) {
                setter.accept(SHORTEST.plus(value.minus(SHORTEST).dividedBy(SPEED_UP)));
            }
        }

        public void restore() {
            setter.accept(value);
        }
    }

    /** Sets how those of an instance are found, until its next start. */
    public void set(int instance, Supplier<List<Timeout>> timeouts) {
        byInstance.put(instance, timeouts);
    }

    public List<Timeout> of(int instance) {
        return byInstance.getOrDefault(instance, List::of).get();
    }
}
