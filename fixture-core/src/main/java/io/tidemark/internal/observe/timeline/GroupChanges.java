package io.tidemark.internal.observe.timeline;

import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies records of {@code __consumer_offsets} to the state of one group, and keeps each result. Not thread-safe. */
final class GroupChanges {
    private static final String EMPTY = "Empty";

    private final GroupState first;
    private final AssignmentTimeline assignments;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final SortedMap<String, Long> committed;
    private final List<GroupState> states = new ArrayList<>();
    /** The partitions whose last commit is in no state yet. They share one, because each state has a copy of all offsets. */
    private final Set<String> unkept = new HashSet<>();

    private int generation = -1;

    GroupChanges(GroupState first, TopicNames topics) {
        this.first = first;
        this.assignments = new AssignmentTimeline(topics);
        this.committed = new TreeMap<>(first.committed());
        first.members().forEach(member -> members.put(member.memberId(), member));
    }

    List<GroupState> states() {
        keepCommits();
        return states;
    }

    private void keepCommits() {
        if (!unkept.isEmpty()) {
            unkept.clear();
            keep(false);
        }
    }

    /** Takes a record that the first state includes. */
    void readEarlier(ReplicaRecord record) {
        assignments.read(record);
        beginsGeneration(record);
    }

    void read(ReplicaRecord record) {

        if (GroupTimeline.groupOf(record.key()) != null
                || AssignmentTimeline.leaver(record).isPresent()) {
            keepCommits();
        }
        // The records after it in its batch complete the change, for example when a static member is replaced.
        AssignmentTimeline.leaver(record).ifPresent(members::remove);
        assignments
                .read(record)
                .filter(each -> each.groupId().equals(first.groupId()))
                .ifPresent(each -> {
                    members.put(each.member().memberId(), each.member());
                    keep(false);
                });
        if (beginsGeneration(record)) {
            CoordinatorRecord group = CoordinatorRecord.of(record);
            if (group != null && group.type() == GroupTimeline.GROUP_KEY) {
                // While a classic group rebalances, its members have no partitions.
                members.clear();
                group.value(new GroupMetadataValue())
                        .members()
                        .forEach(each -> members.put(
                                each.memberId(),
                                new Member(each.memberId(), each.clientId(), -1, List.of(), List.of())));
            }
            keep(true);
        }
        if (record.transactionOutcome() == TransactionOutcome.PLAIN
                || record.transactionOutcome() == TransactionOutcome.COMMITTED) {
            for (OffsetCommit commit : GroupTimeline.commits(first.groupId(), "", List.of(record))) {
                if (unkept.contains(commit.partition())) {
                    keepCommits();
                }
                committed.put(commit.partition(), commit.offset());
                unkept.add(commit.partition());
            }
        }
    }

    /** The record of a group is also written without a rebalance, for example when a static member returns. */
    private boolean beginsGeneration(ReplicaRecord record) {
        CoordinatorRecord group = CoordinatorRecord.of(record);
        int before = generation;
        if (group != null && first.groupId().equals(GroupTimeline.groupOf(record.key()))) {
            generation = GroupTimeline.generation(group);
        }
        return generation != before;
    }

    private void keep(boolean rebalances) {
        String state = first.state();
        if (members.isEmpty()) {
            state = EMPTY;
        } else if (state.equals(EMPTY) || (rebalances && state.equals(GroupState.STABLE))) {
            state = switch (first.type()) {
                case GroupState.CLASSIC -> "CompletingRebalance";
                case GroupState.SHARE -> GroupState.STABLE;
                default -> "Reconciling";
            };
        }
        states.add(new GroupState(
                first.groupId(),
                first.coordinator(),
                first.type(),
                first.epochs(),
                state,
                first.protocol(),
                List.copyOf(members.values()),
                committed));
    }
}
