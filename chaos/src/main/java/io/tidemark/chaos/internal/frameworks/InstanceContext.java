package io.tidemark.chaos.internal.frameworks;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.PipelineAccess;
import io.tidemark.chaos.internal.engine.instances.Bypasses;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import io.tidemark.chaos.internal.proxy.ClientTimeouts;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a verdict or a replay tells the framework of one instance, and wants to know from it. Thread-safe. */
public final class InstanceContext {
    private final Routes routes;

    /** Shortens the pauses between the attempts at a record, during an outage. */
    public interface RetryPauses {
        /** Begins the retries of one record or batch in the calling thread. */
        Retry retry();
    }

    /** The pauses of one thread between its attempts at one record or batch. */
    public interface Retry {
        /** Returns how long the thread is to pause. */
        long pauseMs(long intendedMs, boolean isBeforeLastAttempt);
    }

    /** One timeout of a running client, which an outage of the brokers may shorten. */
    public record Timeout(boolean isOfProducer, Duration value, Consumer<Duration> setter) {}

    /** Takes the periodic tasks of an instance, so that a replay can run them ahead of their time. */
    public static final class Timers {
        private final ScheduledTasks tasks;

        private Timers(ScheduledTasks tasks) {
            this.tasks = tasks;
        }

        /**
         * Schedules a task.
         *
         * @param schedule does it as the application has asked
         * @param once runs it at once, in a thread of its scheduler
         */
        public <F extends Future<?>> F add(
                Runnable task, Duration delay, Duration period, Function<Runnable, F> schedule, Executor once) {
            return tasks.add(task, delay, period, schedule, once);
        }
    }

    private InstanceContext(Routes routes) {
        this.routes = routes;
    }

    public static InstanceContext of(Pipeline.Instance instance) {
        return new InstanceContext(PipelineAccess.routesOf(instance));
    }

    /** Returns nothing if a test has created the instance by hand. */
    public Optional<SharedRun> run() {
        return routes.scope().map(SharedRun::new);
    }

    /** Returns true if a node of the test's cluster listens at this port. */
    public boolean isOfCluster(int port) {
        return routes.isOfCluster(port);
    }

    /** Returns true if the instance should not use TLS to this database unless its URL asks for that. */
    public boolean avoidsTls(String database) {
        return routes.avoidsTls(database);
    }

    /** Returns nothing if the instance keeps its own timing. */
    public Optional<RetryPauses> retryPauses() {
        return routes.backOffs().map(InstanceContext::pausesOf);
    }

    /** Returns nothing unless the instance belongs to a replay. */
    public Optional<Timers> timers() {
        return routes.scope()
                .map(ScheduledTasks::of)
                .filter(ScheduledTasks::isOn)
                .map(Timers::new);
    }

    private static RetryPauses pausesOf(BackOffClock clock) {
        return () -> clock.retry()::pauseMs;
    }

    /** Sets how the timeouts of the running clients are found. */
    public void onClients(Supplier<List<Timeout>> timeouts) {
        routes.onClients(() -> timeouts.get().stream()
                .map(one -> new ClientTimeouts.Timeout(one.isOfProducer(), one.value(), one.setter()))
                .toList());
    }

    /** Notes a database of the instance, whose URL has the address that the instance uses. */
    public void onDatabase(String name, String url, @Nullable String user, @Nullable String password) {
        routes.onDatabase(name, url, user, password);
    }

    /** @param servers finds those of telemetry, registries and token issuers. It is called only if connections are watched */
    public void onInfrastructure(Supplier<Stream<InetSocketAddress>> servers) {
        bypasses().ifPresent(watch -> servers.get().forEach(watch::onInfrastructure));
    }

    /** @param services finds those that get a route when their address is read. It is called only if connections are watched */
    public void onRoutable(Supplier<Stream<InetSocketAddress>> services) {
        bypasses().ifPresent(watch -> services.get().forEach(watch::onRoutable));
    }

    /** Notes that the instance has set {@code spring.kafka.producer.transaction-id-prefix}. */
    public void onBootTransactions() {
        routes.onBootTransactions();
    }

    /** Notes a server that the user keeps off the proxy. */
    public void onDirect(InetSocketAddress server) {
        bypasses().ifPresent(watch -> watch.onDirect(server));
    }

    /** Notes a service whose address could not be replaced. */
    public void onUnrouted(String service, String reason) {
        bypasses().ifPresent(watch -> watch.onUnrouted(service, reason));
    }

    private Optional<Bypasses> bypasses() {
        return routes.scope().flatMap(Bypasses::of);
    }
}
