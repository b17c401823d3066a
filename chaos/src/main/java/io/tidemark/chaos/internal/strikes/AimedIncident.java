package io.tidemark.chaos.internal.strikes;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.backend.Capability;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.time.Threads;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestObserver;
import io.tidemark.state.NodeState;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a request that an aim accepts, and then causes one incident. It strikes only while all nodes run and no other incident is
 * under way, because no application can survive two faults at a time. Thread-safe.
 *
 * <pre>{@code
 * try (AimedIncident incident = AimedIncident.on(cluster, (strike, target) -> strike == Strike.UNANSWERED)) {
 *     producer.send(order).get();
 * }
 * }</pre>
 */
public final class AimedIncident implements AutoCloseable {
    /** What the backend must be able to do. */
    public static final Capability CAPABILITY = Capability.REQUEST_FAULTS;

    private static final long DELIVERY_CHECK_MS = 50;

    private final Cluster cluster;
    private final BiPredicate<Strike, Target> aim;
    private final AccountKeeper keeper;
    private final Triggers triggers;
    private final Turn turn;
    private final RequestObserver requests;
    private final Thread thread = new Thread(this::run, "tidemark-incident");
    private final BlockingQueue<Shot> shots = new LinkedBlockingQueue<>();
    private final CompletableFuture<Optional<Hit>> result = new CompletableFuture<>();
    private When deliveriesSince;
    private boolean isClosed;
    private volatile boolean hasBegun;

    /** Belongs to the incident that is under way on a cluster. */
    private static final class Turn {
        final AtomicBoolean isTaken = new AtomicBoolean();

        /** The end of each strike by its beginning, on the clock of the cluster. */
        final NavigableMap<Long, Long> timesMs = new ConcurrentSkipListMap<>();
    }

    /** @param released completes when the request may continue */
    private record Shot(Strike strike, Trigger trigger, CompletableFuture<@Nullable Void> released) {}

    private AimedIncident(Cluster cluster, BiPredicate<Strike, Target> aim) {
        cluster.require(CAPABILITY);
        this.cluster = cluster;
        this.aim = aim;
        this.turn = ClusterInternals.attached(cluster, Turn.class, Turn::new);
        this.keeper = ClusterAccount.keeperOf(cluster);
        this.triggers = new Triggers(keeper);
        this.deliveriesSince = keeper.now();
        this.requests = ClusterInternals.requests(cluster)
                .on(ApiKey.PRODUCE, ApiKey.OFFSET_COMMIT, ApiKey.TXN_OFFSET_COMMIT, ApiKey.END_TXN)
                .intercept(this::onMessage);
    }

    /** @param aim is asked for each strike that is possible at a request, in any thread but by one at a time. It must not wait, and a strike that it accepts may still be left out */
    public static AimedIncident on(Cluster cluster, BiPredicate<Strike, Target> aim) {
        AimedIncident incident = new AimedIncident(cluster, aim);
        incident.thread.setDaemon(true);
        incident.thread.start();
        return incident;
    }

    private void onMessage(ObservedMessage message) {
        take(triggers.of(message)).ifPresent(shot -> shot.released.join());
    }

    private synchronized Optional<Shot> take(List<Trigger> candidates) {
        Optional<Shot> shot = candidates.stream()
                .filter(any -> !isClosed && !hasBegun && !turn.isTaken.get())
                .flatMap(trigger -> trigger.strikes()
                        .filter(strike -> aim.test(strike, trigger.target()))
                        .limit(1)
                        .map(strike -> new Shot(strike, trigger, new CompletableFuture<>())))
                .findFirst()
                .filter(first ->
                        !first.trigger.isIdleCommit(keeper) && isCalm() && turn.isTaken.compareAndSet(false, true));
        shot.ifPresent(taken -> {
            hasBegun = true;
            shots.add(taken);
        });
        return shot;
    }

    private boolean isCalm() {
        return cluster.nodes().stream().allMatch(node -> node.state() == NodeState.RUNNING)
                && ClusterInternals.running(cluster).control().links().holds().isEmpty();
    }

    private void run() {
        try {
            Optional<Hit> hit = Optional.empty();
            while (hit.isEmpty() && isAwaited()) {
                Shot shot = shots.poll(DELIVERY_CHECK_MS, TimeUnit.MILLISECONDS);
                if (shot == null) {
                    takeDelivery();
                } else {
                    hit = fire(shot);
                }
            }
            result.complete(hit);
        } catch (InterruptedException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        } finally {
            giveUp();
            requests.close();
        }
    }

    private synchronized boolean isAwaited() {
        isClosed |= cluster.isClosed();
        return !isClosed || !shots.isEmpty();
    }

    private synchronized void giveUp() {
        isClosed = true;
        shots.forEach(shot -> shot.released.complete(null));
    }

    /** Fetches are not held, because a copy of each answer would slow every test down. */
    private void takeDelivery() {
        When since = deliveriesSince;
        deliveriesSince = keeper.now();
        take(keeper.deliveries().stream()
                .filter(delivery -> since.isBefore(delivery.when()))
                .map(Trigger::of)
                .distinct()
                .toList());
    }

    private Optional<Hit> fire(Shot shot) {
        Optional<Strikes.Outcome> outcome;
        When begin;
        Set<String> connected = ClusterAccount.connected(cluster);
        long fromMs = keeper.now().timeMs();
        turn.timesMs.put(fromMs, Long.MAX_VALUE);
        try (Strikes strikes = new Strikes(cluster, shot.trigger, () -> shot.released.complete(null))) {
            begin = strikes.begin();
            outcome = strikes.cause(shot.strike);
        } finally {
            shot.released.complete(null);
            turn.timesMs.put(fromMs, keeper.now().timeMs());
            turn.isTaken.set(false);
        }
        hasBegun = outcome.isPresent();
        return outcome.map(done -> new Hit(
                shot.strike,
                shot.trigger.target(),
                done.description(),
                done.miss(),
                connected,
                begin,
                ClusterAccount.now(cluster)));
    }

    /** Returns true if any incident was under way on the cluster at a time of its timeline, for example that of a parallel test. */
    public boolean wasAnyUnderWayAt(long timeMs) {
        Map.Entry<Long, Long> last = turn.timesMs.floorEntry(timeMs);
        return last != null && timeMs <= last.getValue();
    }

    /** Returns true if a request has triggered the incident, which may still be under way. */
    public boolean hasBegun() {
        return hasBegun;
    }

    /**
     * Returns the incident once it is over, and nothing if this object is closed before it began. The result fails if the fixture could not
     * cause the incident or bring the cluster back.
     */
    public CompletableFuture<Optional<Hit>> result() {
        return result;
    }

    /** Lets no incident begin, and waits until one that has begun is over. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        Threads.joinUninterruptibly(thread);
    }
}
