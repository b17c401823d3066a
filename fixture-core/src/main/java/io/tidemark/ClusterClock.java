package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.clients.time.ClientTime;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.control.ClusterTime;
import io.tidemark.internal.nodes.faults.FaultSentences;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.UnfinishedWork;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.time.Instant;

/**
 * The clock that all nodes of a cluster read. It shows the system's time until a test advances it. Whatever is due by
 * the new time happens at once: retention, transaction timeouts, the expiration of committed offsets, producer ids and
 * transactional ids. Thread-safe.
 *
 * <p>Clients keep the system's time, except with {@link #withClients()}. To give records the cluster's time, set their
 * timestamps explicitly or use {@code message.timestamp.type=LogAppendTime}.
 *
 * <pre>{@code
 * cluster.clock().advance(Duration.ofDays(8));
 * // Kafka keeps records for a week: they are gone.
 * }</pre>
 *
 * <p>{@link Cluster#reset()} and {@link Cluster#heal()} return the clock to the system's time, but {@code chaos.heal()}
 * does not.
 */
@ApiStatus.Stable
public final class ClusterClock {
    /** The first part of a long advance. Transactions time out in it, so that their ids can expire in the rest. */
    private static final Duration FIRST_STEP = Duration.ofHours(1);
    /** The end of the year 9999. Timestamps, timers and the files that store them all have room for it. */
    private static final Instant LATEST = Instant.ofEpochSecond(253_402_300_799L);

    private final Cluster cluster;
    private final ClusterControl control;
    private final boolean movesClients;

    ClusterClock(Cluster cluster, ClusterControl control, boolean movesClients) {
        this.cluster = cluster;
        this.control = control;
        this.movesClients = movesClients;
    }

    /**
     * Returns a clock whose {@link #advance} also advances the time of all Kafka clients of the test.
     * Their timeouts, back-offs, automatic commits and timestamps follow it until the test ends. The clock
     * advances by 5 to 25 seconds at a time, so that the clients can poll and send heartbeats in between.
     *
     * <pre>{@code
     * cluster.clock().withClients().advance(Duration.ofMinutes(2)); // the default of delivery.timeout.ms
     * }</pre>
     *
     * <p>For a duration of more than about two hours, it advances by more at a time, and requests can time out. Beyond
     * about a day, one advance exceeds the default {@code max.poll.interval.ms}, and consumers lose their partitions.
     *
     * @throws IllegalStateException if the test does not have the annotation {@code @ClientClock}
     */
    public ClusterClock withClients() {
        if (!ClientTime.isReadByClients()) {
            throw new IllegalStateException(
                    "Cannot advance the clock of clients, because they read the system's time in"
                            + " this test. Annotate the test with @io.tidemark.junit5.ClientClock");
        }
        return new ClusterClock(cluster, control, true);
    }

    /** Returns the current time of the nodes. A {@linkplain #skew skewed} node differs from it. */
    public Instant now() {
        return Instant.ofEpochMilli(control.wallTimeMs());
    }

    /**
     * Advances the clock of every node.
     *
     * <p>On return, everything that is due by the new time has happened, regardless of the interval at which Kafka
     * would check for it: expired records, committed offsets, producer ids and transactional ids are removed, and
     * transactions that exceeded their timeout are aborted. Transactions that were already ending are completed first.
     * Compaction is started but not awaited. If a fault prevents one of these tasks, the method does not wait for that
     * task.
     *
     * <p>Clients and nodes that are alive do not time out. A consumer stays in its group, with the rest of its session
     * and rebalance timeout, as long as its connection is open and no fault holds back its requests; otherwise it
     * leaves the group within a few seconds. Brokers keep their sessions with the controller, followers have one second
     * to fetch before they count as lagging, and pending requests do not time out.
     *
     * <pre>{@code
     * cluster.clock().advance(Duration.ofMinutes(15)); // transactions time out, consumers stay in their groups
     * }</pre>
     *
     * @param by how far to advance the clock; zero or more, since the clock cannot go back
     * @throws IllegalArgumentException if {@code by} is negative, or if the clock would pass the year 9999
     * @throws UnsupportedOperationException if the backend cannot do that
     */
    public void advance(Duration by) {
        ClusterTime clock = control.clock();
        if (by.isNegative()) {
            throw new IllegalArgumentException("The clock of " + cluster + " cannot go back by [" + by + "]");
        }
        requireRoomFor(by, "advance");
        UnfinishedWork work = new UnfinishedWork(cluster.members(), control);
        work.awaitDone();
        if (movesClients) {
            ClientTime.advance(by.toMillis(), stepMs -> {
                clock.advance(stepMs);
                cluster.members().viewOfMetadata();
            });
            cluster.faultLog()
                    .add(
                            "clock",
                            "advanced by " + by + ", with that of clients",
                            "The clocks of the cluster and of its clients were advanced by " + FaultSentences.of(by)
                                    + ".");
            work.awaitDone();
            return;
        }
        Duration first = by.compareTo(FIRST_STEP) > 0 ? FIRST_STEP : by;
        clock.advance(first.toMillis());
        cluster.faultLog()
                .add(
                        "clock",
                        "advanced by " + by,
                        "The clock of the cluster was advanced by " + FaultSentences.of(by) + ".");
        work.awaitDone();
        if (by.compareTo(first) > 0) {
            clock.advance(by.minus(first).toMillis());
            work.awaitDone();
        }
    }

    /**
     * Makes the wall clock of one node differ from the clock of the others. This affects the timestamps that the node
     * assigns and the ages that it computes, but not its timeouts, which use a monotonic clock. The skew remains when
     * the node is killed or restarted.
     *
     * @param by how far the node's clock is ahead; negative if it is behind, zero to correct it
     * @throws IllegalArgumentException if there is no such node, or if the skew is more than the time until the year 9999 ends
     * @throws UnsupportedOperationException if the backend cannot do that
     */
    public void skew(int nodeId, Duration by) {
        Node node = cluster.members().node(nodeId);
        if (!by.isZero()) {
            requireRoomFor(by, "be skewed");
        }
        control.skewClock(nodeId, by.toMillis());
        if (by.isZero()) {
            node.recordAction("its clock is right", "has the right time again");
        } else {
            node.recordAction(
                    "its clock is off by " + by,
                    "now has a clock that is " + FaultSentences.of(by.abs())
                            + (by.isNegative() ? " behind" : " ahead"));
        }
    }

    private void requireRoomFor(Duration by, String change) {
        Duration room = Duration.ofMillis(LATEST.toEpochMilli() - control.wallTimeMs());
        if (Deadline.capped(by).abs().compareTo(room) > 0) {
            throw new IllegalArgumentException("The clock of " + cluster + " cannot " + change + " by [" + by
                    + "]: it ends at " + LATEST + "; use at most " + room.toDays() + " days");
        }
    }

    @Override
    public String toString() {
        return "clock of " + cluster + " at " + now();
    }
}
