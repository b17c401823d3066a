package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Epochs;
import io.tidemark.state.GroupState.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the state of groups through the brokers' request routers, which needs no client and creates no topic. */
public final class GroupInspection {
    private static final long TIMEOUT_MS = 10_000;
    private static final String DEAD = "Dead";
    private static final String CLASSIC = GroupState.CLASSIC;
    private static final String CONSUMER = GroupState.CONSUMER;

    private GroupInspection() {}

    /** Returns the state of a group from a broker that acts as its coordinator. The real coordinator is asked first. */
    public static Optional<GroupState> of(ClusterNodes nodes, String groupId) {
        return of(nodes, nodes.viewOfMetadata(), groupId);
    }

    /** @param view tells the real coordinator */
    public static Optional<GroupState> of(ClusterNodes nodes, ClusterView view, String groupId) {
        for (Node broker :
                CoordinatorRequests.coordinatorFirst(nodes, view, InternalTopics.CONSUMER_OFFSETS, groupId)) {
            Optional<GroupState> group = on(broker, groupId);
            if (group.isPresent()) {
                return group;
            }
        }
        return Optional.empty();
    }

    /** Returns the ids of all groups that running brokers coordinate, in alphabetical order. */
    public static List<String> ids(ClusterNodes nodes) {
        return nodes.brokers().stream()
                .map(broker ->
                        CoordinatorRequests.ask(broker, new ListGroupsRequest(), ListGroupsResponse.class, TIMEOUT_MS))
                .filter(Objects::nonNull)
                .flatMap(response -> response.groups().stream())
                .map(ListGroupsResponse.ListedGroup::groupId)
                .distinct()
                .sorted()
                .toList();
    }

    private static Optional<GroupState> on(Node broker, String groupId) {
        Optional<GroupDescription> found = consumerGroup(broker, groupId)
                .or(() -> ShareGroupInspection.describe(broker, groupId))
                .or(() -> StreamsGroupInspection.describe(broker, groupId))
                .or(() -> classicGroup(broker, groupId));
        if (found.isPresent() && found.get().type().equals(GroupState.SHARE)) {
            // It has no committed offsets.
            return Optional.of(found.get().with(groupId, broker.id(), new TreeMap<>()));
        }
        OffsetFetchResponse offsets = found.isEmpty() ? null : offsets(broker, groupId);
        return offsets == null
                        || offsets.groups().stream().anyMatch(group -> ErrorCode.forCode(group.errorCode())
                                .isRetriable())
                ? Optional.empty()
                : found.map(group -> group.with(groupId, broker.id(), committed(offsets)));
    }

    static @Nullable OffsetFetchResponse offsets(Node broker, String groupId) {
        return CoordinatorRequests.ask(
                broker,
                new OffsetFetchRequest()
                        .setGroups(List.of(new OffsetFetchRequestGroup()
                                .setGroupId(groupId)
                                .setTopics(null))),
                OffsetFetchResponse.class,
                TIMEOUT_MS);
    }

    private static Optional<GroupDescription> consumerGroup(Node broker, String groupId) {
        ConsumerGroupDescribeResponse response = CoordinatorRequests.ask(
                broker,
                new ConsumerGroupDescribeRequest().setGroupIds(List.of(groupId)),
                ConsumerGroupDescribeResponse.class,
                TIMEOUT_MS);
        return response == null ? Optional.empty() : describe(response.groups().get(0));
    }

    static Optional<GroupDescription> describe(ConsumerGroupDescribeResponse.DescribedGroup group) {
        if (group.errorCode() != ErrorCode.NONE.code()) {
            return Optional.empty();
        }
        List<Member> members = group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.clientId(),
                        member.memberEpoch(),
                        names(member.assignment()),
                        names(member.targetAssignment())))
                .toList();
        return Optional.of(new GroupDescription(
                CONSUMER,
                new Epochs(group.groupEpoch(), group.assignmentEpoch()),
                group.groupState(),
                group.assignorName(),
                members));
    }

    private static List<String> names(ConsumerGroupDescribeResponse.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> topic.topicName() + "-" + partition))
                .toList();
    }

    private static Optional<GroupDescription> classicGroup(Node broker, String groupId) {
        DescribeGroupsResponse described = CoordinatorRequests.ask(
                broker,
                new DescribeGroupsRequest().setGroups(List.of(groupId)),
                DescribeGroupsResponse.class,
                TIMEOUT_MS);
        return described == null
                ? Optional.empty()
                : describe(described.groups().get(0));
    }

    static Optional<GroupDescription> describe(DescribedGroup group) {
        if (group.errorCode() != ErrorCode.NONE.code() || group.groupState().equals(DEAD)) {
            return Optional.empty();
        }
        return Optional.of(
                new GroupDescription(CLASSIC, null, group.groupState(), group.protocolData(), membersOf(group)));
    }

    private static List<Member> membersOf(DescribedGroup group) {
        // During a rebalance, a broker describes the assignments of the last generation.
        boolean isAssigned =
                group.protocolType().equals(CONSUMER) && group.groupState().equals("Stable");
        return group.members().stream()
                .map(member -> {
                    List<String> assigned = isAssigned ? assigned(member.memberAssignment()) : List.of();
                    return new Member(member.memberId(), member.clientId(), -1, assigned, assigned);
                })
                .toList();
    }

    private static List<String> assigned(byte[] bytes) {
        List<String> names = new ArrayList<>();
        if (bytes.length < Short.BYTES) {
            return names;
        }
        ConsumerProtocol.assignment(bytes).assignedPartitions().forEach(topic -> topic.partitions()
                .forEach(number -> names.add(topic.topic() + "-" + number)));
        return names;
    }

    private static SortedMap<String, Long> committed(OffsetFetchResponse offsets) {
        SortedMap<String, Long> committed = new TreeMap<>();
        offsets.groups().forEach(group -> committed.putAll(committed(group)));
        return committed;
    }

    static SortedMap<String, Long> committed(OffsetFetchResponseGroup group) {
        SortedMap<String, Long> committed = new TreeMap<>();
        group.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            if (partition.committedOffset() >= 0) {
                committed.put(topic.name() + "-" + partition.partitionIndex(), partition.committedOffset());
            }
        }));
        return committed;
    }
}
