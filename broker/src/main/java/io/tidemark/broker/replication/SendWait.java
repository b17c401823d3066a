package io.tidemark.broker.replication;

import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.log.BatchSlice;
import java.util.ArrayList;
import java.util.List;

/** What the records of one response wait for on a slow disk: first their reads, then the appends to their segments. */
public final class SendWait {
    private final HostedPartitions partitions;
    private final List<AppendQueue> busy = new ArrayList<>(0);
    private DiskWait reads = DiskWait.NONE;

    public SendWait(HostedPartitions partitions) {
        this.partitions = partitions;
    }

    /** Announces that records of a replica are to be sent. */
    public void add(HostedPartition partition, BatchSlice records) {
        reads = reads.plus(records.beforeSend());
        if (partition.appends().isWriting()
                && records.isIn(partition.log().reader().activeFile())) {
            busy.add(partition.appends());
        }
    }

    /** Sends the response when the wait is over, and during this call if there is none. */
    public void then(Runnable send) {
        then(() -> {}, send);
    }

    /** @param afterSlowReads runs when the reads are over, if they were slow */
    public void then(Runnable afterSlowReads, Runnable send) {
        if (reads.isNone()) {
            afterAppends(0, send);
        } else {
            partitions.after(reads, () -> {
                afterSlowReads.run();
                afterAppends(0, send);
            });
        }
    }

    private void afterAppends(int from, Runnable send) {
        for (int i = from; i < busy.size(); i++) {
            if (busy.get(i).isWriting()) {
                int next = i + 1;
                busy.get(i).afterWrite(() -> afterAppends(next, send));
                return;
            }
        }
        send.run();
    }
}
