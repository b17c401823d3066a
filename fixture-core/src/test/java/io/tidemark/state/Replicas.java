package io.tidemark.state;

import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;

/** Creates replicas of {@code orders-0} for tests without a cluster. */
public final class Replicas {
    private Replicas() {}

    public static ReplicaSnapshot leader(int leaderEpoch, long start, long end, long highWatermark, long stable) {
        return replica(true, leaderEpoch, start, end, highWatermark, stable);
    }

    public static ReplicaSnapshot follower(int leaderEpoch, long start, long end, long highWatermark, long stable) {
        return replica(false, leaderEpoch, start, end, highWatermark, stable);
    }

    private static ReplicaSnapshot replica(
            boolean isLeader, int leaderEpoch, long start, long end, long highWatermark, long stable) {
        return new ReplicaSnapshot(
                new TopicPartition("orders", 0),
                Uuid.ZERO,
                isLeader,
                leaderEpoch,
                List.of(),
                highWatermark,
                stable,
                start,
                end,
                false,
                Map.of(),
                ReplicaSnapshot.UNKNOWN_RECOVERY_POINT);
    }
}
