package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.faults.control.BrokerCommand.InspectShareGroup;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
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
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Epochs;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.SharePartitionState.InFlight;
import io.tidemark.state.SharePartitionState.RecordState;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the state of share groups: the members from their coordinator, the deliveries from the partition leaders. */
public final class ShareGroupInspection {
    private static final long TIMEOUT_MS = 10_000;

    private final ClusterNodes nodes;
    private final GroupState group;
    private final Map<String, String> clientIds;
    private final Map<TopicPartition, ShareDeliveries> deliveries;
    private @Nullable String offsetReset;

    private ShareGroupInspection(ClusterNodes nodes, GroupState group) {
        this.nodes = nodes;
        this.group = group;
        this.clientIds = group.members().stream()
                .collect(Collectors.toMap(Member::memberId, Member::clientId, (one, other) -> one));
        this.deliveries = new HashMap<>();
        nodes.brokers()
                .forEach(broker -> CoordinatorRequests.command(
                                broker, new InspectShareGroup(group.groupId(), false), TIMEOUT_MS)
                        .ifPresent(found -> found.forEach(each -> deliveries.put(each.partition(), each))));
    }

    /** Returns those of the groups that a broker knows as share groups, by id. */
    static Map<String, GroupDescription> describe(Node broker, List<String> groupIds) {
        Map<String, GroupDescription> described = new LinkedHashMap<>();
        CoordinatorRequests.askIfServed(
                        broker,
                        ApiKey.SHARE_GROUP_DESCRIBE,
                        new ShareGroupDescribeRequest().setGroupIds(groupIds),
                        ShareGroupDescribeResponse.class,
                        TIMEOUT_MS)
                .stream()
                .flatMap(response -> response.groups().stream())
                .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                .forEach(group -> described.put(group.groupId(), describe(group)));
        return described;
    }

    private static GroupDescription describe(DescribedGroup described) {
        List<Member> members = described.members().stream()
                .map(member -> {
                    List<String> assigned = member.assignment().topicPartitions().stream()
                            .flatMap(topic ->
                                    topic.partitions().stream().map(partition -> topic.topicName() + "-" + partition))
                            .toList();
                    return new Member(member.memberId(), member.clientId(), member.memberEpoch(), assigned, assigned);
                })
                .toList();
        return new GroupDescription(
                GroupState.SHARE,
                new Epochs(described.groupEpoch(), described.assignmentEpoch()),
                described.groupState(),
                described.assignorName(),
                members,
                true,
                () -> described.members().stream()
                        .collect(Collectors.toMap(
                                member -> member.memberId(), member -> Set.copyOf(member.subscribedTopicNames()))));
    }

