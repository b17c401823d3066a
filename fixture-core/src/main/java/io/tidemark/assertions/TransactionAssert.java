package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterWork;
import io.tidemark.TransactionHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.assertions.Verdict.Unknown;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.observe.inspection.LostMarkers;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a transactional id. Each one checks the current state at the coordinator. After {@link #eventually()}
 * each one waits until it holds.
 *
 * <pre>{@code
 * // passes as soon as the application has committed and all markers are written
 * assertThat(cluster.transaction("billing")).eventually().hasState("CompleteCommit").isNotHanging();
 *
 * // fails at once if a new producer has taken over, because the epoch is higher then
 * assertThat(cluster.transaction("billing")).eventually().hasProducerEpoch(0);
 * }</pre>
 */
@ApiStatus.Stable
public final class TransactionAssert extends WaitingAssert<TransactionAssert, TransactionHandle> {
    private static final List<String> STATES =
            List.of("Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort");

    TransactionAssert(TransactionHandle transaction, @Nullable Patience patience) {
        super(transaction, TransactionAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.cluster();
    }

    @Override
    TransactionAssert waiting(@Nullable Patience patience) {
        return new TransactionAssert(actual, patience);
    }

    /**
     * Verifies the state of the transactional id. While its producer has an open transaction,
     * {@code hasState("Ongoing")} passes and {@code hasState("CompleteCommit")} fails.
     *
     * @param state the state as Kafka names it
     * @throws IllegalArgumentException if Kafka has no such state
     */
    public TransactionAssert hasState(String state) {
        requireKnown("state of a transaction", state, STATES);
        return check("state", state, TransactionSnapshot::state);
    }

    /**
     * Verifies the partitions of the open transaction, in any order. While the transaction ends, these are the
     * partitions whose marker is not written yet.
     */
    public TransactionAssert hasPartitions(String... partitions) {
        return check("partitions", Arrays.stream(partitions).sorted().toList(), TransactionSnapshot::partitions);
    }

    /** Verifies the current producer id. */
    public TransactionAssert hasProducerId(long producerId) {
        return check("producer id", producerId, TransactionSnapshot::producerId);
    }

    /**
     * Verifies the current producer epoch. Producers with a lower epoch are fenced. With {@link #eventually()}, fails
     * early if the epoch is already higher.
     */
    public TransactionAssert hasProducerEpoch(int producerEpoch) {
        return check(new Expectation<>(
                "producer epoch",
                Integer.toString(producerEpoch),
                seen -> Verdict.ofRising(
                        seen.producerEpoch(), producerEpoch, "the epoch of a producer id never goes back")));
    }

    /** Verifies the transaction timeout, which is one minute by default in Kafka. */
    public TransactionAssert hasTimeout(Duration timeout) {
        return check("timeout", timeout, TransactionSnapshot::timeout);
    }

    /**
     * Verifies that the given broker coordinates the transactional id. With {@link #eventually()}, fails early if the
     * cluster has no such broker.
     */
    public TransactionAssert hasCoordinator(int brokerId) {
        return check(new Expectation<>("coordinator", Integer.toString(brokerId), seen -> {
            String shown = Integer.toString(seen.coordinator());
            if (seen.coordinator() == brokerId) {
                return new Met();
            }
            List<Integer> brokers =
                    actual.cluster().brokers().stream().map(ClusterNode::id).toList();
            return brokers.contains(brokerId)
                    ? new NotYet(shown)
                    : new Never(shown, "there is no broker " + brokerId + ", the brokers are " + brokers);
        }));
    }

    /**
     * Verifies that the transaction holds back read_committed consumers and its producer can no longer end it: its
     * outcome is decided but markers are missing, or it is open for longer than its timeout. A marker that a truncation
     * has removed is missing too. Fails if the transaction is merely open.
     */
    public TransactionAssert isHanging() {
        return check(hanging("hanging", true));
    }

    /**
     * Verifies that the transaction is not {@linkplain #isHanging() hanging}: none is open, or the producer can still
     * end it. That is unknown, and does not pass, while a partition that the producer has written to has no leader.
     */
    public TransactionAssert isNotHanging() {
        return check(hanging("not hanging", false));
    }

    private Expectation<TransactionSnapshot> hanging(String expected, boolean wanted) {
        return new Expectation<>("progress", expected, seen -> {
            if (seen.isHanging(actual.cluster().clock().now())) {
                return wanted ? new Met() : new NotYet("hanging, " + seen.state());
            }
            LostMarkers markers = ClusterWork.lostMarkers(actual.cluster(), seen);
            if (!markers.lost().isEmpty()) {
                return wanted
                        ? new Met()
                        : new NotYet(
                                "hanging, " + seen.state() + ", but still open without a marker in " + markers.lost());
            }
            if (!markers.unknown().isEmpty()) {
                return new Unknown("unknown, as no leader tells whether it is still open in " + markers.unknown());
            }
            return wanted ? new NotYet("not hanging, " + seen.state()) : new Met();
        });
    }

    private TransactionAssert check(String what, Object expected, Function<TransactionSnapshot, Object> actualOf) {
        Subject<TransactionSnapshot> subject = subject().recalling((period, first, last) -> period.of(first));
        return check(subject, new Expectation<>(what, expected.toString(), seen -> {
            Object value = actualOf.apply(seen);
            return value.equals(expected) ? new Met() : new NotYet(value.toString());
        }));
    }

    private TransactionAssert check(Expectation<TransactionSnapshot> expectation) {
        return check(subject(), expectation);
    }

    private Subject<TransactionSnapshot> subject() {
        isNotNull();
        return new Subject<>(
                actual.toString(),
                "transactional id, or no coordinator that answers",
                actual.cluster(),
                actual::snapshotIfPresent,
                Absence.ofTransaction(actual),
                seen -> null);
    }
}
