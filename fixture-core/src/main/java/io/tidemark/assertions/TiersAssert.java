package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.PartitionTiers;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.state.TierState;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on where the segment with an offset is: on the disks of running brokers, in remote storage, or both
 * (KIP-405). They move nothing.
 *
 * <pre>{@code
 * // passes when the segment is copied and its local retention has ended on every replica
 * assertThat(cluster.partition("orders", 0).tiers()).eventually().hasOnlyRemote(0);
 *
 * // fails if offset 41 is in the active segment, which is never copied
 * assertThat(cluster.partition("orders", 0).tiers()).hasRemote(41);
 * }</pre>
 */
@ApiStatus.Stable
public final class TiersAssert extends WaitingAssert<TiersAssert, PartitionTiers> {
    TiersAssert(PartitionTiers tiers, @Nullable Patience patience) {
        super(tiers, TiersAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.partition().cluster();
    }

    @Override
    TiersAssert waiting(@Nullable Patience patience) {
        return new TiersAssert(actual, patience);
    }

    /** Verifies that remote storage has a finished copy of an offset. */
    public TiersAssert hasRemote(long offset) {
        return hasPlace(offset, "remote", state -> state.isCopied(offset));
    }

    /** Verifies that a running broker has an offset on its disk. */
    public TiersAssert hasLocal(long offset) {
        return hasPlace(offset, "local", state -> !state.localOn(offset).isEmpty());
    }

    /** Verifies that remote storage has an offset, and that no running broker has it on its disk. */
    public TiersAssert hasOnlyRemote(long offset) {
        return hasPlace(
                offset,
                "only remote",
                state -> state.isCopied(offset) && state.localOn(offset).isEmpty());
    }

    /** Verifies that a running broker has an offset on its disk, and that the leader knows no finished copy of it. */
    public TiersAssert hasOnlyLocal(long offset) {
        return hasPlace(
                offset,
                "only local",
                state -> !state.isCopied(offset) && !state.localOn(offset).isEmpty());
    }

    private TiersAssert hasPlace(long offset, String expected, Predicate<TierState> holds) {
        isNotNull();
        return check(
                Subject.of(
                        actual.partition(),
                        "tiered partition with a leader",
                        actual::snapshotIfPresent,
                        TierState::partition),
                new Expectation<>("place of offset " + offset, expected, state -> {
                    if (holds.test(state)) {
                        return new Met();
                    }
                    return offset < state.leader().logStartOffset()
                            ? new Never("none", "it is below the log start offset")
                            : new NotYet((state.isCopied(offset) ? "remote" : "not remote") + ", local on the brokers "
                                    + state.localOn(offset));
                }));
    }
}
