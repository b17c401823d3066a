package io.tidemark.internal.explain.livepage.story;

import io.tidemark.PartitionHandle;
import io.tidemark.internal.explain.livepage.story.Story.Step;
import java.util.List;

/** The story of a consumer group (KIP-848) whose members come and go. */
final class Rebalances {
    private Rebalances() {}

    static Story story() {
        return new Story(
                "Partition assignment",
                "The group billing will read six partitions, with the consumer protocol of KIP-848."
                        + " Its members send heartbeats only when you go to the next part.",
                Story.Focus.GROUPS,
                topic -> topic.partitions(6),
                Rebalances::steps);
    }

    private static List<Step> steps(PartitionHandle partition) {
        GroupMembers members = new GroupMembers(partition.cluster());
        return List.of(
                new Step("ann joins", "The only member gets all six partitions.", () -> {
                    members.join("ann");
                    members.settle(6);
                }),
                new Step(
                        "bob joins",
                        "The target is three partitions each, but bob has none yet. A partition never has"
                                + " two owners, so ann must give them up first.",
                        () -> {
                            members.join("bob");
                            members.expect(6, 0);
                        }),
                new Step(
                        "both send heartbeats",
                        "ann has given up three partitions, and then bob got them. ann could read her other"
                                + " three all the time.",
                        () -> {
                            members.settle(3, 3);
                        }),
                new Step(
                        "cat joins",
                        "Each member has two partitions. Only two have moved: one from ann, and one from" + " bob.",
                        () -> {
                            members.join("cat");
                            members.settle(2, 2, 2);
                        }),
                new Step("ann leaves", "bob and cat keep what they had, and each gets one of ann's partitions.", () -> {
                    members.leave("ann");
                    members.settle(3, 3);
                }));
    }
}
