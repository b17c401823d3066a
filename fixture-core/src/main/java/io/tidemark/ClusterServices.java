package io.tidemark;

import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.lifecycle.StoppedBrokers;
import io.tidemark.internal.lifecycle.transactions.PlainProducer;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The services that run beside a cluster. Thread-safe.
 *
 * <pre>{@code
 * Audit audit = cluster.services().get(Audit.class);
 * }</pre>
 */
@ApiStatus.Experimental
public final class ClusterServices {
    private final InspectableCluster cluster;
    private final Deque<ClusterService> running = new ConcurrentLinkedDeque<>();
    private final Deque<Injected> faults = new ConcurrentLinkedDeque<>();

    /** Fair, so that a player cannot keep a heal waiting. */
    private final ReentrantLock turn = new ReentrantLock(true);

    /** The services that the cluster has started with. A reset stops the others. */
    private volatile List<ClusterService> declared = List.of();

    private record Injected(ClusterService service, ServiceFault fault) {}

    ClusterServices(InspectableCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a service, which runs until it is stopped, or until the cluster is reset or closed. */
    public <S extends ClusterService> S start(ServiceSpec<S> spec) {
        cluster.running().requireOpen();
        S service = spec.start(cluster.self());
        running.add(service);
        return service;
    }

    /** Closes a service and removes it from the cluster. Calling it again has no effect. */
    public void stop(ClusterService service) {
        if (running.remove(service)) {
            faults.removeIf(injected -> injected.service().equals(service));
            service.close();
        }
    }

    /** Returns the services in the order of their starts. */
    public List<ClusterService> all() {
        return List.copyOf(running);
    }

    /** Returns the service of a type that was started last, if there is one. */
    public <S> Optional<S> find(Class<S> type) {
        return running.stream().filter(type::isInstance).map(type::cast).reduce((earlier, later) -> later);
    }

    /**
     * Returns the service of a type that was started last.
     *
     * @throws IllegalStateException if there is none; the message lists the services
     */
    public <S> S get(Class<S> type) {
        return find(type)
                .orElseThrow(() -> new IllegalStateException(cluster + " has no " + type.getSimpleName()
                        + "; its services are "
                        + running.stream().map(ClusterService::name).toList()
                        + ". Declare it with the cluster, or start it with cluster.services().start(...)"));
    }

    /**
     * Returns the faults of a service. They are shown on the timeline, and {@link Cluster#heal()} ends them.
     *
     * @param listener is called with each fault after it was injected
     */
    public <F> F faults(FaultyService<F> service, Consumer<ServiceFault> listener) {
        return service.faults(fault -> {
            faults.removeIf(injected -> injected.fault().isHealed());
            faults.push(new Injected(service, fault));
            String name = service.name();
            String effect = name + " " + fault + ".";
            cluster.faultLog().add(name, fault.toString(), "A fault begins: " + effect);
            fault.afterHeal(() -> cluster.faultLog().add(name, "healed " + fault, "This fault has ended: " + effect));
            listener.accept(fault);
        });
    }

    /**
     * Appends a record of a service's own state with {@code acks=all}. It needs no login, and request faults do not apply.
     * A retry may append it twice.
     *
     * @param value null for a tombstone
     * @throws io.tidemark.errors.ClusterException if it is refused, or not acknowledged in time
     */
    public void append(String topic, int partition, byte[] key, byte @Nullable [] value, Duration timeout) {
        new PlainProducer(
                        cluster.members(),
                        new TopicPartition(topic, partition),
                        Deadline.capped(timeout).toMillis())
                .append(cluster.wallTimeMs(), key, value);
    }

    /**
     * Starts the services of a new cluster, and then stops the brokers that are to be down, which the services may have needed.
     * If that fails, the cluster is closed.
     */
    Cluster startDeclared(List<ServiceSpec<?>> specs) {
        try {
            if (BooleanSetting.isTrue(cluster.running().spec().config().get(TieringConfigs.ENABLE))) {
                start(TieredStorage.spec());
            }
            for (ServiceSpec<?> spec : specs) {
                start(spec);
            }
            StoppedBrokers.stopIn(cluster.running());
        } catch (RuntimeException | Error e) {
            try {
                cluster.self().close();
            } catch (RuntimeException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
        declared = all();
        return cluster.self();
    }

    /** Adds the settings with which clients find the services. */
    Map<String, String> addTo(Map<String, String> clientConfig) {
        for (ClusterService service : running) {
            clientConfig.putAll(service.clientConfig());
        }
        return clientConfig;
    }

    ReplicaRecord decode(String topic, ReplicaRecord record) {
        ReplicaRecord decoded = record;
        for (ClusterService service : running) {
            decoded = service.decode(topic, decoded);
        }
        return decoded;
    }

    /** Returns the state of each service, after a line break. */
    String describe() {
        StringBuilder text = new StringBuilder();
        for (ClusterService service : running) {
            text.append('\n').append(service.name()).append(": ");
            try {
                text.append(service.describe());
            } catch (RuntimeException e) {
                // A broken service must not hide the failure that the description is to explain.
                text.append("its state is unknown: ").append(e);
            }
        }
        return text.toString();
    }

    /** Runs a heal, a reset or an action of a {@link FaultPlayer}. If there is a player, they run one at a time. */
    void inTurn(Runnable task) {
        if (running.stream().noneMatch(ClusterServices::isPlaying)) {
            task.run();
            return;
        }
        turn.lock();
        try {
            task.run();
        } finally {
            turn.unlock();
        }
    }

    private static boolean isPlaying(ClusterService service) {
        return service instanceof FaultPlayer player && player.isPlaying();
    }

    /** Heals the nodes, and then the services, which may need them. */
    void healWithNodes() {
        cluster.running().heal();
        for (Injected injected = faults.poll(); injected != null; injected = faults.poll()) {
            injected.fault().heal();
        }
        running.forEach(ClusterService::heal);
    }

    void resetWithNodes(ClusterClients clients) {
        cluster.running().reset(() -> {
            clients.close();
            running.stream()
                    .filter(service -> !declared.contains(service) && !isPlaying(service))
                    .forEach(this::stop);
            if (faults.stream().anyMatch(injected -> !injected.fault().isHealed())) {
                healWithNodes();
            }
            running.descendingIterator().forEachRemaining(ClusterService::beforeReset);
        });
        running.forEach(ClusterService::afterReset);
        StoppedBrokers.stopIn(cluster.running());
    }

    void closeWithNodes(ClusterClients clients) {
        cluster.running().close(() -> {
            Closing closing = new Closing();
            closing.run(clients);
            for (ClusterService service = running.pollLast(); service != null; service = running.pollLast()) {
                closing.run(service);
            }
            closing.rethrow("close the clients and services");
        });
    }
}
