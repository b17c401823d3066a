package io.tidemark.broker.simulation.group;

import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a share group: the logged states of its records, what members have done with them, and how often the
 * leaders have delivered them.
 */
final class SharePartitionModel {
    /** {@link #firstOpen} if all records are final. */
    static final long NONE = -1;

    private static final byte ACKNOWLEDGED = 2;
    private static final byte ARCHIVED = 4;

    /**
     * A leader repeats a write for 15 s on its own clock ({@code SharePersister.call}). After that it cannot tell whether the
     * write was stored.
     */
    private static final long SHORTEST_FAILED_WRITE_US = 14_500 * World.MS;

    private final ShareKey key;
    private final World world;
    private final int deliveryLimit;
    private final long shortestLockUs;
    private final TreeMap<Long, Cell> cells = new TreeMap<>();
    private final Set<Long> acceptAsked = new HashSet<>();
    private final Set<Long> rejectAsked = new HashSet<>();
    private final Map<Long, Moment> acceptances = new HashMap<>();
    private final Map<Long, Long> firstAskedUs = new HashMap<>();
    private final Map<Long, Integer> highestCounts = new HashMap<>();

    /** When each delivery was asked for, by {@code offset/leader epoch/count}. */
    private final Map<String, Long> deliveries = new HashMap<>();

    /** The members that have sent any acknowledgement of an offset, as {@code offset/member}. */
    private final Set<String> acknowledgers = new HashSet<>();

    /** For the records that a member has received for the last time: the earliest time at which that lock can end. */
    private final Map<Long, Long> lastLockEndUs = new HashMap<>();

    private final Map<Long, Moment> archivals = new HashMap<>();

    /** When a member has first accepted or rejected each offset. */
    private final Map<Long, Long> finishAskedUs = new HashMap<>();

    /** When each delivery count was first logged, by {@code offset/count}. */
    private final Map<String, Moment> logged = new HashMap<>();

    private int stateEpoch = -1;
    private int leaderEpoch = -1;
    private long startOffset = -1;

    /**
     * The end of the offsets whose states a repeated initialization has wiped; -1 if there was none. Kafka's
     * {@code ShareCoordinatorShard.initializeState} accepts the same state epoch again, and does not fence the partition's
     * leader. So that leader may go on from its own state, or load an empty one and deliver these offsets again.
     */
    private long wipedBelow = -1;

    /**
     * The leader may have read the state of an earlier epoch. Its first write is then fenced, and it starts anew (Kafka's
     * {@code SharePartitionManager.fencedSharePartitionHandler}).
     */
    private boolean isInitializedAgain;

    /** The logged state of a record. */
    private record Cell(byte state, short count) {
        boolean isFinal() {
            return state == ACKNOWLEDGED || state == ARCHIVED;
        }

        boolean isLaterThan(@Nullable Cell other) {
            return other == null || count > other.count || (count == other.count && state > other.state);
        }
    }

    /** When a record became final, and under the leader of which epoch. */
    private record Moment(long atUs, int leaderEpoch) {}

    /** A batch of offsets with the same logged state; {@code lastOffset} is inclusive. */
    record Batch(long firstOffset, long lastOffset, byte state, short count) {}

    /**
     * Deliveries from one leader epoch on one broker have counts that rise.
     *
     * @param leaderEpoch null if it is not certain
     * @param askedEpoch the epoch in which the broker led when it was asked; null if it did not
     */
    record Delivery(
            String memberId,
            @Nullable Integer leaderEpoch,
            @Nullable Integer askedEpoch,
            long askedUs,
            short count) {}

    SharePartitionModel(ShareKey key, GroupOptions options, World world) {
        this.key = key;
        this.world = world;
        this.deliveryLimit = options.deliveryLimit;
        // The clock of a broker may run 2 % fast, and counts whole milliseconds.
        this.shortestLockUs = options.lockMs * World.MS * 97 / 100;
    }

    // --- what is logged

    void onSnapshot(int newStateEpoch, int newLeaderEpoch, long newStart, Iterable<Batch> batches) {
        require(newStateEpoch >= stateEpoch, "INV-77", "the state epoch goes back to " + newStateEpoch);
        boolean hasBegun = startOffset >= 0 || leaderEpoch > 0;
        if (hasBegun && newStateEpoch == stateEpoch && newLeaderEpoch == 0 && newStart == -1) {
            wipedBelow = highestCounts.keySet().stream().reduce(-1L, Math::max) + 1;
            startOffset = -1;
            cells.clear();
        }
        if (newStateEpoch > stateEpoch) {
            isInitializedAgain = stateEpoch >= 0;
            stateEpoch = newStateEpoch;
            startOffset = newStart;
            cells.clear();
            deliveries.clear();
            acceptances.clear();
            logged.clear();
        }
        TreeMap<Long, Cell> before = new TreeMap<>(cells);
        onUpdate(newLeaderEpoch, newStart, batches);
        TreeMap<Long, Cell> snapshot = new TreeMap<>();
        for (Batch batch : batches) {
            for (long offset = batch.firstOffset; offset <= batch.lastOffset; offset++) {
                snapshot.put(offset, new Cell(batch.state, batch.count));
            }
        }
        before.tailMap(Math.max(startOffset, 0), true)
                .forEach((offset, cell) -> require(
                        !cell.isLaterThan(snapshot.get(offset)),
                        "INV-78",
                        "a snapshot has lost " + cell + " of offset " + offset));
    }