    /** Returns the {@code share.isolation.level} of a group; empty if no broker tells it. */
    public static Optional<String> isolationLevel(ClusterNodes nodes, String groupId) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(NextShareStart.config(NextShareStart.GROUP, groupId, "share.isolation.level")));
        return nodes.brokers().stream()
                .flatMap(broker -> Stream.ofNullable(
                        CoordinatorRequests.ask(broker, request, DescribeConfigsResponse.class, TIMEOUT_MS)))
                .flatMap(response -> response.results().stream())
                .flatMap(result -> result.configs().stream())
                .flatMap(config -> Stream.ofNullable(config.value()))
                .findFirst();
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
        List<DescribeShareGroupOffsetsResponseTopic> topics = response.groups().stream()
                .flatMap(found -> found.topics().stream())
                .toList();
        ClusterView view = topics.size() == 1 ? nodes.view(topics.getFirst().topicName(), -1) : nodes.view();
        SortedMap<String, SharePartitionState> partitions = new TreeMap<>();
        for (DescribeShareGroupOffsetsResponseTopic topic : topics) {
            Map<Integer, List<InFlight>> stored = stored(view, topic);
            for (DescribeShareGroupOffsetsResponsePartition known : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.topicName(), known.partitionIndex());
                ShareDeliveries led = deliveries.get(name);
                long startOffset = led == null ? storedStart(view, name, known) : led.startOffset();
                List<InFlight> inFlight =
                        led == null ? stored.getOrDefault(name.partition(), List.of()) : inFlight(led);
                long lag = startOffset < 0
                        ? -1
                        : lag(view.partition(name.topic(), name.partition()), startOffset, inFlight);
                partitions.put(name.toString(), new SharePartitionState(name.toString(), startOffset, lag, inFlight));
            }
        }
        return partitions;
    }

    private List<InFlight> inFlight(ShareDeliveries led) {
        return led.inFlight().stream()
                .map(records -> new InFlight(
                        records.firstOffset(),
                        records.lastOffset(),
                        RecordState.of(records.state()),
                        records.deliveryCount(),
                        clientIds.getOrDefault(records.memberId(), records.memberId())))
                .toList();
    }

    /**
     * Asks the share coordinators for the records in flight, by partition number. A leader loads them when the first member reads from
     * it. Until then, only the share coordinator knows them.
     */
    private Map<Integer, List<InFlight>> stored(ClusterView view, DescribeShareGroupOffsetsResponseTopic topic) {
        Map<Integer, List<ReadShareGroupStateRequest.PartitionData>> byCoordinator = new HashMap<>();
        for (DescribeShareGroupOffsetsResponsePartition known : topic.partitions()) {
            if (!deliveries.containsKey(new TopicPartition(topic.topicName(), known.partitionIndex()))) {
                String key = new ShareKey(group.groupId(), topic.topicId(), known.partitionIndex()).coordinatorKey();
                byCoordinator
                        .computeIfAbsent(
                                CoordinatorRequests.coordinator(view, InternalTopics.SHARE_GROUP_STATE, key),
                                id -> new ArrayList<>())
                        .add(new ReadShareGroupStateRequest.PartitionData()
                                .setPartition(known.partitionIndex())
                                // With another epoch, the read would change the state.
                                .setLeaderEpoch(known.leaderEpoch()));
            }
        }
        byCoordinator.remove(-1);
        Map<Integer, List<InFlight>> stored = new HashMap<>();
        byCoordinator.forEach((coordinator, partitions) -> Stream.ofNullable(CoordinatorRequests.ask(
                        nodes.broker(coordinator),
                        new ReadShareGroupStateRequest()
                                .setGroupId(group.groupId())
                                .setTopics(List.of(new ReadShareGroupStateRequest.ReadStateData()
                                        .setTopicId(topic.topicId())
                                        .setPartitions(partitions))),
                        ReadShareGroupStateResponse.class,
                        TIMEOUT_MS))
                .flatMap(response -> response.results().stream())
                .flatMap(result -> result.partitions().stream())
                .forEach(partition -> stored.put(partition.partition(), inFlight(partition))));
        return stored;
    }

    private static List<InFlight> inFlight(ReadShareGroupStateResponse.PartitionResult stored) {
        return stored.stateBatches().stream()
                .map(batch -> new InFlight(
                        batch.firstOffset(),
                        batch.lastOffset(),
                        RecordState.of(batch.deliveryState()),
                        batch.deliveryCount(),
                        ""))
                .toList();
    }

    private long storedStart(ClusterView view, TopicPartition name, DescribeShareGroupOffsetsResponsePartition known) {
        if (known.startOffset() >= 0
                || known.errorCode() != ErrorCode.NONE.code()
                || !group.members().isEmpty()) {
            return known.startOffset();
        }
        if (offsetReset == null) {
            offsetReset = NextShareStart.offsetReset(nodes, group);
        }
        return NextShareStart.of(view.partition(name.topic(), name.partition()), offsetReset);
    }

    private long lag(PartitionState state, long startOffset, List<InFlight> inFlight) {
        return state.highWatermark().isEmpty()
                ? -1
                : unfinished(
                        new PartitionInspection(nodes, new TopicPartition(state.topic(), state.partition()))
                                .readable(state, false)
                                .without(TransactionOutcome.ABORTED),
                        startOffset,
                        inFlight);
    }

    /** Counts the records from the start offset on, without those that are final. */
    public static long unfinished(RecordScan log, long startOffset, List<InFlight> inFlight) {
        NavigableMap<Long, Long> finished = new TreeMap<>();
        inFlight.stream()
                .filter(records -> records.state().isFinal())
                .forEach(records -> finished.put(records.firstOffset(), records.lastOffset()));
        long finishedEnd =
                finished.isEmpty() ? startOffset : finished.lastEntry().getValue() + 1;
        long firstOpen = startOffset;
        for (Map.Entry<Long, Long> range : finished.entrySet()) {
            if (range.getKey() <= firstOpen) {
                firstOpen = Math.max(firstOpen, range.getValue() + 1);
            }
        }
        RecordScan rest = log.from(firstOpen);
        return rest.from(finishedEnd).count()
                + rest.below(finishedEnd)
                        .where(record -> {
                            Map.Entry<Long, Long> range = finished.floorEntry(record.offset());
                            return range == null || range.getValue() < record.offset();
                        })
                        .count();
    }
}
