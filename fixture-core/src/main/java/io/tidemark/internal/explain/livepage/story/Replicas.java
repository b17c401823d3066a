package io.tidemark.internal.explain.livepage.story;

import io.tidemark.PartitionHandle;
import io.tidemark.requests.RequestFault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Writes to a partition on the brokers 1, 2 and 3, and holds its followers back. */
final class Replicas {
    private final PartitionHandle partition;
    private final Map<Integer, RequestFault> stalls = new ConcurrentHashMap<>();

    Replicas(PartitionHandle partition) {
        this.partition = partition;
    }

    void write(int... orderNumbers) {
        for (int number : orderNumbers) {
            LeaderWrite.send(partition, "order-" + number, "placed");
        }
    }

    void stall(int followerId) {
        stalls.computeIfAbsent(
                followerId,
                id -> partition
                        .cluster()
                        .requests()
                        .replicationOf(id)
                        .topic(partition.topic())
                        .stall());
    }

    void release(int followerId) {
        Objects.requireNonNull(stalls.get(followerId)).heal();
    }

    /** Waits for the log end offsets of the three brokers, and for the leader's high watermark. */
    void expect(List<Integer> logEndOffsets, long highWatermark) {
        Story.expect(
                "end of the logs",
                logEndOffsets,
                () -> Stream.of(1, 2, 3)
                        .map(id -> (int) partition.logEndOffset(id))
                        .toList());
        Story.expect("high watermark", highWatermark, partition::highWatermark);
    }
}
