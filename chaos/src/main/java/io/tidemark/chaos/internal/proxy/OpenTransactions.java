package io.tidemark.chaos.internal.proxy;

import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;

/**
 * Decides what becomes of the transactions of a killed instance. An instance may be down for as long as Kafka's default
 * transaction timeout, so a transaction with at most that timeout is aborted at once. One with a longer timeout stays open
 * until a successor commits or fences it, as a two-phase commit does, or has abandoned it. A transaction with a short timeout is also
 * aborted early if a running instance has closed its producer and started another. Used on the loop of {@link Gateways}.
 */
public final class OpenTransactions {
    private static final int LONGEST_DOWNTIME_MS = 60_000;

    /** The time in which a successor whose producers have started resumes a transaction. */
    public static final Duration RESUMPTION = Duration.ofSeconds(5);

    private final Gateways gateways;
    private final Map<String, Integer> timeoutsMs = new HashMap<>();
    private final Map<String, Owner> owners = new HashMap<>();

    private record Owner(Gateway gateway, String clientId, long producerId, short producerEpoch) {
        boolean hasClosed() {
            return gateway.closedNanos(clientId::equals, false).isPresent();
        }
    }

    OpenTransactions(Gateways gateways) {
        this.gateways = gateways;
    }

    /** Returns true if no fault lasts long enough to let a transaction of this id time out. */
    public boolean isLong(String transactionalId) {
        return timeoutsMs.getOrDefault(transactionalId, 0) > LONGEST_DOWNTIME_MS;
    }

    void onStart(Gateway gateway, InitProducerIdRequest request) {
        String id = request.transactionalId();
        if (id != null) {
            timeoutsMs.put(id, request.transactionTimeoutMs());
            gateways.schedule(RESUMPTION, () -> {
                if (!gateway.isCut()) {
                    abort((left, owner) -> isSucceededBy(gateway, id, left, owner), gateways.newCleanup());
                }
            });
        }
    }

    private boolean isSucceededBy(Gateway successor, String successorId, String id, Owner owner) {
        return owner.gateway() == successor
                ? !id.equals(successorId) && !isLong(id) && owner.hasClosed()
                : owner.gateway().isCut() && owner.gateway().instance() == successor.instance();
    }

    /** Records that a producer has got an epoch, which fences earlier ones. */
    void onEpoch(Gateway gateway, String clientId, String transactionalId, long producerId, short producerEpoch) {
        owners.put(transactionalId, new Owner(gateway, clientId, producerId, producerEpoch));
    }

    /** Records that a transaction has ended without a new epoch. An instance that has resumed it owns its producer now. */
    void onEnd(Gateway gateway, String clientId, String transactionalId) {
        owners.computeIfPresent(
                transactionalId,
                (_, before) -> new Owner(gateway, clientId, before.producerId(), before.producerEpoch()));
    }

    void timeOut(Gateway killed, SessionCleanup cleanup) {
        abort((id, owner) -> owner.gateway() == killed && !isLong(id), cleanup);
    }

    /** Aborts what these instances have left open when they were killed, because nobody will resume it. */
    public CompletableFuture<Void> abandon(IntPredicate instances) {
        SessionCleanup cleanup = gateways.newCleanup();
        abort(
                (_, owner) -> owner.gateway().isCut()
                        && instances.test(owner.gateway().instance()),
                cleanup);
        return cleanup.answered();
    }

    private void abort(BiPredicate<String, Owner> which, SessionCleanup cleanup) {
        Map.copyOf(owners).forEach((id, owner) -> {
            if (which.test(id, owner)) {
                owners.remove(id);
                cleanup.abort(id, owner.producerId(), owner.producerEpoch());
            }
        });
    }
}
