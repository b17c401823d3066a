package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.streams.MemberProfile.Endpoint;
import io.tidemark.broker.group.streams.MemberProfile.ProcessInfo;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.group.StreamsGroupTopologyValue;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.Assignment;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.KeyValue;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.Member;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.TaskOffset;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/** Builds the responses to StreamsGroupDescribe. */
final class StreamsViews {
    private StreamsViews() {}

    static DescribedGroup notFound(String groupId) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                .setErrorMessage("Group " + groupId + " is not a streams group.");
    }

    static DescribedGroup describe(StreamsGroup group) {
        return new DescribedGroup()
                .setGroupId(group.id())
                .setGroupState(group.stateText())
                .setGroupEpoch(group.metadata().epoch())
                .setAssignmentEpoch(group.target().epoch())
                .setAssignorName(StickyTaskAssignor.NAME)
                .setMembers(group.members().byId().values().stream()
                        .map(member -> describe(group, member))
                        .toList());
    }

    // ---- the topology

    static StreamsGroupDescribeResponse.Topology describe(Topology topology, TopicPlan plan) {
        return new StreamsGroupDescribeResponse.Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(topology.subtopologies().values().stream()
                        .map(part -> new Subtopology()
                                .setSubtopologyId(part.subtopologyId())
                                .setSourceTopics(sorted(part.sourceTopics()))
                                .setRepartitionSinkTopics(sorted(part.repartitionSinkTopics()))
                                .setStateChangelogTopics(topics(part.stateChangelogTopics(), plan))
                                .setRepartitionSourceTopics(topics(part.repartitionSourceTopics(), plan)))
                        .toList());
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().sorted().toList();
    }

    private static List<TopicInfo> topics(List<StreamsGroupTopologyValue.TopicInfo> topics, TopicPlan plan) {
        List<TopicInfo> described = new ArrayList<>();
        for (StreamsGroupTopologyValue.TopicInfo topic : topics) {
            Integer count = plan.isReady() ? plan.partitionCounts().get(topic.name()) : null;
            described.add(new TopicInfo()
                    .setName(topic.name())
                    .setPartitions(count == null ? topic.partitions() : count)
                    .setReplicationFactor(topic.replicationFactor())
                    .setTopicConfigs(topic.topicConfigs().stream()
                            .map(config -> new KeyValue().setKey(config.key()).setValue(config.value()))
                            .toList()));
        }
        described.sort(Comparator.comparing(TopicInfo::name));
        return described;
    }

    // ---- the members

    private static Member describe(StreamsGroup group, StreamsMember member) {
        MemberProfile profile = member.profile();
        ProcessInfo process = profile.process();
        Endpoint endpoint = process.endpoint();
        TaskOffsets offsets = group.live().offsetsOf(member.id());
        List<KeyValue> tags = new ArrayList<>();
        process.tags()
                .forEach((key, value) -> tags.add(new KeyValue().setKey(key).setValue(value)));
        return new Member()
                .setMemberId(member.id())
                .setMemberEpoch(member.epoch())
                .setInstanceId(profile.instanceId())
                .setRackId(profile.rackId())
                .setClientId(profile.clientId())
                .setClientHost(profile.clientHost())
                .setTopologyEpoch(profile.topologyEpoch())
                .setProcessId(process.id())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new StreamsGroupDescribeResponse.Endpoint()
                                        .setHost(endpoint.host())
                                        .setPort(endpoint.port()))
                .setClientTags(tags)
                .setTaskOffsets(offsets(offsets.restored()))
                .setTaskEndOffsets(offsets(offsets.end()))
                .setAssignment(assignment(member.assigned()))
                .setTargetAssignment(assignment(group.target().of(member.id())));
    }

    private static List<TaskOffset> offsets(SortedMap<TaskId, Long> offsets) {
        List<TaskOffset> described = new ArrayList<>();
        offsets.forEach((task, offset) -> described.add(new TaskOffset()
                .setSubtopologyId(task.subtopologyId())
                .setPartition(task.partition())
                .setOffset(offset)));
        return described;
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment()
                .setActiveTasks(lists(tasks.active().keySet()))
                .setStandbyTasks(lists(tasks.standby()))
                .setWarmupTasks(lists(tasks.warmup()));
    }

    private static List<TaskIds> lists(Collection<TaskId> tasks) {
        return TaskLists.write(
                tasks,
                (subtopologyId, partitions) ->
                        new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions));
    }
}
