package io.tidemark.broker.replication;

import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.doors.NodeDoors;
import java.util.ArrayDeque;
import java.util.Queue;

/** Lets the appends to one replica wait for a slow disk in the order of their arrival, as the lock of a log does in Kafka. */
public final class AppendQueue {

    private final HostedPartition partition;
    private final NodeDoors doors;
    private final Queue<Runnable> waiting = new ArrayDeque<>(0);

    AppendQueue(HostedPartition partition, NodeDoors doors) {
        this.partition = partition;
        this.doors = doors;
    }

    /** Returns false if {@link #whenWritable} is sure to run its task during the call. */
    public boolean mayWait() {
        return !waiting.isEmpty() || (doors.disk().hasSlowWrites() && partition.isLeader());
    }

    /** Runs a task that appends as the leader. By then, the replica may have another role or be deleted. */
    public void whenWritable(Runnable task) {
        waiting.add(task);
        if (waiting.size() == 1) {
            serve();
        }
    }

    private void serve() {
        while (!waiting.isEmpty()) {
            DiskWait wait = partition.isLeader() ? nextWait() : DiskWait.NONE;
            if (!wait.isNone()) {
                wait.then(doors.loop(), () -> {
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
            waiting.element().run();
        } finally {
            waiting.poll();
        }
    }

    /** Drops the waiting appends, because the log is about to be closed. */
    void close() {
        waiting.clear();
    }

    /** Returns the wait for one append that does not pass this queue. */
    DiskWait nextWait() {
        return doors.disk().hasSlowWrites()
                ? doors.disk().beforeWrite(partition.log().reader().activeFile())
                : DiskWait.NONE;
    }
}
