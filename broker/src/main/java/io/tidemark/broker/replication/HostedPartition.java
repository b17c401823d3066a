package io.tidemark.broker.replication;

import io.tidemark.broker.log.EpochEndOffset;
import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metrics.ReplicaMetrics;
import io.tidemark.broker.metrics.TopicTraffic;
import io.tidemark.broker.partition.EpochFence;
import io.tidemark.broker.partition.FollowerPartition;
import io.tidemark.broker.partition.IsrProposal;
import io.tidemark.broker.partition.IsrState;
import io.tidemark.broker.partition.LeaderEffect;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.partition.LeaderSettings;
import io.tidemark.broker.partition.ReplicaBrokers;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A replica on this broker: its log, and its role as leader or follower. It carries out the decisions of the role's
 * state machine.
 *
 * <p>If the disk fails, the whole log directory goes offline. The replica then answers every request with
 * KAFKA_STORAGE_ERROR until the node restarts.
 */
public final class HostedPartition {
    private final int brokerId;
    private final TopicIdPartition id;
    private final Clock clock;
    private final ReplicaBrokers brokers;
    private final PartitionEvents events;
    private final PartitionReader reader;
    private final LeaderLog leaderLog;
    private final AppendQueue appends;
    private final ReplicaMetrics metrics;
    private final TopicTraffic traffic;
    private PartitionLog log;
    private LeaderSettings settings;
    private PartitionRegistration registration;
    private Role role;
    private int leadingSinceEpoch = -1;
    private boolean isOffline;
    private @Nullable RemoteTier remote;

    /** @param highWatermark the last known high watermark, 0 for none */
    HostedPartition(
            ReplicaContext context,
            TopicIdPartition id,
            PartitionLog log,
            PartitionRegistration registration,
            long highWatermark,
            LeaderSettings settings) {
        this.brokerId = context.brokerId();
        this.id = id;
        this.clock = context.doors().clock();
        this.appends = new AppendQueue(this, context.doors());
        this.brokers = new OnlineReplicaBrokers(context.brokers());
        this.events = context.events();
        this.reader = new PartitionReader(this, events);
        this.leaderLog = new LeaderLog(this, clock, events);
        this.metrics = context.metrics();
        this.traffic = metrics.of(id.topic());
        this.log = log;
        log.onRemoval(() -> events.onRemoval(this));
        this.registration = registration;
        this.settings = settings;
        long known = Math.max(log.localStartOffset(), Math.min(highWatermark, log.logEndOffset()));
        this.role = new Role.Following(new FollowerPartition(PartitionRegistration.NO_LEADER, -1, known));
    }

    // ---- state

    public TopicIdPartition id() {
        return id;
    }

    public TopicPartition topicPartition() {
        return id.topicPartition();
    }

    /** Returns the partition's registration in the newest metadata that was applied. */
    public PartitionRegistration registration() {
        return registration;
    }

    public int leaderEpoch() {
        return role.leaderEpoch();
    }

    public boolean isLeader() {
        return role instanceof Role.Leading && !isOffline;
    }

    public long logStartOffset() {
        return log.logStartOffset();
    }

    public long logEndOffset() {
        return log.logEndOffset();
    }

    public long highWatermark() {
        return role.highWatermark();
    }

    public long lastStableOffset() {
        return log.lastStableOffset(highWatermark());
    }

    /** Returns the current end offset of a leader epoch in this log. */
    public LeaderEpochEnd endOffsetForEpoch(int leaderEpoch) {
        EpochEndOffset end = log.endOffsetForEpoch(leaderEpoch);
        return new LeaderEpochEnd(end.leaderEpoch(), end.endOffset());
    }

    /** Returns the log, for purposes other than replication: lookups by time, producer state, retention. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the part that reads records for followers and consumers. */
    public PartitionReader reader() {
        return reader;
    }

    /** Returns the counter for the records and bytes of the partition's topic. */
    public TopicTraffic traffic() {
        return traffic;
    }

    /** Returns the log with the operations of a leader. They fail if this broker is not the leader. */
    public LeaderLog leaderLog() {
        return leaderLog;
    }

    public AppendQueue appends() {
        return appends;
    }

    /** Returns the log with the operations of a follower, or null if this broker is not a follower. */
    @Nullable
    FollowerLog followerLog() {
        FollowerPartition follower = follower();
        return follower == null ? null : new FollowerLog(this, follower, clock, events);
    }

