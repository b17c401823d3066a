package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.streams.MemberProfile.Endpoint;
import io.tidemark.broker.group.streams.MemberProfile.ProcessInfo;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.StreamsGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.StreamsGroupMemberMetadataValue;
import io.tidemark.broker.protocol.group.StreamsGroupTargetAssignmentMemberKey;
import io.tidemark.broker.protocol.group.StreamsGroupTargetAssignmentMemberValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The records about the members of a streams group. There are three of each member: its profile, its part of the target
 * assignment, and its progress.
 */
final class MemberRecords {
    private static final short VERSION = 0;

    private MemberRecords() {}

    // ---- the profile

    static CoordinatorRecord profile(String groupId, String memberId, MemberProfile profile) {
        ProcessInfo process = profile.process();
        Endpoint endpoint = process.endpoint();
        List<StreamsGroupMemberMetadataValue.KeyValue> tags = new ArrayList<>();
        process.tags()
                .forEach((key, value) -> tags.add(new StreamsGroupMemberMetadataValue.KeyValue()
                        .setKey(key)
                        .setValue(value)));
        StreamsGroupMemberMetadataValue value = new StreamsGroupMemberMetadataValue()
                .setInstanceId(profile.instanceId())
                .setRackId(profile.rackId())
                .setClientId(profile.clientId())
                .setClientHost(profile.clientHost())
                .setRebalanceTimeoutMs(profile.rebalanceTimeoutMs())
                .setTopologyEpoch(profile.topologyEpoch())
                .setProcessId(process.id())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new StreamsGroupMemberMetadataValue.Endpoint()
                                        .setHost(endpoint.host())
                                        .setPort(endpoint.port()))
                .setClientTags(tags);
        return new CoordinatorRecord(
                new StreamsGroupMemberMetadataKey().setGroupId(groupId).setMemberId(memberId), value, VERSION);
    }

    static MemberProfile read(StreamsGroupMemberMetadataValue value) {
        StreamsGroupMemberMetadataValue.Endpoint endpoint = value.userEndpoint();
        SortedMap<String, String> tags = new TreeMap<>();
        value.clientTags().forEach(tag -> tags.put(tag.key(), tag.value()));
        return new MemberProfile(
                value.instanceId(),
                value.rackId(),
                value.clientId(),
                value.clientHost(),
                value.rebalanceTimeoutMs(),
                value.topologyEpoch(),
                new ProcessInfo(
                        value.processId(),
                        endpoint == null ? null : new Endpoint(endpoint.host(), endpoint.port()),
                        tags));
    }

    // ---- the member's part of the target assignment

    static CoordinatorRecord target(String groupId, String memberId, Tasks tasks) {
        return new CoordinatorRecord(
                new StreamsGroupTargetAssignmentMemberKey().setGroupId(groupId).setMemberId(memberId),
                new StreamsGroupTargetAssignmentMemberValue()
                        .setActiveTasks(targets(tasks.active().keySet()))
                        .setStandbyTasks(targets(tasks.standby()))
                        .setWarmupTasks(targets(tasks.warmup())),
                VERSION);
    }

    private static List<StreamsGroupTargetAssignmentMemberValue.TaskIds> targets(Collection<TaskId> tasks) {
        return TaskLists.write(
                tasks,
                (subtopologyId, partitions) -> new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                        .setSubtopologyId(subtopologyId)
                        .setPartitions(partitions));
    }

    static Tasks read(StreamsGroupTargetAssignmentMemberValue value) {
        return Tasks.of(
                targetTasks(value.activeTasks()), targetTasks(value.standbyTasks()), targetTasks(value.warmupTasks()));
    }

    private static SortedSet<TaskId> targetTasks(List<StreamsGroupTargetAssignmentMemberValue.TaskIds> lists) {
        return TaskLists.read(
                lists,
                StreamsGroupTargetAssignmentMemberValue.TaskIds::subtopologyId,
                StreamsGroupTargetAssignmentMemberValue.TaskIds::partitions);
    }

    // ---- the progress

    static CoordinatorRecord progress(String groupId, String memberId, MemberProgress progress) {
        Tasks assigned = progress.assigned();
        Tasks revoking = progress.revoking();
        return new CoordinatorRecord(
                new StreamsGroupCurrentMemberAssignmentKey().setGroupId(groupId).setMemberId(memberId),
                new StreamsGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(progress.epoch())
                        .setPreviousMemberEpoch(progress.previousEpoch())
                        .setState(progress.state().code())
                        .setActiveTasks(withEpochs(assigned.active()))
                        .setStandbyTasks(lists(assigned.standby()))
                        .setWarmupTasks(lists(assigned.warmup()))
                        .setActiveTasksPendingRevocation(withEpochs(revoking.active()))
                        .setStandbyTasksPendingRevocation(lists(revoking.standby()))
                        .setWarmupTasksPendingRevocation(lists(revoking.warmup())),
                VERSION);
    }

    private static List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> lists(Collection<TaskId> tasks) {
        return TaskLists.write(
                tasks,
                (subtopologyId, partitions) -> new StreamsGroupCurrentMemberAssignmentValue.TaskIds()
                        .setSubtopologyId(subtopologyId)
                        .setPartitions(partitions));
    }

    private static List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> withEpochs(SortedMap<TaskId, Integer> tasks) {
        List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> lists = lists(tasks.keySet());
        for (StreamsGroupCurrentMemberAssignmentValue.TaskIds list : lists) {
            list.setAssignmentEpochs(list.partitions().stream()
                    .map(partition -> tasks.getOrDefault(new TaskId(list.subtopologyId(), partition), 0))
                    .toList());
        }
        return lists;
    }

    static MemberProgress read(StreamsGroupCurrentMemberAssignmentValue value) {
        int epoch = value.memberEpoch();
        return new MemberProgress(
                epoch,
                value.previousMemberEpoch(),
                MemberState.of(value.state()),
                new Tasks(epochs(value.activeTasks(), epoch), tasks(value.standbyTasks()), tasks(value.warmupTasks())),
                new Tasks(
                        epochs(value.activeTasksPendingRevocation(), epoch),
                        tasks(value.standbyTasksPendingRevocation()),
                        tasks(value.warmupTasksPendingRevocation())));
    }

    private static SortedSet<TaskId> tasks(List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> lists) {
        return TaskLists.read(
                lists,
                StreamsGroupCurrentMemberAssignmentValue.TaskIds::subtopologyId,
                StreamsGroupCurrentMemberAssignmentValue.TaskIds::partitions);
    }

    /** @param memberEpoch the epoch of tasks whose own epoch an older coordinator has not written */
    private static SortedMap<TaskId, Integer> epochs(
            List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> lists, int memberEpoch) {
        SortedMap<TaskId, Integer> epochs = new TreeMap<>();
        for (StreamsGroupCurrentMemberAssignmentValue.TaskIds list : lists) {
            List<Integer> logged = list.assignmentEpochs();
            for (int i = 0; i < list.partitions().size(); i++) {
                int epoch = logged == null || i >= logged.size() ? Math.max(memberEpoch, 0) : logged.get(i);
                epochs.put(new TaskId(list.subtopologyId(), list.partitions().get(i)), epoch);
            }
        }
        return epochs;
    }

    // ---- tombstones

    /** Creates the records that delete a member. */
    static List<CoordinatorRecord> tombstones(String groupId, String memberId) {
        return List.of(
                new CoordinatorRecord(
                        new StreamsGroupCurrentMemberAssignmentKey()
                                .setGroupId(groupId)
                                .setMemberId(memberId),
                        null,
                        VERSION),
                new CoordinatorRecord(
                        new StreamsGroupTargetAssignmentMemberKey()
                                .setGroupId(groupId)
                                .setMemberId(memberId),
                        null,
                        VERSION),
                new CoordinatorRecord(
                        new StreamsGroupMemberMetadataKey().setGroupId(groupId).setMemberId(memberId), null, VERSION));
    }
}
