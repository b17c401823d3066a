package io.tidemark.internal.explain.livepage.story;

import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.explain.livepage.story.Story.Step;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** The story of how the high watermark and the last stable offset follow the end of a log. */
final class WatermarkTimeline {
    private WatermarkTimeline() {}

    static Story story() {
        return new Story(
                "The high watermark",
                "Between a write and its commit lie only milliseconds. This story holds the"
                        + " followers back, to show each moment.",
                Story.Focus.PARTITIONS,
                topic -> topic.replicas(0, 1, 2, 3),
                WatermarkTimeline::steps);
    }

    private static List<Step> steps(PartitionHandle partition) {
        Replicas replicas = new Replicas(partition);
        AtomicReference<OpenTransaction> open = new AtomicReference<>();
        return List.of(
                new Step(
                        "write two records to the leader",
                        "The leader's log ends at 2, and a producer with acks=1 has its answer. The high"
                                + " watermark is 0: no consumer sees the records, and a new leader would not have"
                                + " them.",
                        () -> {
                            replicas.stall(2);
                            replicas.stall(3);
                            replicas.write(1, 2);
                            replicas.expect(List.of(2, 0, 0), 0);
                        }),
                new Step(
                        "let broker 2 fetch",
                        "A majority has the records, but the high watermark is still 0. It is the smallest"
                                + " log end offset in the ISR.",
                        () -> {
                            replicas.release(2);
                            replicas.expect(List.of(2, 2, 0), 0);
                        }),
                new Step(
                        "let broker 3 fetch",
                        "Broker 3 has asked for offset 2, which tells the leader that it has everything"
                                + " below. The high watermark is 2, and the followers learn it from the answer to a"
                                + " fetch.",
                        () -> {
                            replicas.release(3);
                            replicas.expect(List.of(2, 2, 2), 2);
                        }),
                new Step(
                        "write two records in a transaction",
                        "The high watermark is 4, but the last stable offset stays at 2, where the open"
                                + " transaction begins. Consumers with read_committed stop there.",
                        () -> {
                            open.set(partition
                                    .cluster()
                                    .transactions()
                                    .open("payments", partition, Story.PATIENCE, List.of("debit", "credit")));
                            replicas.expect(List.of(4, 4, 4), 4);
                            Story.expect("last stable offset", 2L, partition::lastStableOffset);
                        }),
                new Step(
                        "commit it",
                        "The commit marker takes offset 4. The log end, the high watermark and the last"
                                + " stable offset are all 5.",
                        () -> {
                            Objects.requireNonNull(open.get()).commit();
                            replicas.expect(List.of(5, 5, 5), 5);
                            Story.expect("last stable offset", 5L, partition::lastStableOffset);
                        }));
    }
}
