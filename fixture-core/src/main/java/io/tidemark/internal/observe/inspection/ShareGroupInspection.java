package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.faults.control.BrokerCommand.InspectShareGroup;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.tidemark.broker.protocol.message.ReadShareGroupStateRequest;
import io.tidemark.broker.protocol.message.ReadShareGroupStateResponse;
import io.tidemark.broker.protocol.message.ShareGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Epochs;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.SharePartitionState.InFlight;
import io.tidemark.state.SharePartitionState.RecordState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the state of share groups: the members from their coordinator, the deliveries from the partition leaders. */
public final class ShareGroupInspection {
    private static final long TIMEOUT_MS = 10_000;

    private final ClusterNodes nodes;
    private final GroupState group;
    private final Map<String, String> clientIds;
    private final Map<TopicPartition, ShareDeliveries> deliveries;

    private ShareGroupInspection(ClusterNodes nodes, GroupState group) {
        this.nodes = nodes;
        this.group = group;
        this.clientIds = group.members().stream()
                .collect(Collectors.toMap(Member::memberId, Member::clientId, (one, other) -> one));
        this.deliveries = new TreeMap<>();
        nodes.brokers().forEach(broker -> CoordinatorRequests.command(
                        broker, new InspectShareGroup(group.groupId(), false), TIMEOUT_MS)
                .ifPresent(found -> found.forEach(each -> deliveries.put(each.partition(), each))));
    }

    private static Optional<DescribedGroup> ask(Node broker, String groupId) {
        return CoordinatorRequests.askIfServed(
                        broker,
                        ApiKey.SHARE_GROUP_DESCRIBE,
                        new ShareGroupDescribeRequest().setGroupIds(List.of(groupId)),
                        ShareGroupDescribeResponse.class,
                        TIMEOUT_MS)
                .stream()
                .flatMap(response -> response.groups().stream())
                .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                .findFirst();
    }

    /** Returns the topics that the members of a group have subscribed to; empty if the broker does not answer for it. */
    static Optional<Set<String>> subscriptions(Node broker, String groupId) {
        return ask(broker, groupId).map(group -> group.members().stream()
                .flatMap(member -> member.subscribedTopicNames().stream())
                .collect(Collectors.toSet()));
    }

    static Optional<GroupDescription> describe(Node broker, String groupId) {
        DescribedGroup described = ask(broker, groupId).orElse(null);
        if (described == null) {
            return Optional.empty();
        }
        List<Member> members = described.members().stream()
                .map(member -> {
                    List<String> assigned = member.assignment().topicPartitions().stream()
                            .flatMap(topic ->
                                    topic.partitions().stream().map(partition -> topic.topicName() + "-" + partition))
                            .toList();
                    return new Member(member.memberId(), member.clientId(), member.memberEpoch(), assigned, assigned);
                })
                .toList();
        return Optional.of(new GroupDescription(
                GroupState.SHARE,
                new Epochs(described.groupEpoch(), described.assignmentEpoch()),
                described.groupState(),
                described.assignorName(),
                members));
    }

    /** Ends the locks of all records that members of a group have acquired, and returns the number of records. */
    public static long expireLocks(ClusterNodes nodes, String groupId) {
        return nodes.brokers().stream()
                .flatMap(broker ->
                        CoordinatorRequests.command(broker, new InspectShareGroup(groupId, true), TIMEOUT_MS).stream())
                .flatMap(List::stream)
                .flatMap(deliveries -> deliveries.inFlight().stream())
                .filter(records -> RecordState.of(records.state()) == RecordState.ACQUIRED)
                .mapToLong(records -> records.lastOffset() - records.firstOffset() + 1)
                .sum();
    }

    /** Returns the deliveries of every partition that a share group reads, by the partition's name. */
    public static SortedMap<String, SharePartitionState> partitions(ClusterNodes nodes, GroupState group) {
        DescribeShareGroupOffsetsResponse response = offsets(nodes, group);
        return response == null ? new TreeMap<>() : new ShareGroupInspection(nodes, group).partitions(response);
    }

    /** Returns the same as {@link #partitions}, or nothing if a coordinator does not answer for the group or for a partition. */
    public static Optional<SortedMap<String, SharePartitionState>> partitionsIfKnown(
            ClusterNodes nodes, GroupState group) {
        DescribeShareGroupOffsetsResponse response = offsets(nodes, group);
        boolean isKnown = response != null
                && response.groups().stream()
                        .allMatch(found -> found.errorCode() == ErrorCode.NONE.code()
                                && found.topics().stream()
                                        .flatMap(topic -> topic.partitions().stream())
                                        .allMatch(partition -> partition.errorCode() == ErrorCode.NONE.code()));
        return Optional.ofNullable(response)
                .filter(any -> isKnown)
                .map(new ShareGroupInspection(nodes, group)::partitions);
    }