    /** @param newStart the new start offset, or -1 if it is unchanged */
    void onUpdate(int newLeaderEpoch, long newStart, Iterable<Batch> batches) {
        // After a wipe, the records have epoch 0 until another leader reads the state.
        require(
                newLeaderEpoch == -1 || newLeaderEpoch >= leaderEpoch || (newLeaderEpoch == 0 && wipedBelow >= 0),
                "INV-77",
                "the leader epoch goes back from " + leaderEpoch + " to " + newLeaderEpoch);
        leaderEpoch = Math.max(leaderEpoch, newLeaderEpoch);
        batches.forEach(this::set);
        if (newStart == -1) {
            return;
        }
        require(newStart >= startOffset, "INV-68", "the start offset goes back to " + newStart);
        for (long offset = Math.max(startOffset, 0); startOffset >= 0 && offset < newStart; offset++) {
            Cell cell = cells.get(offset);
            // The end of its last lock archives a record, also if the write of that state fails (Kafka's
            // SharePartition.releaseAcquisitionLockOnTimeout).
            require(
                    offset,
                    (cell != null && cell.isFinal()) || mayLastLockBeOver(offset),
                    "INV-77",
                    "the start offset passes offset " + offset + ", which is " + cell);
        }
        startOffset = newStart;
        cells.headMap(newStart).clear();
    }

    private boolean mayLastLockBeOver(long offset) {
        return world.nowUs() >= lastLockEndUs(offset);
    }

    /** Returns the earliest end of a record's last lock. The answer with the last delivery may have been lost. */
    private long lastLockEndUs(long offset) {
        boolean mayBeLost = highestCounts.getOrDefault(offset, 0) >= deliveryLimit - 1;
        return lastLockEndUs.getOrDefault(
                offset, mayBeLost ? firstAskedUs.getOrDefault(offset, 0L) + shortestLockUs : Long.MAX_VALUE);
    }

    /**
     * Returns whether a leader may have given up the write of a final state that was stored nevertheless. It then takes the
     * record for acquired again (Kafka's {@code SharePartition.rollbackOrProcessStateUpdates}). A later leader reads the
     * final state, and a member whose acknowledgement has succeeded proves that the write has not failed.
     */
    private boolean mayBeRolledBack(long offset, Cell stored) {
        Long askedUs = finishAskedUs.get(offset);
        return askedUs != null
                && world.nowUs() >= askedUs + SHORTEST_FAILED_WRITE_US
                && logged.get(offset + "/" + stored.count).leaderEpoch == leaderEpoch
                && !acceptances.containsKey(offset);
    }

    /**
     * Returns whether a leader may have lost a delivery count: its write has failed, it was not stored by then, and the
     * leader has loaded the state again after the last session (Kafka's {@code SharePartitionManager.onGroupEmpty}).
     *
     * @param deliveredUs when the delivery with this count was asked for
     */
    private boolean mayCountBeLost(long offset, short count, long deliveredUs) {
        long failedUs = deliveredUs + SHORTEST_FAILED_WRITE_US;
        Moment stored = logged.get(offset + "/" + count);
        return world.nowUs() >= failedUs + shortestLockUs && (stored == null || stored.atUs >= failedUs);
    }

    /** Sets the state of a batch. A write that was overtaken may arrive later, and then changes nothing. */
    private void set(Batch batch) {
        require(batch.count <= deliveryLimit, "INV-80", "delivered too often: " + batch);
        Cell now = new Cell(batch.state, batch.count);
        for (long offset = Math.max(batch.firstOffset, startOffset); offset <= batch.lastOffset; offset++) {
            Cell before = cells.get(offset);
            if (!now.isLaterThan(before)) {
                continue;
            }
            require(
                    offset,
                    before == null || !before.isFinal() || mayBeRolledBack(offset, before),
                    "INV-77",
                    offset + " is " + before + ", and then " + now);
            boolean mayBe = now.state == ACKNOWLEDGED
                    ? acceptAsked.contains(offset)
                    : now.state != ARCHIVED || rejectAsked.contains(offset) || now.count >= deliveryLimit;
            require(mayBe, "INV-77", "offset " + offset + " is " + now + ", which no member has asked for");
            cells.put(offset, now);
            logged.putIfAbsent(offset + "/" + now.count, new Moment(world.nowUs(), leaderEpoch));
            highestCounts.merge(offset, (int) now.count, Math::max);
            if (now.state == ARCHIVED) {
                archivals.put(offset, new Moment(world.nowUs(), leaderEpoch));
            }
        }
    }

