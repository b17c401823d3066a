package io.tidemark.broker.group.assignment;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The target assignment of a group, which its members reach step by step. Changes only in replay.
 *
 * @param <A> what a member can have, for example partitions
 */
public final class TargetAssignment<A> {
    /** The epoch of a group's first target assignment, which is empty. A member's first epoch is therefore 2. */
    public static final int FIRST_EPOCH = 1;

    private final SortedMap<String, A> byMember = new TreeMap<>();
    private final A empty;
    private int epoch = FIRST_EPOCH;
    private long timestampMs;

    /** @param empty the part of a member that has nothing */
    public TargetAssignment(A empty) {
        this.empty = empty;
    }

    public TargetAssignment<A> copy() {
        TargetAssignment<A> copy = new TargetAssignment<>(empty);
        copy.byMember.putAll(byMember);
        copy.replayEpoch(epoch, timestampMs);
        return copy;
    }

    /** Returns the group epoch for which this assignment was computed. */
    public int epoch() {
        return epoch;
    }

    /** Returns a member's part; empty if it has none. */
    public A of(String memberId) {
        return byMember.getOrDefault(memberId, empty);
    }

    public SortedMap<String, A> byMember() {
        return Collections.unmodifiableSortedMap(byMember);
    }

    public void replayEpoch(int newEpoch, long newTimestampMs) {
        epoch = newEpoch;
        timestampMs = newTimestampMs;
    }

    public void replayMember(String memberId, A assignment) {
        byMember.put(memberId, assignment);
    }

    public void removeMember(String memberId) {
        byMember.remove(memberId);
    }

    /**
     * Returns whether the next assignment may be computed. Changes that follow each other within the interval cause
     * only one new assignment (KIP-1263).
     */
    public boolean mayBeReplaced(int assignmentIntervalMs, long nowMs) {
        return timestampMs == 0 || assignmentIntervalMs == 0 || nowMs >= timestampMs + assignmentIntervalMs;
    }

    @Override
    public String toString() {
        return "target assignment of epoch " + epoch + " " + byMember;
    }
}
