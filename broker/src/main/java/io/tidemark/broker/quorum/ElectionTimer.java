package io.tidemark.broker.quorum;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.raft.Leader;
import io.tidemark.broker.raft.RaftEffect;
import io.tidemark.broker.raft.RaftNode;
import io.tidemark.broker.raft.Role;
import io.tidemark.broker.raft.Voter;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.time.StallMeter;
import io.tidemark.broker.time.Stalls;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls {@link RaftNode} when one of its timeouts is due. Time in which this node, or the node that it waits for, stood
 * still does not count towards a timeout. On the node's loop only.
 */
final class ElectionTimer {
    /** A timer that is late by no more than this is normal scheduling, not a stall. */
    private static final long TOLERATED_LATENESS_MS = 5;

    private final int nodeId;
    private final Clock clock;
    private final Loop loop;
    private final Stalls stalls;
    private final RaftNode raft;
    private final Consumer<List<RaftEffect>> effects;
    private final StallMeter stallMeter = new StallMeter();
    private Loop.@Nullable Timer timer;
    private long timerMs;

    /** @param effects performs the effects of {@link RaftNode} */
    ElectionTimer(int nodeId, NodeDoors doors, RaftNode raft, Consumer<List<RaftEffect>> effects) {
        this.nodeId = nodeId;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.stalls = doors.stalls();
        this.raft = raft;
        this.effects = effects;
    }

    /**
     * Sets the timer to the current deadline. Keeps a timer that fires too early, since it is scheduled again then. So
     * not every fetch needs a new timer.
     */
    void schedule() {
        long deadlineMs = raft.deadlineMs();
        if (deadlineMs == Role.NEVER || (timer != null && timerMs <= deadlineMs)) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerMs = deadlineMs;
        timer = loop.schedule(Math.max(0, deadlineMs - clock.monotonicMs()), this::onTimer);
    }

    private void onTimer() {
        timer = null;
        long nowMs = clock.monotonicMs();
        long lateMs = nowMs - timerMs;
        long standstillMs = Math.max(lateMs > TOLERATED_LATENESS_MS ? lateMs : 0, othersStalledMs());
        if (standstillMs > 0) {
            raft.onStall(standstillMs, nowMs);
        }
        effects.accept(raft.onTime(nowMs));
    }

    /** Handles a response from the leader, which restarts the timeout. Its stalls up to now no longer count. */
    void onLeaderContact() {
        othersStalledMs();
    }

    /**
     * Returns how long the other voters (on the leader) or the leader (on other nodes) stood still since the last call.
     */
    private long othersStalledMs() {
        if (raft.role() instanceof Leader) {
            return raft.voters().voters().stream()
                    .mapToInt(Voter::nodeId)
                    .filter(id -> id != nodeId)
                    .mapToLong(id -> stallMeter.sinceLast(stalls, id))
                    .max()
                    .orElse(0);
        }
        return raft.leaderId() < 0 ? 0 : stallMeter.sinceLast(stalls, raft.leaderId());
    }

    void close() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
