package io.tidemark.assertions;

import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.assertions.Verdict.Unknown;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A condition on a state, and how a state is judged by it.
 *
 * @param <S> the type of the state, for example a partition's state
 * @param what the value that is checked, for example {@code high watermark}
 * @param expected the expected value as text
 * @param check returns the verdict on a state, independently of earlier states
 * @param advice returns what to do about a state that has failed the check; empty if nothing is known
 * @param mismatch tells the diagnosis what is wrong with a state that has failed the check; null if it just differs
 */
record Expectation<S>(
        String what,
        String expected,
        Function<S, Verdict> check,
        Function<Object, String> advice,
        Function<S, @Nullable Mismatch> mismatch) {
    private static final String NO_LEADER = "unknown, as the partition has no leader that is ready";

    Expectation(String what, String expected, Function<S, Verdict> check) {
        this(what, expected, check, state -> "");
    }

    Expectation(String what, String expected, Function<S, Verdict> check, Function<Object, String> advice) {
        this(what, expected, check, advice, state -> null);
    }

    Expectation<S> reporting(Function<S, @Nullable Mismatch> found) {
        return new Expectation<>(what, expected, check, advice, found);
    }

    private static @Nullable Mismatch ofOffset(PartitionState state, long expected, OptionalLong actual) {
        return actual.isEmpty() ? null : new Mismatch.Count(state.topic(), expected, actual.getAsLong());
    }

    static Expectation<PartitionState> leader(int brokerId) {
        return new Expectation<>("leader", Integer.toString(brokerId), state -> {
            String actual =
                    state.leader().isPresent() ? Integer.toString(state.leader().getAsInt()) : "none";
            if (actual.equals(Integer.toString(brokerId))) {
                return new Met();
            }
            return state.replicaIds().contains(brokerId)
                    ? new NotYet(actual)
                    : new Never(actual, noReplica(state, List.of(brokerId)));
        });
    }

    static Expectation<PartitionState> leaderEpoch(int leaderEpoch) {
        return new Expectation<>(
                "leader epoch",
                Integer.toString(leaderEpoch),
                state -> Verdict.ofRising(state.leaderEpoch(), leaderEpoch, "a leader epoch never goes back"));
    }

    static Expectation<PartitionState> isr(int... brokerIds) {
        Expectation<PartitionState> isr = brokers("ISR", PartitionState::isr, brokerIds);
        return new Expectation<>(
                isr.what(),
                isr.expected(),
                isr.check(),
                seen -> seen instanceof PartitionState state ? adviceOnLag(state, brokerIds) : "");
    }

    private static String adviceOnLag(PartitionState state, int... expected) {
        boolean hasFollowerTooMany = state.isr().stream()
                .filter(id -> id != state.leader().orElse(id)
                        && state.logEndOffset(id).isPresent())
                .anyMatch(id -> Arrays.stream(expected).noneMatch(id::equals));
        return hasFollowerTooMany
                ? "A running follower leaves the ISR only when it has lacked a record for replica.lag.time.max.ms, by"
                        + " default 30 s. To skip that wait, write a record with acks=1 after the stall, and call"
                        + " cluster.clock().advance(Duration.ofSeconds(31)). Or lower that config, or stop the follower."
                : "";
    }

    static Expectation<PartitionState> elr(int... brokerIds) {
        return brokers("ELR", PartitionState::elr, brokerIds);
    }

    private static Expectation<PartitionState> brokers(
            String what, Function<PartitionState, List<Integer>> seen, int... brokerIds) {
        List<Integer> expected = Arrays.stream(brokerIds).sorted().boxed().toList();
        return new Expectation<>(what, expected.toString(), state -> {
            if (seen.apply(state).equals(expected)) {
                return new Met();
            }
            String actual = seen.apply(state).toString();
            List<Integer> strangers = expected.stream()
                    .filter(id -> !state.replicaIds().contains(id))
                    .toList();
            return strangers.isEmpty() ? new NotYet(actual) : new Never(actual, noReplica(state, strangers));
        });
    }

    static Expectation<PartitionState> highWatermark(long offset) {
        return reaches("high watermark", PartitionState::highWatermark, offset);
    }

    static Expectation<PartitionState> lastStableOffset(long offset) {
        return reaches("last stable offset", PartitionState::lastStableOffset, offset);
    }

    /** Expects an offset like {@link #rising}, and tells the diagnosis both numbers, because they count records. */
    private static Expectation<PartitionState> reaches(
            String what, Function<PartitionState, OptionalLong> seen, long offset) {
        return rising(what, seen, offset).reporting(state -> ofOffset(state, offset, seen.apply(state)));
    }

    /** Expects an offset that only rises, unless unclean leader election is enabled. */
    private static Expectation<PartitionState> rising(
            String what, Function<PartitionState, OptionalLong> seen, long offset) {
        return new Expectation<>(what, Long.toString(offset), state -> {
            OptionalLong actual = seen.apply(state);
            if (actual.isEmpty()) {
                return new Unknown(NO_LEADER);
            }
            return actual.getAsLong() > offset && state.uncleanElection()
                    ? new NotYet(Long.toString(actual.getAsLong()))
                    : Verdict.ofRising(actual.getAsLong(), offset, "a " + what + " never goes back");
        });
    }

    static Expectation<PartitionState> noLeader() {
        return new Expectation<>(
                "leader",
                "none",
                state -> state.leader().isPresent()
                        ? new NotYet(Integer.toString(state.leader().getAsInt()))
                        : new Met());
    }

    static Expectation<PartitionState> underReplicated() {
        return new Expectation<>(
                "ISR",
                "fewer than the replicas",
                state -> state.isr().size() < state.replicas().size()
                        ? new Met()
                        : new NotYet(state.isr() + " of " + state.replicaIds()));
    }

    static Expectation<PartitionState> logStartOffset(long offset) {
        return rising("log start offset", PartitionState::logStartOffset, offset);
    }

    static Expectation<PartitionState> logEndOffset(int brokerId, long offset) {
        return new Expectation<PartitionState>("log end offset on broker " + brokerId, Long.toString(offset), state -> {
                    ReplicaState replica = state.replica(brokerId);
                    if (replica == null) {
                        return new Never("none", noReplica(state, List.of(brokerId)));
                    }
                    OptionalLong actual = state.logEndOffset(brokerId);
                    if (actual.isEmpty()) {
                        return new Unknown("unknown: " + replica);
                    }
                    // Never fails early when the offset is too high: a replica may still truncate records that were not
                    // committed.
                    return actual.getAsLong() == offset ? new Met() : new NotYet(Long.toString(actual.getAsLong()));
                })
                .reporting(state -> ofOffset(state, offset, state.logEndOffset(brokerId)));
    }

    static Expectation<PartitionState> fullIsr() {
        return new Expectation<>("ISR", "every replica", state -> {
            return state.isr().size() == state.replicas().size()
                    ? new Met()
                    : new NotYet(state.isr() + " of " + state.replicaIds());
        });
    }

    private static String noReplica(PartitionState state, List<Integer> brokerIds) {
        return (brokerIds.size() == 1 ? "broker " + brokerIds.getFirst() + " holds" : "brokers " + brokerIds + " hold")
                + " no replica of " + state.name() + ", the brokers " + state.replicaIds() + " do";
    }
}
