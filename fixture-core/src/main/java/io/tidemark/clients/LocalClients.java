package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this JVM knows about the clients of one cluster, and their requests do not show. It needs no kafka-clients. Thread-safe.
 *
 * <pre>{@code
 * Clients clients = ClusterWork.localClients(cluster).watch(Clients.of(cluster));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class LocalClients {
    private final Set<Supplier<SendBuffer>> producers = ConcurrentHashMap.newKeySet();
    private final Map<String, Polled> consumers = new ConcurrentHashMap<>();
    private final List<Application> applications = new CopyOnWriteArrayList<>();

    private final Set<Map.Entry<String, String>> settings = ConcurrentHashMap.newKeySet();

    /** When a test has last written or read each topic through the fixture, by {@link System#nanoTime}. */
    private final Map<String, Long> lastUses = new ConcurrentHashMap<>();

    /** Gives a producer what fails the test for an assertion in a callback; null outside of a cluster of the fixture. */
    final @Nullable Supplier<Consumer<Mistake>> reporters;

    public LocalClients(@Nullable Supplier<Consumer<Mistake>> reporters) {
        this.reporters = reporters;
    }

    /** An application that a test framework runs in this JVM. */
    public interface Application {
        /** Returns the buffers of the producers that it shows. */
        List<SendBuffer> buffers();

        /** Returns the mappers of Jackson with which it may write keys or values, the likeliest first. */
        List<Object> jsonMappers(boolean isKey);

        /** Returns the mappers that its serializers of keys or values have. */
        default List<JsonWriter> jsonWriters(boolean isKey) {
            return List.of();
        }

        /** Returns the listener that each of its running consumers works for, by client id. */
        default Map<String, Listener> listeners() {
            return Map.of();
        }
    }

    /**
     * A listener of an application. It may have several consumers, which share its work.
     *
     * @param commitsOnTimer false if it is known to commit as soon as it has finished its records
     */
    public record Listener(String id, boolean commitsOnTimer) {}

    /**
     * A mapper of Jackson in a Kafka serializer.
     *
     * @param type the class for which the serializer is declared; {@code Object} if there is none
     * @param mayHaveWritten tests a record with its topic
     * @param hasWrittenTo accepts the topics to which a producer with the serializer is known to have written
     */
    public record JsonWriter(
            Object mapper,
            Class<?> type,
            BiPredicate<String, ReplicaRecord> mayHaveWritten,
            Predicate<String> hasWrittenTo) {}

    /** A consumer of the fixture, and the thread that has polled it last. */
    static final class Polled {
        private final boolean hasNamedGroup;
        volatile long startNanos;
        volatile @Nullable Thread thread;

        Polled(boolean hasNamedGroup) {
            this.hasNamedGroup = hasNamedGroup;
        }

        private boolean isIdle() {
            Thread last = thread;
            return last != null && (last.equals(Thread.currentThread()) || !last.isAlive());
        }
    }

    /** Makes a factory announce its clients here, because they have no MBeans. */
    public Clients watch(Clients factory) {
        factory.local = this;
        return factory;
    }

    public void add(Application application) {
        applications.add(application);
    }

    public List<Application> applications() {
        return List.copyOf(applications);
    }

    /** Notes that a test writes to a topic, reads its records or asserts on it. */
    public void noteUse(String topic) {
        lastUses.put(topic, System.nanoTime());
    }

    /** Returns true if {@link #noteUse} was called for a topic since a value of {@link System#nanoTime}. */
    public boolean isUsedSince(String topic, long startNanos) {
        Long last = lastUses.get(topic);
        return last != null && last - startNanos >= 0;
    }

    void noteSettings(Map<String, ?> ofClient) {
        ofClient.forEach((name, value) -> {
            if (value instanceof String text) {
                settings.add(Map.entry(name, text));
            }
        });
    }

    /** Passes on what tests have given the clients of the fixture, which may have secrets. */
    public void forEachSetting(BiConsumer<String, String> take) {
        settings.forEach(setting -> take.accept(setting.getKey(), setting.getValue()));
    }

    void addProducer(Supplier<SendBuffer> producer) {
        producers.add(producer);
    }

    void removeProducer(Supplier<SendBuffer> producer) {
        producers.remove(producer);
    }

    /** It stays known after it is closed, because its group stays too. */
    Polled addConsumer(String clientId, boolean hasNamedGroup) {
        Polled polled = new Polled(hasNamedGroup);
        consumers.put(clientId, polled);
        return polled;
    }

    public boolean hasConsumer(String clientId) {
        return consumers.containsKey(clientId);
    }

    /** Returns true for a consumer of the fixture that cannot work while the calling thread waits. */
    public boolean isIdle(String clientId) {
        Polled polled = consumers.get(clientId);
        return polled != null && polled.isIdle();
    }

    /** Returns when a consumer of the fixture has begun its last poll, by {@link System#nanoTime}. */
    public OptionalLong lastPollNanos(String clientId) {
        Polled polled = consumers.get(clientId);
        return polled == null || polled.thread == null ? OptionalLong.empty() : OptionalLong.of(polled.startNanos);
    }

    /** Returns true for an idle consumer with which the test only looks at records: it has not given it a group. */
    public boolean isObserver(String clientId) {
        Polled polled = consumers.get(clientId);
        return polled != null && !polled.hasNamedGroup && polled.isIdle();
    }

    public List<SendBuffer> buffers() {
        return Stream.concat(
                        producers.stream().map(Supplier::get),
                        applications.stream().flatMap(application -> application.buffers().stream()))
                .toList();
    }
}
