package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.faults.control.MetadataReport;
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
import io.tidemark.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the state of groups through the brokers' request routers, which needs no client and creates no topic. */
public final class GroupInspection {
    private static final long TIMEOUT_MS = 10_000;
    private static final String DEAD = "Dead";
    private static final String CLASSIC = GroupState.CLASSIC;
    private static final String CONSUMER = GroupState.CONSUMER;

    private GroupInspection() {}

    /** A group that a broker has described, and the error with which it has answered for its offsets. */
    record Found(GroupState state, GroupDescription description, Map<String, Integer> leaderEpochs, ErrorCode error) {
        SubscribedGroup subscribed() {
            Map<String, Set<String>> byMember = description.topics().get();
            Set<String> topics = byMember.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
            return new SubscribedGroup(state, topics, description.subscribes(), leaderEpochs, byMember);
        }
    }

    /**
     * Returns the state of a group from a broker that acts as its coordinator. The real coordinator is asked first.
     *
     * @param view tells the real coordinator
     */
    public static Optional<GroupState> of(ClusterNodes nodes, ClusterView view, String groupId) {
        return find(nodes, view, groupId).map(Found::state);
    }

    /** Returns the same group as {@link #of(ClusterNodes, ClusterView, String)} with its subscriptions. */
    public static Optional<SubscribedGroup> subscribed(ClusterNodes nodes, ClusterView view, String groupId) {
        return find(nodes, view, groupId)
                .filter(found -> found.error() == ErrorCode.NONE)
                .map(Found::subscribed);
    }

    private static Optional<Found> find(ClusterNodes nodes, ClusterView view, String groupId) {
        for (Node broker :
                CoordinatorRequests.coordinatorFirst(nodes, view, InternalTopics.CONSUMER_OFFSETS, groupId)) {
            for (Found found : on(broker, List.of(groupId))) {
                if (!found.error().isRetriable()) {
                    return Optional.of(found);
                }
            }
        }
        return Optional.empty();
    }

    /** @param offset negative if the group has committed none */
    public record Committed(long offset, int leaderEpoch) {}

