package io.tidemark.broker.quorum;

import io.tidemark.broker.controller.Controller;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.StallMeter;
import io.tidemark.broker.time.Stalls;
import java.util.List;

/**
 * Fences the brokers whose sessions have expired. Time in which the controller or a broker stood still does not count
 * towards a session timeout. On the node's loop only.
 */
final class SessionExpiry {
    private static final NodeLog LOG = NodeLog.of(SessionExpiry.class);
    private static final long LEAST_CHECK_INTERVAL_MS = 20;
    private static final long MOST_CHECK_INTERVAL_MS = 500;

    /** A check that is late by no more than this is normal scheduling, not a stall. */
    private static final long TOLERATED_LATENESS_MS = 5;

    private final int nodeId;
    private final Clock clock;
    private final Stalls stalls;
    private final Controller controller;
    private final ControllerCommands commands;
    private final long checkIntervalMs;
    private StallMeter stallMeter = new StallMeter();
    private long lastCheckMs;

    SessionExpiry(
            int nodeId, NodeDoors doors, Controller controller, ControllerCommands commands, long sessionTimeoutMs) {
        this.nodeId = nodeId;
        this.clock = doors.clock();
        this.stalls = doors.stalls();
        this.controller = controller;
        this.commands = commands;
        this.checkIntervalMs =
                Math.max(LEAST_CHECK_INTERVAL_MS, Math.min(MOST_CHECK_INTERVAL_MS, sessionTimeoutMs / 20));
    }

    /** Returns the interval at which to call {@link #forgiveStalls}. */
    long checkIntervalMs() {
        return checkIntervalMs;
    }

    void start() {
        lastCheckMs = clock.monotonicMs();
    }

    /** Extends the sessions by the stalls since the last call. */
    void forgiveStalls(long nowMs) {
        long lateMs = nowMs - lastCheckMs - checkIntervalMs;
        controller.onStalls(
                lateMs > TOLERATED_LATENESS_MS ? lateMs : 0, brokerId -> stallMeter.sinceLast(stalls, brokerId), nowMs);
        lastCheckMs = nowMs;
    }

    /** Begins to measure stalls anew, because this controller has new sessions with all brokers. */
    void onLeading() {
        stallMeter = new StallMeter();
    }

    /** Returns the time up to which {@link #forgiveStalls} has extended the sessions. */
    long lastCheckMs() {
        return lastCheckMs;
    }

    /**
     * Fences the brokers whose sessions have expired, one after the other. On the active controller only.
     *
     * @param nowMs the time up to which the sessions were extended; the clock may have been advanced since
     */
    void fenceExpired(long nowMs) {
        for (List<ApiMessage> records = controller.fenceOneExpired(nowMs);
                !records.isEmpty();
                records = controller.fenceOneExpired(nowMs)) {
            LOG.info("Controller {} fences a broker whose session has expired: {}", nodeId, records.getFirst());
            commands.append(records);
        }
    }
}
