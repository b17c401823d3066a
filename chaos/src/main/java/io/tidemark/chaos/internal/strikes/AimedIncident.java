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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a request that an aim accepts, and then causes an incident. It strikes only while all nodes run and no other incident is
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

    private static final long DELIVERY_CHECK_MS = 20;

    /** A look that takes longer may itself wait for the request that is held. */
    private static final long FOR_LOOKS_MS = 1_000;

    private final Cluster cluster;
    private final BiPredicate<Strike, Target> aim;
    private final @Nullable Consumer<Hit> ofSeries;
    private final List<Hit> hits = new CopyOnWriteArrayList<>();
    private final AccountKeeper keeper;
    private final Triggers triggers;
    private final Turn turn;
    private final RequestObserver requests;
    private final Thread thread = new Thread(this::run, "tidemark-incident");
    private final BlockingQueue<Shot> shots = new LinkedBlockingQueue<>();
    private final CompletableFuture<List<Hit>> result = new CompletableFuture<>();
    private final Map<String, When> lastCommits = new ConcurrentHashMap<>();
    private When deliveriesSince;
    private boolean isClosed;
    private volatile boolean isUnderWay;
    /** Waits until the brokers of the last incident are back, so that a retry can meet the next one. */
    private volatile Runnable awaitRecovery = () -> {};

    /** Belongs to the incident that is under way on a cluster. */
    private static final class Turn {
        final AtomicBoolean isTaken = new AtomicBoolean();

        /** The end of each strike by its beginning, on the clock of the cluster. */
        final NavigableMap<Long, Long> timesMs = new ConcurrentSkipListMap<>();
    }

    /** @param released completes when the request may continue */
    private record Shot(Strike strike, Trigger trigger, CompletableFuture<@Nullable Void> released) {}

    private AimedIncident(Cluster cluster, BiPredicate<Strike, Target> aim, @Nullable Consumer<Hit> ofSeries) {
        cluster.require(CAPABILITY);
        this.cluster = cluster;
        this.aim = aim;
        this.ofSeries = ofSeries;
        this.turn = ClusterInternals.attached(cluster, Turn.class, Turn::new);
        this.keeper = ClusterAccount.keeperOf(cluster);
        this.triggers = new Triggers(keeper);
        this.deliveriesSince = keeper.now();
        this.requests = ClusterInternals.requests(cluster)
                .on(
                        ApiKey.PRODUCE,
                        ApiKey.OFFSET_COMMIT,
                        ApiKey.TXN_OFFSET_COMMIT,
                        ApiKey.END_TXN,
                        ApiKey.SHARE_ACKNOWLEDGE)
                .intercept(this::onMessage);
    }

    /** @param aim is asked for each strike that is possible at a request, in any thread but by one at a time. It must not wait, and a strike that it accepts may still be left out */
    public static AimedIncident on(Cluster cluster, BiPredicate<Strike, Target> aim) {
        return new AimedIncident(cluster, aim, null).start();
    }

    /**
     * Returns incidents for a test that does not know of them. They go on until they are closed, and the retry of a request can meet the next
     * one. Assertions wait while one is under way, and an only broker crashes only if nothing else has that effect.
     *
     * @param onHit gets each incident that is over, before the aim is asked again
     */
    public static AimedIncident series(Cluster cluster, BiPredicate<Strike, Target> aim, Consumer<Hit> onHit) {
        return new AimedIncident(cluster, aim, onHit).start();
    }

    private AimedIncident start() {
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    /** Asks the aim for a restart while a consumer is connected, although none of its requests waits. */
    public void offerRestart(Target.Reader reader) {
        take(List.of(Trigger.of(reader)));
    }

    private void onMessage(ObservedMessage message) {
        List<Trigger> candidates = triggers.of(message);
        if (ofSeries != null && !candidates.isEmpty()) {
            awaitRecovery.run();
        }
        Optional<Shot> shot = take(candidates);
        for (Trigger trigger : candidates) {
            if (trigger.target() instanceof Target.Reader reader) {
                lastCommits.put(reader.clientId(), keeper.now());
            }
        }
        shot.ifPresent(taken -> taken.released.join());
    }

    /** Returns when the last commit of a consumer was chosen for an incident, or was let through. */
    public Optional<When> lastCommitOf(String clientId) {
        return Optional.ofNullable(lastCommits.get(clientId));
    }

    private synchronized Optional<Shot> take(List<Trigger> candidates) {
        Optional<Shot> shot = candidates.stream()
                .filter(any -> !isClosed && wantsMore() && !turn.isTaken.get())
                .flatMap(trigger -> trigger.strikes()
                        .filter(strike -> aim.test(strike, trigger.target()))
                        .limit(1)
                        .map(strike -> new Shot(strike, trigger, new CompletableFuture<>())))
                .findFirst()
                .filter(first ->
                        !first.trigger.isIdleCommit(keeper) && isCalm() && turn.isTaken.compareAndSet(false, true));
        shot.ifPresent(taken -> {
            isUnderWay = true;
            shots.add(taken);
        });
        return shot;
    }

    private boolean wantsMore() {
        return ofSeries != null || hits.isEmpty();
    }

    private boolean isCalm() {
        return cluster.nodes().stream().allMatch(node -> node.state() == NodeState.RUNNING)
                && ClusterInternals.running(cluster).control().links().holds().isEmpty();
    }

    private void run() {
        try {
            while (wantsMore() && isAwaited()) {
                Shot shot = shots.poll(DELIVERY_CHECK_MS, TimeUnit.MILLISECONDS);
                if (shot != null) {
                    fire(shot);
                } else if (ofSeries == null) {
                    takeDelivery();
                }
            }
            result.complete(List.copyOf(hits));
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
                .map(delivery -> Trigger.of(new Target.Reader(delivery.clientId(), delivery.groupId(), "")))
                .distinct()
                .toList());
    }

    private void fire(Shot shot) throws InterruptedException {
        Lock calm = ClusterInternals.running(cluster).calm().writeLock();
        CompletableFuture<Boolean> back = new CompletableFuture<>();
        long fromMs = keeper.now().timeMs();
        turn.timesMs.put(fromMs, Long.MAX_VALUE);
        try {
            if (ofSeries == null) {
                strike(shot, back);
            } else if (calm.tryLock(FOR_LOOKS_MS, TimeUnit.MILLISECONDS)) {
                try {
                    strike(shot, back).ifPresent(ofSeries);
                } finally {
                    calm.unlock();
                }
            }
        } finally {
            shot.released.complete(null);
            turn.timesMs.put(fromMs, keeper.now().timeMs());
            isUnderWay = false;
            turn.isTaken.set(false);
            back.complete(true);
        }
    }

    private Optional<Hit> strike(Shot shot, CompletableFuture<?> back) {
        Optional<Strikes.Outcome> outcome;
        When begin;
        Set<String> connected = ClusterAccount.connected(cluster);
        try (Strikes strikes =
                new Strikes(cluster, shot.trigger, () -> shot.released.complete(null), ofSeries != null)) {
            begin = strikes.begin();
            awaitRecovery = () -> {
                if (strikes.hasStruck()) {
                    back.join();
                }
            };
            outcome = strikes.cause(shot.strike);
            awaitRecovery = back::join;
        }
        When end = ClusterAccount.now(cluster);
        Optional<Hit> hit = outcome.map(done ->
                new Hit(shot.strike, shot.trigger.target(), done.description(), done.miss(), connected, begin, end));
        hit.ifPresent(hits::add);
        return hit;
    }

    /** Returns the incidents that are over, the oldest first. */
    public List<Hit> hits() {
        return List.copyOf(hits);
    }

    /** Returns true if any incident was under way on the cluster at a time of its timeline, for example that of a parallel test. */
    public boolean wasAnyUnderWayAt(long timeMs) {
        Map.Entry<Long, Long> last = turn.timesMs.floorEntry(timeMs);
        return last != null && timeMs <= last.getValue();
    }

    /** Returns true if a request has triggered the incident, which may still be under way. */
    public boolean hasBegun() {
        return isUnderWay || !hits.isEmpty();
    }

    /**
     * Returns the incident once it is over, or all of a series once it is closed. The result fails if the fixture could not
     * cause an incident or bring the cluster back.
     */
    public CompletableFuture<List<Hit>> result() {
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