    // --- what members report

    void onDelivered(Delivery delivery, long firstOffset, long lastOffset) {
        require(delivery.count <= deliveryLimit, "INV-80", firstOffset + " is delivered too often: " + delivery);
        for (long offset = firstOffset; offset <= lastOffset; offset++) {
            if (delivery.count == deliveryLimit) {
                lastLockEndUs.merge(offset, delivery.askedUs + shortestLockUs, Math::min);
            }
            firstAskedUs.putIfAbsent(offset, delivery.askedUs);
            highestCounts.merge(offset, (int) delivery.count, Math::max);
            // A replaced leader delivers from its own state until one of its writes is fenced (Kafka's
            // SharePartition.acquire does not ask the coordinator).
            Moment accepted = acceptances.get(offset);
            require(
                    offset,
                    accepted == null
                            || accepted.atUs > delivery.askedUs
                            || (delivery.askedEpoch != null && delivery.askedEpoch < accepted.leaderEpoch),
                    "INV-78",
                    "offset " + offset + " was accepted and is delivered again: " + delivery);
            if (delivery.leaderEpoch != null && (startOffset >= 0 || !isInitializedAgain)) {
                Long earlierUs =
                        deliveries.put(offset + "/" + delivery.leaderEpoch + "/" + delivery.count, delivery.askedUs);
                require(
                        offset,
                        earlierUs == null || mayCountBeLost(offset, delivery.count, earlierUs),
                        "INV-68",
                        "offset " + offset + " has two holders: " + delivery);
            }
        }
    }

    /**
     * Checks that a leader has not archived records while their lock ran. The log alone does not show this, because the
     * end of a session also ends its locks.
     */
    void onStillHeld(HeldRecords records, long atUs) {
        Delivery delivery = records.delivery();
        for (long offset = records.firstOffset(); offset <= records.lastOffset(); offset++) {
            Moment archival = archivals.get(offset);
            // A late acknowledgement of an earlier delivery to the same member counts for this one (Kafka's
            // SharePartition.acknowledge compares only the member id).
            if (archival != null && !acknowledgers.contains(offset + "/" + delivery.memberId)) {
                require(
                        offset,
                        !Objects.equals(delivery.leaderEpoch, archival.leaderEpoch)
                                || archival.atUs >= Math.min(atUs, delivery.askedUs + shortestLockUs),
                        "INV-77",
                        "offset " + offset + " was archived while its lock ran: " + delivery);
            }
        }
    }

    void onAcknowledgeAsked(String memberId, long offset, byte type) {
        acknowledgers.add(offset + "/" + memberId);
        if (type == HeldRecords.ACCEPT || type == HeldRecords.REJECT) {
            finishAskedUs.putIfAbsent(offset, world.nowUs());
        }
        if (type == HeldRecords.ACCEPT) {
            acceptAsked.add(offset);
        } else if (type == HeldRecords.REJECT) {
            rejectAsked.add(offset);
        }
    }

    /**
     * Checks that an acknowledgement was stored before it was answered. It also succeeds, without an effect, if the
     * record is archived by then: another member has rejected it, or the lock of its last delivery has ended (Kafka's
     * {@code SharePartition.acknowledge} skips the offsets below the start offset).
     */
    void onAccepted(long offset) {
        Cell cell = cells.get(offset);
        if (offset < startOffset || (cell != null && cell.state == ACKNOWLEDGED)) {
            acceptances.putIfAbsent(offset, new Moment(world.nowUs(), leaderEpoch));
        } else {
            require(
                    offset,
                    (cell != null && cell.isFinal()) || mayLastLockBeOver(offset) || rejectAsked.contains(offset),
                    "INV-78",
                    "the acknowledgement of offset " + offset + " was answered before it was stored; it is " + cell);
        }
    }

    /** Returns the first record below an offset that is not final, or {@link #NONE}. */
    long firstOpen(long endOffset) {
        for (long offset = Math.max(Math.max(startOffset, wipedBelow), 0); offset < endOffset; offset++) {
            Cell cell = cells.get(offset);
            if (cell == null || !cell.isFinal()) {
                return offset;
            }
        }
        return NONE;
    }

    /** Checks a rule that needs the earlier states of an offset. */
    private void require(long offset, boolean holds, String rule, String what) {
        require(holds || offset < wipedBelow, rule, what);
    }

    private void require(boolean holds, String rule, String what) {
        if (!holds) {
            throw new InvariantViolation(
                    "[" + rule + "] Share partition " + key + " from " + startOffset + ": " + what);
        }
    }
}