    /** Returns the leader's state, or null if this broker is not the leader. */
    public @Nullable LeaderPartition leader() {
        return role instanceof Role.Leading leading && !isOffline ? leading.leader() : null;
    }

    /** Returns the follower's state, or null if this broker is not a follower. */
    @Nullable
    public FollowerPartition follower() {
        return role instanceof Role.Following following && !isOffline ? following.follower() : null;
    }

    /**
     * Checks whether this broker can answer a request as the leader.
     *
     * @param requestedLeaderEpoch the leader epoch in the request, or -1
     * @return NONE if it can, else the error for the response
     */
    public ErrorCode checkLeader(int requestedLeaderEpoch) {
        return check(requestedLeaderEpoch, true);
    }

    /**
     * Returns NONE if this broker can answer from its replica, as leader or follower, else the error for the response.
     */
    public ErrorCode checkReplica() {
        return check(EpochFence.NO_LEADER_EPOCH, false);
    }

    ErrorCode check(int requestedLeaderEpoch, boolean needsLeader) {
        if (isOffline) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        ErrorCode fence = EpochFence.check(requestedLeaderEpoch, role.leaderEpoch());
        if (fence != ErrorCode.NONE) {
            return fence;
        }
        return needsLeader && !isLeader() ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE;
    }

    // ---- roles

    /**
     * Applies a new registration from the metadata.
     *
     * @return true if the role or its leader epoch has changed
     */
    boolean onRegistration(PartitionRegistration decided) {
        registration = decided;
        if (isOffline) {
            return false;
        }
        long nowMs = clock.monotonicMs();
        if (decided.leader() == brokerId) {
            if (role instanceof Role.Leading leading && leading.leaderEpoch() == decided.leaderEpoch()) {
                countIsrChange(leading.leader(), decided.isr());
                perform(leading.leader().onRegistration(decided, nowMs));
                return false;
            }
            return lead(decided, nowMs);
        }
        if (role instanceof Role.Following following
                && following.leaderEpoch() == decided.leaderEpoch()
                && following.follower().leaderId() == decided.leader()) {
            return false;
        }
        role = new Role.Following(new FollowerPartition(decided.leader(), decided.leaderEpoch(), role.highWatermark()));
        events.onChanged(this);
        return true;
    }

    private boolean lead(PartitionRegistration decided, long nowMs) {
        try {
            // Recorded before the first write, so that followers can always find the start of this epoch (KAFKA-7415).
            log.assignEpochStart(decided.leaderEpoch(), log.logEndOffset());
        } catch (IOException e) {
            failed("record the start of leader epoch " + decided.leaderEpoch(), e);
            return false;
        }
        if (!(role instanceof Role.Leading)) {
            leadingSinceEpoch = decided.leaderEpoch();
        }
        LeaderPartition leader = new LeaderPartition(
                brokerId, decided, log.logEndOffset(), role.highWatermark(), settings, brokers, nowMs);
        LeaderPartition previous = leader();
        // If an epoch was skipped, another broker may have led meanwhile, and the followers may have truncated.
        if (previous != null && previous.leaderEpoch() + 1 == decided.leaderEpoch()) {
            leader.continueFrom(previous);
        }
        role = new Role.Leading(leader);
        events.onChanged(this);
        perform(leader.onStart(nowMs));
        return true;
    }

    /** Returns the leader epoch since which this broker has led without interruption, or -1 if it has never led. */
    int leadingSinceEpoch() {
        return leadingSinceEpoch;
    }

    /** @param leaderEpoch the epoch in the metadata that has the settings; a replaced leader must not commit by them */
    void onSettings(LeaderSettings newSettings, LogConfig logConfig, int leaderEpoch) {
        settings = newSettings;
        log.reconfigure(logConfig);
        LeaderPartition leader = leader();
        if (leader != null && leader.leaderEpoch() == leaderEpoch) {
            leader.onSettings(newSettings);
        }
    }

    /** Checks the ISR again. To be called after a metadata update with changed brokers was applied. */
    void reconsider() {
        LeaderPartition leader = leader();
        if (leader != null) {
            perform(leader.reconsider(clock.monotonicMs()));
        }
    }

    void onStalls(IntToLongFunction silenceMs, long nowMs) {
        LeaderPartition leader = leader();
        if (leader != null) {
            leader.onStalls(silenceMs, nowMs);
        }
    }

