package io.tidemark.internal.explain.livepage.story;

import io.tidemark.PartitionHandle;
import io.tidemark.internal.explain.livepage.story.Story.Step;
import java.util.List;

/** The story of a follower that falls behind, leaves the ISR and returns. */
final class StalledFollower {
    private StalledFollower() {}

    static Story story() {
        return new Story(
                "A stalled follower",
                "Broker 1 leads orders-0, and the brokers 2 and 3 copy its log. All three are"
                        + " in-sync replicas (the ISR), and min.insync.replicas is 2.",
                Story.Focus.PARTITIONS,
                topic -> topic.replicas(0, 1, 2, 3).config("min.insync.replicas", "2"),
                StalledFollower::steps);
    }

    private static List<Step> steps(PartitionHandle partition) {
        Replicas replicas = new Replicas(partition);
        return List.of(
                new Step(
                        "write three records",
                        "Every replica has the records, so the high watermark is 3: they are committed, and"
                                + " consumers can read them.",
                        () -> {
                            replicas.write(1, 2, 3);
                            replicas.expect(List.of(3, 3, 3), 3);
                        }),
                new Step(
                        "stall broker 3 and write two more",
                        "Two logs end at 5, but the high watermark stays at 3. It waits for every replica"
                                + " in the ISR, not just for min.insync.replicas of them. A producer with acks=all"
                                + " would wait too.",
                        () -> {
                            replicas.stall(3);
                            replicas.write(4, 5);
                            replicas.expect(List.of(5, 5, 3), 3);
                        }),
                new Step(
                        "let replica.lag.time.max.ms pass",
                        "Broker 3 was behind for too long, so the leader had it removed from the ISR. The"
                                + " other two have everything, and the high watermark is 5.",
                        () -> {
                            partition.cluster().clock().advance(Story.PATIENCE.multipliedBy(2));
                            Story.expect("ISR", List.of(1, 2), partition::isr);
                            replicas.expect(List.of(5, 5, 3), 5);
                        }),
                new Step(
                        "end the stall",
                        "Broker 3 has fetched what it lacked and is in the ISR again. No record was lost.",
                        () -> {
                            replicas.release(3);
                            replicas.expect(List.of(5, 5, 5), 5);
                            Story.expect("ISR", List.of(1, 2, 3), partition::isr);
                        }));
    }
}
