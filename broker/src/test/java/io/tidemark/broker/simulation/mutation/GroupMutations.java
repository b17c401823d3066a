package io.tidemark.broker.simulation.mutation;

import io.tidemark.broker.simulation.group.GroupOptions;
import java.util.List;
import java.util.stream.Stream;

/** The mutations that remove a rule of groups. Only runs with groups can detect them. */
final class GroupMutations {
    private GroupMutations() {}

    /** Returns whether the run of a seed can detect a mutation: one of groups needs a run that has some. */
    static boolean mayShow(Mutation mutation, long seed) {
        return StreamsMutations.ALL.contains(mutation)
                ? GroupOptions.hasStreamsGroup(seed)
                : !ALL.contains(mutation) || GroupOptions.isDrawn(seed);
    }

    private static final List<Mutation> OTHERS = List.of(
            // --- consumer groups
            new Mutation(
                    "a partition is assigned before its owner has released it",
                    "INV-69",
                    "group/consumer/Reconciliation",
                    "if (group.isOwned(topicId, partition) && !now.revoking().contains(topicId, partition)) {",
                    "if (false) {"),
            new Mutation(
                    "a member gets the next epoch before it has revoked its partitions",
                    "INV-69",
                    "group/consumer/Reconciliation",
                    "if (!revoked.isEmpty() && stillOwns(revoked)) {",
                    "if (false) {"),
            new Mutation(
                    "the owners of partitions are not restored from the log",
                    "INV-69",
                    "group/consumer/ConsumerGroup",
                    "        owners.add(member);\n",
                    ""),
            new Mutation(
                    "a member that leaves does not raise the group epoch",
                    "INV-53",
                    "group/consumer/Departures",
                    "int epoch = group.epoch() + 1;",
                    "int epoch = group.epoch();"),
            new Mutation(
                    "a new assignment does not wait for the group epoch",
                    "INV-70",
                    "group/consumer/GroupUpdates",
                    "return new Target(groupEpoch, next",
                    "return new Target(groupEpoch + 1, next"),
            new Mutation(
                    "a member with a stale epoch commits offsets",
                    "INV-57",
                    "group/assignment/MemberFence",
                    "return ownedSince == null || committer.generation() < ownedSince ? staleEpoch(member) :"
                            + " ErrorCode.NONE;",
                    "return ErrorCode.NONE;"),
            new Mutation(
                    "a member that was expelled commits offsets",
                    "INV-57",
                    "group/assignment/MemberFence",
                    "            return ErrorCode.UNKNOWN_MEMBER_ID;\n        }\n        if (!committer.isInTransaction()\n",
                    "            return ErrorCode.NONE;\n        }\n        if (!committer.isInTransaction()\n"),
            new Mutation(
                    "members are never expelled",
                    "INV-54",
                    "group/shared/Sessions",
                    "            contacts.remove(session);\n            return session;",
                    "            contacts.remove(session);\n            return null;"),
            new Mutation(
                    "a group that takes members of the consumer protocol forgets its assignment",
                    "INV-74",
                    "group/consumer/Upgrades",
                    "OwnedPartitions.of(assignment, classic.generation()),",
                    "OwnedPartitions.NONE,"),
            new Mutation(
                    "a group without members of the consumer protocol loses its epoch",
                    "INV-53",
                    "group/classic/ClassicGroup",
                    "group.generation = migrating.generation();",
                    "group.generation = 0;"),
            // --- classic groups
            new Mutation(
                    "a member of an older generation commits offsets",
                    "INV-53",
                    "group/classic/CommitRules",
                    "if (committer.generation() != group.generation()) {",
                    "if (false) {"),
            new Mutation(
                    "a rebalance does not begin a new generation",
                    "INV-53",
                    "group/classic/ClassicGroup",
                    "        generation++;\n",
                    "        generation = Math.max(generation, 1);\n"),
            new Mutation(
                    "classic groups are not restored from the log",
                    "INV-53",
                    "group/classic/ClassicReplay",
                    "groups.put(ClassicRecords.restored(groupId, value));",
                    ""),
            // --- offsets
            new Mutation(
                    "only the first offset of a partition is kept",
                    "INV-58",
                    "group/offset/OffsetStore",
                    "        put(latest, groupId, partition, value);",
                    "        if (!latest(groupId).containsKey(partition)) { put(latest, groupId, partition, value); }"),
            // --- share groups
            new Mutation(
                    "records are delivered while another member holds them",
                    "INV-68",
                    "share/partition/Delivery",
                    "return state == RecordState.AVAILABLE;",
                    "return state == RecordState.AVAILABLE || isAcquired();"),
            new Mutation(
                    "the start offset passes records that a member holds",
                    "INV-77",
                    "share/partition/SharePartition",
                    "            if (!range.delivery().state().isFinal()) {\n                break;",
                    "            if (range.delivery().isAvailable()) {\n                break;"),
            new Mutation(
                    "the start offset passes a record whose last lock still runs",
                    "INV-77",
                    "share/partition/SharePartition",
                    "return new AcknowledgeResult(ErrorCode.NONE, change.build());",
                    "for (Range first : deliveries.within(startOffset, startOffset)) {\n"
                            + "if (!change.batches.isEmpty() && first.delivery().isAcquiredBy(memberId)\n"
                            + "&& first.delivery().count() >= settings.deliveryCountLimit()) {\n"
                            + "onLogStart(startOffset + 1); } }\n"
                            + "return new AcknowledgeResult(ErrorCode.NONE, change.build());"),
            new Mutation(
                    "the last lock of a record ends early",
                    "INV-77",
                    "share/partition/SharePartition",
                    "delivery.lockEndMs() <= nowMs,",
                    "(delivery.lockEndMs() <= nowMs || delivery.count() >= settings.deliveryCountLimit()),"),
            new Mutation(
                    "the delivery count is not stored",
                    "INV-77",
                    "share/partition/SharePartition",
                    "batches.add(new StateBatch(first, last, to.id(), from.count()));",
                    "batches.add(new StateBatch(first, last, to.id(), (short) 1));"),
            new Mutation(
                    "released records are given up before the delivery limit",
                    "INV-80",
                    "share/partition/Delivery",
                    "return count >= settings.deliveryCountLimit() ?",
                    "return count >= 1 ?"),
            new Mutation(
                    "records are delivered beyond the delivery limit",
                    "INV-80",
                    "share/partition/Delivery",
                    "return count >= settings.deliveryCountLimit() ?",
                    "return count >= 100 ?"),
            new Mutation(
                    "an acknowledgement is answered before it is stored",
                    "INV-78",
                    "api/share/LedSharePartition",
                    "            store(loaded, result.change(), done);",
                    "            store(loaded, result.change(), error -> {});\n            done.accept(ErrorCode.NONE);"),
            new Mutation(
                    "a new leader ignores the stored states",
                    "INV-78",
                    "api/share/LedSharePartition",
                    "new SharePartition(startOffset, state.batches())",
                    "new SharePartition(startOffset, java.util.List.of())"),
            new Mutation(
                    "a snapshot of a share partition has no states",
                    "INV-78",
                    "share/state/ShareRecords",
                    "for (StateBatch batch : state.batches()) {",
                    "for (StateBatch batch : List.<StateBatch>of()) {"));

    static final List<Mutation> ALL =
            Stream.concat(OTHERS.stream(), StreamsMutations.ALL.stream()).toList();
}