    private static @Nullable DescribeShareGroupOffsetsResponse offsets(ClusterNodes nodes, GroupState group) {
        return CoordinatorRequests.ask(
                nodes.broker(group.coordinator()),
                new DescribeShareGroupOffsetsRequest()
                        .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(group.groupId())
                                .setTopics(null))),
                DescribeShareGroupOffsetsResponse.class,
                TIMEOUT_MS);
    }

    private SortedMap<String, SharePartitionState> partitions(DescribeShareGroupOffsetsResponse response) {
        SortedMap<String, SharePartitionState> partitions = new TreeMap<>();
        response.groups().forEach(found -> found.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    SharePartitionState state = partition(topic, partition);
                    partitions.put(state.partition(), state);
                })));
        return partitions;
    }

    private SharePartitionState partition(
            DescribeShareGroupOffsetsResponseTopic topic, DescribeShareGroupOffsetsResponsePartition partition) {
        TopicPartition name = new TopicPartition(topic.topicName(), partition.partitionIndex());
        ShareDeliveries led = deliveries.get(name);
        // A leader loads the state when the first member reads from it. Until then, the share coordinator knows it.
        return led == null
                ? stored(name, topic.topicId(), partition)
                : state(
                        name,
                        led.startOffset(),
                        led.inFlight().stream()
                                .map(records -> new InFlight(
                                        records.firstOffset(),
                                        records.lastOffset(),
                                        RecordState.of(records.state()),
                                        records.deliveryCount(),
                                        clientIds.getOrDefault(records.memberId(), records.memberId())))
                                .toList());
    }

    private SharePartitionState stored(
            TopicPartition name, Uuid topicId, DescribeShareGroupOffsetsResponsePartition known) {
        String key = new ShareKey(group.groupId(), topicId, name.partition()).coordinatorKey();
        int coordinator = CoordinatorRequests.coordinator(nodes, InternalTopics.SHARE_GROUP_STATE, key);
        ReadShareGroupStateResponse response = coordinator < 0
                ? null
                : CoordinatorRequests.ask(
                        nodes.broker(coordinator),
                        new ReadShareGroupStateRequest()
                                .setGroupId(group.groupId())
                                .setTopics(List.of(new ReadShareGroupStateRequest.ReadStateData()
                                        .setTopicId(topicId)
                                        .setPartitions(List.of(new ReadShareGroupStateRequest.PartitionData()
                                                .setPartition(name.partition())
                                                // With another epoch, the read would change the state.
                                                .setLeaderEpoch(known.leaderEpoch()))))),
                        ReadShareGroupStateResponse.class,
                        TIMEOUT_MS);
        List<InFlight> inFlight = response == null
                ? List.of()
                : response.results().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .flatMap(partition -> partition.stateBatches().stream())
                        .map(batch -> new InFlight(
                                batch.firstOffset(),
                                batch.lastOffset(),
                                RecordState.of(batch.deliveryState()),
                                batch.deliveryCount(),
                                ""))
                        .toList();
        boolean startsAgain = known.startOffset() < 0
                && known.errorCode() == ErrorCode.NONE.code()
                && group.members().isEmpty();
        return state(name, startsAgain ? NextShareStart.of(nodes, group, name) : known.startOffset(), inFlight);
    }

    private SharePartitionState state(TopicPartition name, long startOffset, List<InFlight> inFlight) {
        return new SharePartitionState(
                name.toString(), startOffset, startOffset < 0 ? -1 : lag(name, startOffset, inFlight), inFlight);
    }

    /** Counts the records from the start offset on, without those that are final. */
    private long lag(TopicPartition name, long startOffset, List<InFlight> inFlight) {
        PartitionInspection partition = new PartitionInspection(nodes, name);
        PartitionState state = partition.state();
        if (state.highWatermark().isEmpty() || state.leader().isEmpty()) {
            return -1;
        }
        List<ReplicaRecord> log = partition.recordsOn(state.leader().getAsInt());
        long finished = inFlight.stream()
                .filter(records -> records.state().isFinal())
                .mapToLong(records -> state.lag(log, records.firstOffset()) - state.lag(log, records.lastOffset() + 1))
                .sum();
        return state.lag(log, startOffset) - finished;
    }
}
