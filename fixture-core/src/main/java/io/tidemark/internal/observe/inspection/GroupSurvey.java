package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse;
import io.tidemark.broker.protocol.message.ListGroupsResponse.ListedGroup;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.GroupState;
import io.tidemark.state.StreamsGroupState.Subtopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads all groups of a cluster with a few requests to each coordinator, however many consumer groups there are. */
public final class GroupSurvey {
    private static final long TIMEOUT_MS = 10_000;
    private static final String CONSUMER = "consumer";

    private final ClusterNodes nodes;
    private final Node broker;
    private final List<SubscribedGroup> found = new ArrayList<>();

    private boolean isComplete = true;

    /**
     * The groups that running brokers coordinate.
     *
     * @param incomplete the brokers that have not told all of theirs, for example because they are loading some
     */
    public record Result(List<SubscribedGroup> groups, List<Node> incomplete) {}

    private GroupSurvey(ClusterNodes nodes, Node broker) {
        this.nodes = nodes;
        this.broker = broker;
    }

    /** Returns the groups that running brokers tell now. */
    public static List<SubscribedGroup> of(ClusterNodes nodes) {
        return all(nodes).groups();
    }

    public static Result all(ClusterNodes nodes) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        for (Node broker : nodes.brokers()) {
            GroupSurvey survey = new GroupSurvey(nodes, broker);
            survey.list();
            result.groups().addAll(survey.found);
            if (!survey.isComplete) {
                result.incomplete().add(broker);
            }
        }
        return result;
    }

    /** Returns a group with its subscriptions; empty if its coordinator no longer answers for it. */
    public static Optional<SubscribedGroup> of(ClusterNodes nodes, GroupState group) {
        GroupSurvey survey = new GroupSurvey(nodes, nodes.broker(group.coordinator()));
        survey.describe(Map.of(group.type(), List.of(group.groupId())));
        return survey.found.stream().findFirst();
    }

    private void list() {
        ListGroupsResponse listed = ask(new ListGroupsRequest(), ListGroupsResponse.class);
        if (listed == null) {
            return;
        }
        describe(listed.groups().stream()
                .collect(Collectors.groupingBy(
                        group -> group.groupType().toLowerCase(Locale.ROOT),
                        Collectors.mapping(ListedGroup::groupId, Collectors.toList()))));
        isComplete = listed.errorCode() == ErrorCode.NONE.code()
                && found.size() == listed.groups().size();
    }

    private void describe(Map<String, List<String>> byType) {
        List<String> consumers = byType.getOrDefault(GroupState.CONSUMER, List.of());
        List<String> classic = byType.getOrDefault(GroupState.CLASSIC, List.of());
        Map<String, SortedMap<String, Long>> offsets =
                offsets(Stream.concat(consumers.stream(), classic.stream()).toList());
        addConsumerGroups(consumers, offsets);
        addClassicGroups(classic, offsets);
        byType.forEach((type, ids) -> {
            if (!type.equals(GroupState.CONSUMER) && !type.equals(GroupState.CLASSIC)) {
                ids.forEach(this::addOther);
            }
        });
    }

    private Map<String, SortedMap<String, Long>> offsets(List<String> groupIds) {
        Map<String, SortedMap<String, Long>> offsets = new HashMap<>();
        OffsetFetchResponse response = groupIds.isEmpty()
                ? null
                : ask(
                        new OffsetFetchRequest()
                                .setGroups(groupIds.stream()
                                        .map(id -> new OffsetFetchRequestGroup()
                                                .setGroupId(id)
                                                .setTopics(null))
                                        .toList()),
                        OffsetFetchResponse.class);
        if (response != null) {
            response.groups().stream()
                    .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                    .forEach(group -> offsets.put(group.groupId(), GroupInspection.committed(group)));
        }
        return offsets;
    }

    private void addConsumerGroups(List<String> ids, Map<String, SortedMap<String, Long>> offsets) {
        ConsumerGroupDescribeResponse response = ids.isEmpty()
                ? null
                : ask(new ConsumerGroupDescribeRequest().setGroupIds(ids), ConsumerGroupDescribeResponse.class);
        if (response != null) {
            response.groups().forEach(group -> GroupInspection.describe(group)
                    .ifPresent(description -> add(
                            description,
                            group.groupId(),
                            offsets,
                            true,
                            group.members().stream()
                                    .flatMap(member -> member.subscribedTopicNames().stream())
                                    .collect(Collectors.toSet()))));
        }
    }

    private void addClassicGroups(List<String> ids, Map<String, SortedMap<String, Long>> offsets) {
        DescribeGroupsResponse response =
                ids.isEmpty() ? null : ask(new DescribeGroupsRequest().setGroups(ids), DescribeGroupsResponse.class);
        if (response != null) {
            response.groups().forEach(group -> GroupInspection.describe(group)
                    .ifPresent(description -> add(
                            description,
                            group.groupId(),
                            offsets,
                            group.protocolType().equals(CONSUMER),
                            group.protocolType().equals(CONSUMER)
                                    ? group.members().stream()
                                            .flatMap(member -> subscribed(member.memberMetadata()).stream())
                                            .collect(Collectors.toSet())
                                    : Set.of())));
        }
    }

    private void add(
            GroupDescription description,
            String groupId,
            Map<String, SortedMap<String, Long>> offsets,
            boolean subscribes,
            Set<String> topics) {
        SortedMap<String, Long> committed = offsets.get(groupId);
        if (committed != null) {
            found.add(new SubscribedGroup(description.with(groupId, broker.id(), committed), topics, subscribes));
        }
    }

    /** Adds a share or streams group, for which the coordinator is asked alone. */
    private void addOther(String groupId) {
        GroupInspection.of(nodes, groupId).ifPresent(state -> topicsOf(state)
                .ifPresent(topics -> found.add(
                        new SubscribedGroup(state, topics, !state.type().equals(GroupState.CLASSIC)))));
    }

    private Optional<Set<String>> topicsOf(GroupState group) {
        Node coordinator = nodes.broker(group.coordinator());
        return switch (group.type()) {
            case GroupState.STREAMS ->
                StreamsGroupInspection.state(coordinator, group.groupId())
                        .map(streams -> streams.subtopologies().stream()
                                .flatMap(GroupSurvey::sources)
                                .collect(Collectors.toSet()));
            case GroupState.SHARE -> ShareGroupInspection.subscriptions(coordinator, group.groupId());
            // A release of Apache Kafka before 3.8 does not list the types of its groups.
            default -> of(nodes, group).map(SubscribedGroup::topics);
        };
    }

    private static Stream<String> sources(Subtopology part) {
        return Stream.concat(part.sourceTopics().stream(), part.repartitionTopics().stream());
    }

    private static List<String> subscribed(byte[] bytes) {
        return bytes.length < Short.BYTES
                ? List.of()
                : ConsumerProtocol.subscription(bytes).topics();
    }

    private <R extends ApiMessage> @Nullable R ask(ApiMessage request, Class<R> answer) {
        return CoordinatorRequests.ask(broker, request, answer, TIMEOUT_MS);
    }
}
