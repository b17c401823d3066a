package io.tidemark.broker.raft;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One node of the metadata quorum as a pure state machine: events in, effects out. The caller passes the time of the
 * monotonic clock, and calls {@link #onTime} at {@link #deadlineMs} if no event comes before.
 *
 * <pre>{@code
 *                 no leader for a while              most would vote for it
 *   Unattached -------------------------> Prospective ----------------------> Candidate (a new epoch)
 *     |  ^  ^                              ^  |    ^                            |       |
 *     |  |  +------- most would not -------|--+    +-- lost, or time is up -----+       | most voted for it
 *     |  |                                 |                                            v
 *     |  +-- a newer epoch (from any) --+  | the leader does not answer               Leader
 *     v                                 |  |                                            |  gives up, or no
 *   Follower  ---------------------------+-+                    Unattached <-- Resigned <- majority fetches
 *      learns of a leader (from any; every broker is a Follower, without a vote)
 * }</pre>
 *
 * <p>The only voter of a quorum elects itself, so its candidacy, its vote and its leadership are one step and one write
 * of the election state. After a restart, a node never leads its previous epoch again, since each candidacy starts a
 * new epoch. So it does not need to start as Resigned, as Kafka's nodes do.
 */
public final class RaftNode {
    private final ReplicaKey self;
    private final LogView log;
    private final Outbox out = new Outbox();
    private final RaftState state;
    private final Leadership leadership;
    private final Elections elections;

    /**
     * @param voters the current voters, with or without this node
     * @param persisted the election state that was persisted last
     * @param random seeded, for the timeouts
     */
    public RaftNode(
            RaftSettings settings, VoterSet voters, ElectionState persisted, LogView log, RandomGenerator random) {
        this.self = settings.self();
        this.log = log;
        this.state = new RaftState(settings, voters, persisted, random, out);
        this.leadership = new Leadership(settings, state, log, out);
        this.elections = new Elections(settings, state, leadership, log, random, out);
    }

    public Role role() {
        return state.role();
    }

    public ElectionState election() {
        return state.election();
    }

    public VoterSet voters() {
        return state.voters();
    }

    public boolean isVoter() {
        return state.isVoter();
    }

    /** Returns the high watermark (exclusive) that this node knows of, or -1 for none. It never decreases. */
    public long highWatermark() {
        return state.highWatermark();
    }

    /** Returns the leader of the current epoch, or {@link ElectionState#NO_NODE} if this node knows of none. */
    public int leaderId() {
        return state.leaderId();
    }

    /** Returns true while a new epoch or vote is not durable. Until then, this node must not fetch either. */
    public boolean isElectionPending() {
        return out.isHolding();
    }

    /** Returns the monotonic time at which to call {@link #onTime}, or {@link Role#NEVER}. */
    public long deadlineMs() {
        return state.role().deadlineMs();
    }

    /** Starts the node. The only voter of a quorum elects itself at once. */
    public List<RaftEffect> start(long nowMs) {
        int known = Math.max(state.election().leaderEpoch(), log.lastEpoch());
        if (known > state.election().leaderEpoch()) {
            state.restore(new ElectionState(known, ElectionState.NO_NODE, ElectionState.NO_NODE, Uuid.ZERO));
        }
        state.awaitElection(known, nowMs);
        if (state.voters().isOnlyVoter(self)) {
            elections.becomeCandidate(nowMs);
        }
        return out.drain();
    }

    /**
     * Ends the election timeout of a voter that has never seen an epoch. It only starts a pre-vote, which the others
     * refuse if they have a leader.
     */
    public List<RaftEffect> startFirstElection(long nowMs) {
        if (state.leaderEpoch() == 0 && state.role() instanceof Unattached) {
            elections.onDeadline(nowMs);
        }
        return out.drain();
    }

    /** Handles timeouts that are due. Does no harm before the deadline. */
    public List<RaftEffect> onTime(long nowMs) {
        if (state.role() instanceof Leader leader) {
            leadership.onTime(leader, nowMs);
        } else if (nowMs >= state.role().deadlineMs()) {
            elections.onDeadline(nowMs);
        }
        return out.drain();
    }

    /**
     * Extends the timeouts by the time that this node stood still, because it could not receive anything then. No
     * timeout ends later than if it had been restarted now.
     */
    public void onStall(long stalledMs, long nowMs) {
        if (state.role() instanceof Leader leader) {
            leader.onStall(stalledMs, nowMs);
        } else {
            state.onStall(stalledMs, nowMs);
        }
    }

    // ---- messages between voters

    /**
     * Handles a request from another voter. The answer is an effect, which is held back while an election is not
     * durable.
     */
    public List<RaftEffect> onRequest(long requestId, RaftRequest request, long nowMs) {
        ErrorCode error = ErrorCode.NONE;
        boolean isVoteGranted = false;
        if (request.leaderEpoch() < state.leaderEpoch()) {
            error = ErrorCode.FENCED_LEADER_EPOCH;
        } else if (request instanceof RaftRequest.Vote vote) {
            if (Elections.isValid(vote)) {
                isVoteGranted = elections.onVote(vote, nowMs);
            } else {
                error = ErrorCode.INVALID_REQUEST;
            }
        } else if (request instanceof RaftRequest.BeginQuorumEpoch begin) {
            boolean isTaken =
                    begin.leaderId() >= 0 && state.observeLeader(begin.leaderEpoch(), begin.leaderId(), true, nowMs);
            error = isTaken ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
        } else if (request instanceof RaftRequest.EndQuorumEpoch end) {
            elections.onEndQuorumEpoch(end, nowMs);
        }
        out.toOthers(new RaftEffect.Answer(
                requestId, new RaftReply(error, state.leaderId(), state.leaderEpoch(), isVoteGranted)));
        return out.drain();
    }

    /** Handles a voter's answer to a request of this node. */
    public List<RaftEffect> onReply(int voterId, RaftRequest request, RaftReply reply, long nowMs) {
        if (reply.leaderEpoch() > state.leaderEpoch()) {
            return onLeaderDiscovered(reply.leaderEpoch(), reply.leaderId(), false, nowMs);
        }
        if (request instanceof RaftRequest.Vote vote && request.leaderEpoch() == state.leaderEpoch()) {
            boolean isGranted = reply.error() == ErrorCode.NONE && reply.isVoteGranted();
            elections.onVoteReply(voterId, vote.isPreVote(), isGranted, nowMs);
        }
        if (!(state.role() instanceof Leader) && reply.leaderEpoch() == state.leaderEpoch()) {
            state.observeLeader(reply.leaderEpoch(), reply.leaderId(), false, nowMs);
        }
        return out.drain();
    }

    /** Handles a request of this node that timed out or did not reach the voter. */
    public List<RaftEffect> onNoReply(int voterId, RaftRequest request, long nowMs) {
        if (request instanceof RaftRequest.Vote vote && request.leaderEpoch() == state.leaderEpoch()) {
            elections.onNoVoteReply(voterId, vote.isPreVote(), nowMs);
        }
        return out.drain();
    }

    /** Handles the crash of another node. If it was the leader, the voters elect a new one as if it had resigned. */
    public List<RaftEffect> onCrash(int nodeId, long nowMs) {
        if (state.role() instanceof Follower follower && follower.leaderId() == nodeId) {
            elections.onLeaderCrash(follower, nowMs);
        }
        return out.drain();
    }

    /** Resigns if this node leads, and asks the other voters to elect a new leader. */
    public List<RaftEffect> resign(long nowMs) {
        if (state.role() instanceof Leader leader) {
            leadership.resign(leader, nowMs);
        }
        return out.drain();
    }

    /** Confirms that the state is durable. Called once for each {@link RaftEffect.PersistElection}, in their order. */
    public List<RaftEffect> onElectionDurable(ElectionState durable) {
        out.persisted();
        if (state.role() instanceof Leader leader && durable.leaderEpoch() == leader.leaderEpoch()) {
            long before = leader.highWatermark();
            leader.onElectionDurable();
            onAdvance(before, leader);
        }
        return out.drain();
    }

    /** Applies the last set of voters in the log. It takes effect at once, committed or not (KIP-853). */
    public List<RaftEffect> onVoters(VoterSet newVoters, long nowMs) {
        state.onVoters(newVoters, nowMs);
        if (state.role() instanceof Leader leader) {
            long before = leader.highWatermark();
            leader.onVoters(newVoters, nowMs);
            onAdvance(before, leader);
        }
        return out.drain();
    }

    // ---- fetches from this node

    /**
     * Checks a fetch of a replica. To the leader, it also shows that the replica is alive.
     *
     * @param currentLeaderEpoch the leader epoch that the replica knows, 0 for none
     * @param lastFetchedEpoch the epoch of its last record, 0 if it has none
     */
    public FetchOutcome onFetch(
            ReplicaKey replica, int currentLeaderEpoch, long fetchOffset, int lastFetchedEpoch, long nowMs) {
        ErrorCode refusal = fetchError(currentLeaderEpoch);
        if (refusal != ErrorCode.NONE || !(state.role() instanceof Leader leader)) {
            return new FetchOutcome.Refused(refusal);
        }
        leader.onContact(replica, nowMs);
        return FetchRules.compare(log, fetchOffset, lastFetchedEpoch);
    }

    /** Returns the error for a replica that fetches in the given epoch, or NONE if this node serves it. */
    public ErrorCode fetchError(int currentLeaderEpoch) {
        if (!(state.role() instanceof Leader leader)) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (currentLeaderEpoch < leader.leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        return currentLeaderEpoch > leader.leaderEpoch() ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NONE;
    }

    /** Records that a replica is alive, because it fetches a snapshot from this node. */
    public void onSnapshotFetch(ReplicaKey replica, long nowMs) {
        if (state.role() instanceof Leader leader) {
            leader.onContact(replica, nowMs);
        }
    }

    /**
     * Updates a replica's progress after an accepted fetch. It has every record below the offset; a voter has them
     * durably.
     */
    public List<RaftEffect> onReplicaProgress(ReplicaKey replica, long fetchOffset, long wallTimeMs) {
        if (state.role() instanceof Leader leader) {
            long before = leader.highWatermark();
            leader.onFetch(replica, fetchOffset, log.endOffset(), wallTimeMs);
            onAdvance(before, leader);
        }
        return out.drain();
    }

    /** Records that this node's own log is durable up to {@code endOffset} (exclusive). */
    public List<RaftEffect> onLogDurable(long endOffset) {
        if (state.role() instanceof Leader leader) {
            long before = leader.highWatermark();
            leader.onLogDurable(endOffset);
            onAdvance(before, leader);
        }
        return out.drain();
    }

    private void onAdvance(long before, Leader leader) {
        if (leader.highWatermark() > before) {
            out.toSelf(new RaftEffect.HighWatermarkMoved(leader.highWatermark()));
        }
    }

    // ---- fetches of this node

    /**
     * Handles a leader, or a newer epoch without one, that a response named.
     *
     * @param leaderId the leader, or {@link ElectionState#NO_NODE}
     * @param isFromLeader true if the leader itself sent the response
     */
    public List<RaftEffect> onLeaderDiscovered(int leaderEpoch, int leaderId, boolean isFromLeader, long nowMs) {
        state.observeLeader(leaderEpoch, leaderId, isFromLeader, nowMs);
        return out.drain();
    }

    /** Truncates this node's log after the leader has reported that it diverges. The next fetch follows from there. */
    public List<RaftEffect> onDiverging(int divergingEpoch, long divergingEndOffset, long nowMs) {
        if (state.role() instanceof Follower) {
            state.onLeaderContact(nowMs);
            out.toSelf(new RaftEffect.Truncate(FetchRules.truncationTarget(log, divergingEpoch, divergingEndOffset)));
        }
        return out.drain();
    }

    /** Handles a fetch response whose records are in the log now, and learns the leader's high watermark from it. */
    public List<RaftEffect> onFetched(long leaderHighWatermark, long nowMs) {
        if (state.role() instanceof Follower) {
            state.onLeaderContact(nowMs);
            state.commit(Math.min(leaderHighWatermark, log.endOffset()));
        }
        return out.drain();
    }

    /** Handles a part of a snapshot, which shows that the leader is alive. */
    public List<RaftEffect> onSnapshotChunk(long nowMs) {
        state.onLeaderContact(nowMs);
        return out.drain();
    }

    /** Handles a loaded snapshot: the log now starts at its end, and all that it contains is committed. */
    public List<RaftEffect> onSnapshotLoaded(SnapshotId snapshot, long nowMs) {
        state.onLeaderContact(nowMs);
        if (!(state.role() instanceof Leader)) {
            state.commit(snapshot.endOffset());
        }
        return out.drain();
    }
}