    /**
     * Returns the commit of one partition, at a cost that does not depend on the size of the group. Empty if the coordinator does not
     * tell it, for whatever reason.
     *
     * @param view tells the real coordinator
     */
    public static Optional<Committed> committed(
            ClusterNodes nodes, ClusterView view, String groupId, String topic, int partition) {
        MetadataReport metadata = view.metadata();
        MetadataReport.Topic image = metadata == null ? null : metadata.topic(topic);
        int coordinator = CoordinatorRequests.coordinator(view, InternalTopics.CONSUMER_OFFSETS, groupId);
        if (image == null || !nodes.has(coordinator)) {
            return Optional.empty();
        }
        OffsetFetchRequestTopics wanted = new OffsetFetchRequestTopics()
                .setName(topic)
                .setTopicId(image.id())
                .setPartitionIndexes(List.of(partition));
        OffsetFetchRequest request = new OffsetFetchRequest()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(List.of(wanted))));
        return Stream.ofNullable(CoordinatorRequests.ask(
                        nodes.broker(coordinator), request, OffsetFetchResponse.class, TIMEOUT_MS))
                .flatMap(response -> response.groups().stream())
                .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                .flatMap(group -> group.topics().stream())
                .flatMap(answer -> answer.partitions().stream())
                .filter(answer -> answer.errorCode() == ErrorCode.NONE.code())
                .map(answer -> new Committed(answer.committedOffset(), answer.committedLeaderEpoch()))
                .findFirst();
    }

    /** Returns true if the real coordinator lists a group that can have offsets. That costs nothing for its members and offsets. */
    public static boolean isListed(ClusterNodes nodes, ClusterView view, String groupId) {
        int coordinator = CoordinatorRequests.coordinator(view, InternalTopics.CONSUMER_OFFSETS, groupId);
        return nodes.has(coordinator)
                && listedBy(nodes.broker(coordinator))
                        .anyMatch(group -> group.groupId().equals(groupId)
                                && !group.protocolType().equals(GroupState.SHARE));
    }

    private static Stream<ListGroupsResponse.ListedGroup> listedBy(Node broker) {
        return Stream.ofNullable(
                        CoordinatorRequests.ask(broker, new ListGroupsRequest(), ListGroupsResponse.class, TIMEOUT_MS))
                .flatMap(response -> response.groups().stream());
    }

    /** Returns the ids of all groups that running brokers coordinate, in alphabetical order. */
    public static List<String> ids(ClusterNodes nodes) {
        return nodes.brokers().stream()
                .flatMap(GroupInspection::listedBy)
                .map(ListGroupsResponse.ListedGroup::groupId)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns those of the groups that a broker answers for, with one request for each type of group and one for all offsets. */
    static List<Found> on(Node broker, List<String> groupIds) {
        Map<String, GroupDescription> described = describe(broker, groupIds);
        List<Found> found = new ArrayList<>();
        OffsetFetchRequest request = new OffsetFetchRequest();
        described.forEach((id, group) -> {
            if (group.type().equals(GroupState.SHARE)) {
                // It has no committed offsets.
                found.add(new Found(group.with(id, broker.id(), new TreeMap<>()), group, Map.of(), ErrorCode.NONE));
            } else {
                request.groups()
                        .add(new OffsetFetchRequestGroup().setGroupId(id).setTopics(null));
            }
        });
        OffsetFetchResponse response = request.groups().isEmpty()
                ? null
                : CoordinatorRequests.ask(broker, request, OffsetFetchResponse.class, TIMEOUT_MS);
        if (response != null) {
            response.groups()
                    .forEach(offsets ->
                            found.add(with(Objects.requireNonNull(described.get(offsets.groupId())), broker, offsets)));
        }
        return found;
    }

    private static Map<String, GroupDescription> describe(Node broker, List<String> groupIds) {
        List<BiFunction<Node, List<String>, Map<String, GroupDescription>>> types = List.of(
                GroupInspection::consumerGroups,
                GroupInspection::classicGroups,
                ShareGroupInspection::describe,
                StreamsGroupInspection::describe);
        Map<String, GroupDescription> described = new LinkedHashMap<>();
        for (var type : types) {
            List<String> rest =
                    groupIds.stream().filter(id -> !described.containsKey(id)).toList();
            if (!rest.isEmpty()) {
                described.putAll(type.apply(broker, rest));
            }
        }
        return described;
    }

    private static Found with(GroupDescription group, Node broker, OffsetFetchResponseGroup offsets) {
        SortedMap<String, Long> committed = new TreeMap<>();
        Map<String, Integer> leaderEpochs = new HashMap<>();
        offsets.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    if (partition.committedOffset() >= 0) {
                        String name = topic.name() + "-" + partition.partitionIndex();
                        committed.put(name, partition.committedOffset());
                        leaderEpochs.put(name, partition.committedLeaderEpoch());
                    }
                }));
        return new Found(
                group.with(offsets.groupId(), broker.id(), committed),
                group,
                leaderEpochs,
                ErrorCode.forCode(offsets.errorCode()));
    }

    private static Map<String, GroupDescription> consumerGroups(Node broker, List<String> groupIds) {
        ConsumerGroupDescribeResponse response = CoordinatorRequests.ask(
                broker,
                new ConsumerGroupDescribeRequest().setGroupIds(groupIds),
                ConsumerGroupDescribeResponse.class,
                TIMEOUT_MS);
        Map<String, GroupDescription> described = new LinkedHashMap<>();
        if (response != null) {
            response.groups()
                    .forEach(group -> describe(group).ifPresent(found -> described.put(group.groupId(), found)));
        }
        return described;
    }

    private static Optional<GroupDescription> describe(ConsumerGroupDescribeResponse.DescribedGroup group) {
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
                members,
                true,
                () -> group.members().stream()
                        .collect(Collectors.toMap(
                                member -> member.memberId(), member -> Set.copyOf(member.subscribedTopicNames())))));
    }

    private static List<String> names(ConsumerGroupDescribeResponse.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> topic.topicName() + "-" + partition))
                .toList();
    }

    private static Map<String, GroupDescription> classicGroups(Node broker, List<String> groupIds) {
        DescribeGroupsResponse response = CoordinatorRequests.ask(
                broker, new DescribeGroupsRequest().setGroups(groupIds), DescribeGroupsResponse.class, TIMEOUT_MS);
        Map<String, GroupDescription> described = new LinkedHashMap<>();
        if (response != null) {
            response.groups()
                    .forEach(group -> describe(group).ifPresent(found -> described.put(group.groupId(), found)));
        }
        return described;
    }

    private static Optional<GroupDescription> describe(DescribedGroup group) {
        if (group.errorCode() != ErrorCode.NONE.code() || group.groupState().equals(DEAD)) {
            return Optional.empty();
        }
        boolean subscribes = group.protocolType().equals(CONSUMER);
        return Optional.of(new GroupDescription(
                CLASSIC,
                null,
                group.groupState(),
                group.protocolData(),
                membersOf(group),
                subscribes,
                () -> subscribes ? subscriptions(group) : Map.of()));
    }

    private static Map<String, Set<String>> subscriptions(DescribedGroup group) {
        return group.members().stream()
                .filter(member -> member.memberMetadata().length >= Short.BYTES)
                .collect(Collectors.toMap(
                        member -> member.memberId(),
                        member -> Set.copyOf(ConsumerProtocol.subscription(member.memberMetadata())
                                .topics())));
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
        ConsumerProtocol.assignment(bytes)
                .assignedPartitions()
                .forEach(topic -> topic.partitions().forEach(number -> names.add(topic.topic() + "-" + number)));
        return names;
    }
}
