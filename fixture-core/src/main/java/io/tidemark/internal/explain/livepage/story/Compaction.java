package io.tidemark.internal.explain.livepage.story;

import io.tidemark.ClusterClock;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.explain.livepage.story.Story.Step;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** The story of a compacted log, before and after the cleaner has run. */
final class Compaction {
    private Compaction() {}

    static Story story() {
        return new Story(
                "Compaction",
                "The topic has cleanup.policy=compact, so it keeps the newest record of each key."
                        + " Its min.compaction.lag.ms is two days.",
                Story.Focus.RECORDS,
                topic -> topic.config("cleanup.policy", "compact")
                        .config("segment.ms", Long.toString(Story.PATIENCE.toMillis()))
                        .config(
                                "min.compaction.lag.ms",
                                Long.toString(Duration.ofDays(2).toMillis()))
                        .config(
                                "delete.retention.ms",
                                Long.toString(Duration.ofDays(7).toMillis())),
                Compaction::steps);
    }

    private static List<Step> steps(PartitionHandle partition) {
        ClusterClock clock = partition.cluster().clock();
        return List.of(
                new Step(
                        "write three states of three orders",
                        "The log has nine records for three keys. A write never replaces an earlier record.",
                        () -> {
                            for (String state : List.of("placed", "paid", "sent")) {
                                List.of("A", "B", "C").forEach(key -> LeaderWrite.send(partition, key, state));
                            }
                            expectOffsets(partition, LongStream.range(0, 9));
                        }),
                new Step("delete order B", "A deletion is one more record: a tombstone, whose value is null.", () -> {
                    LeaderWrite.send(partition, "B", null);
                    expectOffsets(partition, LongStream.range(0, 10));
                }),
                new Step(
                        "write order D a day later",
                        "Offset 10 begins a new segment, because segment.ms has passed. Only the segments"
                                + " before the newest one can be compacted.",
                        () -> {
                            clock.advance(Duration.ofDays(1));
                            LeaderWrite.send(partition, "D", "placed");
                            expectOffsets(partition, LongStream.range(0, 11));
                        }),
                new Step(
                        "let two days pass",
                        "The cleaner has left 4 of 11 records, the newest of each key. They keep their"
                                + " offsets and their order. The tombstone stays for delete.retention.ms, so that"
                                + " consumers learn of the deletion.",
                        () -> {
                            clock.advance(Duration.ofDays(2));
                            expectOffsets(partition, LongStream.of(6, 8, 9, 10));
                        }));
    }

    private static void expectOffsets(PartitionHandle partition, LongStream offsets) {
        Story.expect(
                "list of offsets",
                offsets.boxed().toList(),
                () -> partition.committedRecords().stream()
                        .map(ReplicaRecord::offset)
                        .toList());
    }
}
