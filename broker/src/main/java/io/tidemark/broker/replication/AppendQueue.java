package io.tidemark.broker.replication;

import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.doors.NodeDoors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Lets the appends to one replica wait for a slow disk, and with them the work that Kafka's locks hold up:
 *
 * <ul>
 *   <li>The lock of the log keeps the appends in the order of their arrival.
 *   <li>The lock of a segment's file keeps its records from being sent during an append.
 *   <li>The lock of the partition makes a new leader epoch wait for the appends that have arrived. Later appends and all
 *       fetches wait for that epoch.
 * </ul>
 */
public final class AppendQueue {

    private final HostedPartition partition;
    private final NodeDoors doors;
    private final Queue<Turn> waiting = new ArrayDeque<>(0);
    private final List<Runnable> afterWrite = new ArrayList<>(0);
    private int writesUnderWay;

    /** The tasks that wait for a new leader epoch; null if no epoch waits. */
    private @Nullable List<Runnable> afterNewEpoch;

    private record Turn(Runnable task, boolean isAppend) {}

    AppendQueue(HostedPartition partition, NodeDoors doors) {
        this.partition = partition;
        this.doors = doors;
    }

    /** Returns false if {@link #whenWritable} is sure to run its task during the call. */
    public boolean mayWait() {
        return !waiting.isEmpty() || (doors.disk().hasSlowWrites() && partition.isLeader());
    }

    /** Runs a task that appends as the leader. If a new leader epoch is ahead of it, the replica may have another role by then. */
    public void whenWritable(Runnable task) {
        waiting.add(new Turn(task, true));
        if (waiting.size() == 1) {
            serve();
        }
    }

    private void serve() {
        while (!waiting.isEmpty()) {
            if (!waiting.element().isAppend()) {
                runFirst();
                continue;
            }
            DiskWait wait = partition.isLeader() ? nextWait() : DiskWait.NONE;
            if (!wait.isNone()) {
                write(wait, () -> {
                    if (!waiting.isEmpty()) {
                        runFirst();
                        serve();
                    }
                });
                return;
            }
            runFirst();
        }
    }

    /** The task stays in the queue while it runs, so that one that it adds comes after the others. */
    private void runFirst() {
        try {
            waiting.element().task().run();
        } finally {
            waiting.poll();
        }
    }

    /** Keeps the active segment busy for the time of a wait, and then runs the task that appends to it. */
    void write(DiskWait wait, Runnable task) {
        writesUnderWay++;
        wait.then(doors.loop(), () -> {
            writesUnderWay--;
            List<Runnable> released = List.copyOf(afterWrite);
            afterWrite.clear();
            released.forEach(Runnable::run);
            task.run();
        });
    }

    boolean isWriting() {
        return writesUnderWay > 0;
    }

    /** Runs a task at the end of the append that is under way. Requires {@link #isWriting}. */
    void afterWrite(Runnable task) {
        afterWrite.add(task);
    }

    /**
     * Makes a new leader epoch wait for the leader's appends that have arrived.
     *
     * @param change applies the newest metadata, so it is dropped if an earlier change is still waiting
     * @return false if there is nothing to wait for; the change is then left to the caller
     */
    boolean holdsBackNewEpoch(Runnable change) {
        if (afterNewEpoch == null && !waiting.isEmpty() && partition.isLeader()) {
            List<Runnable> held = new ArrayList<>();
            afterNewEpoch = held;
            Runnable task = () -> {
                afterNewEpoch = null;
                change.run();
                held.forEach(Runnable::run);
            };
            waiting.add(new Turn(task, false));
        }
        return afterNewEpoch != null;
    }

    /** Makes a task wait for the new leader epoch that is held back. Returns false, and drops the task, if there is none. */
    public boolean holdsUntilNewEpoch(Runnable task) {
        if (afterNewEpoch == null) {
            return false;
        }
        afterNewEpoch.add(task);
        return true;
    }

    /** Drops the waiting work, because the log is about to be closed. */
    void close() {
        waiting.clear();
        afterWrite.clear();
    }

    /** Returns the wait for one append that does not pass this queue. */
    DiskWait nextWait() {
        return doors.disk().hasSlowWrites()
                ? doors.disk().beforeWrite(partition.log().reader().activeFile())
                : DiskWait.NONE;
    }
}