    void onLagCheck(long nowMs) {
        LeaderPartition leader = leader();
        if (leader != null) {
            perform(leader.onLagCheck(nowMs));
        }
    }

    /**
     * Counts the pending change of the ISR if the controller has accepted it. The metadata may show that before the
     * answer to the proposal arrives, which then counts no more.
     */
    private void countIsrChange(LeaderPartition leader, List<Integer> decided) {
        if (leader.isr() instanceof IsrState.Pending pending
                && pending.proposed().size() == decided.size()
                && pending.proposed().containsAll(decided)) {
            metrics.onIsrChanged(pending instanceof IsrState.PendingExpansion);
        }
    }

    /** Returns true if the leader is still waiting for the outcome of this proposal. */
    boolean isPending(IsrProposal proposal) {
        LeaderPartition leader = leader();
        return leader != null
                && leader.leaderEpoch() == proposal.leaderEpoch()
                && leader.isr() instanceof IsrState.Pending pending
                && pending.partitionEpoch() == proposal.partitionEpoch();
    }

    void onIsrAccepted(List<Integer> isr, int leaderEpoch, int partitionEpoch) {
        LeaderPartition leader = leader();
        if (leader != null && leader.leaderEpoch() == leaderEpoch) {
            countIsrChange(leader, isr);
            perform(leader.onIsrAccepted(isr, partitionEpoch, clock.monotonicMs()));
            events.onChanged(this);
        }
    }

    void onIsrRefused(ErrorCode error) {
        LeaderPartition leader = leader();
        if (leader != null) {
            perform(leader.onIsrRefused(error, clock.monotonicMs()));
        }
    }

    /** Performs the effects of the leader's state machine. */
    void perform(List<LeaderEffect> effects) {
        for (LeaderEffect effect : effects) {
            if (effect instanceof LeaderEffect.HighWatermarkAdvanced advanced) {
                events.onHighWatermark(this, advanced.highWatermark());
                events.onChanged(this);
            } else if (effect instanceof LeaderEffect.ProposeIsr propose) {
                events.onProposal(this, propose.proposal());
            }
        }
    }

    // ---- log and disk

    /** Replaces the log by its copy in another directory. */
    void moveTo(PartitionLog copy) {
        log = copy;
        copy.onRemoval(() -> events.onRemoval(this));
        events.onChanged(this);
    }

    /** Returns the records in remote storage; null if the topic is not tiered, or its remote metadata is not read yet. */
    public @Nullable RemoteTier remote() {
        return remote != null && log.config().tiered() && remote.isReady() ? remote : null;
    }

    public void attach(RemoteTier tier) {
        remote = tier;
    }

    /** Reports that tiered storage has changed the log or has loaded records. Remote records are committed. */
    public void onTiersChanged() {
        FollowerPartition follower = follower();
        if (follower != null) {
            follower.onFetched(log.localStartOffset(), log.logStartOffset(), log.logEndOffset());
        }
        events.onChanged(this);
    }

    /** Deletes old segments according to the topic's retention configs. */
    void applyRetention() {
        if (isOffline) {
            return;
        }
        try {
            if (log.applyRetention(highWatermark(), clock.wallTimeMs()) > 0) {
                events.onChanged(this);
            }
        } catch (IOException e) {
            failed("remove old segments", e);
        }
    }

    /** Excludes replicas in offline log directories from joining the ISR. */
    private final class OnlineReplicaBrokers implements ReplicaBrokers {
        private final ReplicaBrokers all;

        OnlineReplicaBrokers(ReplicaBrokers all) {
            this.all = all;
        }

        @Override
        public boolean mayJoinIsr(int id) {
            return all.mayJoinIsr(id) && all.isOnline(id, registration.directory(id));
        }

        @Override
        public long brokerEpoch(int id) {
            return all.brokerEpoch(id);
        }
    }

    /** Reports a disk failure, which takes the log directory with all its replicas offline (KIP-112). */
    public void failed(String attempt, IOException cause) {
        events.onDiskFailure(this, attempt + " in " + topicPartition(), cause);
    }

    /** Returns true if the log directory has failed. The replica then serves nothing, and may be left halfway through a change. */
    public boolean isOffline() {
        return isOffline;
    }

    /** Takes this replica offline, because its log directory has failed. */
    void goOffline() {
        isOffline = true;
        events.onChanged(this);
    }
}
