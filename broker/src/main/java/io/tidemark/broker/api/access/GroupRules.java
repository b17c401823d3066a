package io.tidemark.broker.api.access;

import static io.tidemark.broker.acl.AclOperation.DELETE;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE;
import static io.tidemark.broker.acl.AclOperation.READ;
import static io.tidemark.broker.acl.ResourceType.GROUP;
import static io.tidemark.broker.acl.ResourceType.TOPIC;

import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.DeleteGroupsRequest;
import io.tidemark.broker.protocol.message.DeleteGroupsResponse;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.tidemark.broker.protocol.message.OffsetDeleteResponse;
import io.tidemark.broker.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeRequest;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.tidemark.broker.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules of the APIs of consumer groups and streams groups, and of their offsets. */
final class GroupRules {
    private GroupRules() {}

    static void addTo(AccessRules rules) {
        member(rules, ApiKey.JOIN_GROUP, JoinGroupRequest::groupId);
        member(rules, ApiKey.SYNC_GROUP, SyncGroupRequest::groupId);
        member(rules, ApiKey.HEARTBEAT, HeartbeatRequest::groupId);
        member(rules, ApiKey.LEAVE_GROUP, LeaveGroupRequest::groupId);
        member(
                rules,
                ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                StreamsGroupTopologyDescriptionUpdateRequest::groupId);
        rules.add(
                ApiKey.CONSUMER_GROUP_HEARTBEAT,
                (Check<ConsumerGroupHeartbeatRequest> check) -> subscribe(
                        check, check.request().groupId(), check.request().subscribedTopicNames()));
        rules.add(
                ApiKey.STREAMS_GROUP_HEARTBEAT,
                (Check<StreamsGroupHeartbeatRequest> check) ->
                        subscribe(check, check.request().groupId(), topicsOf(check.request())));
        addOffsets(rules);
        addDescriptions(rules);
    }

    /** Adds an API of group members. */
    private static <Q extends ApiMessage> void member(AccessRules rules, ApiKey apiKey, Function<Q, String> groupId) {
        rules.add(apiKey, (Check<Q> check) -> check.require(READ, GROUP, groupId.apply(check.request())));
    }

    /** Refuses a heartbeat as a whole if it subscribes to a topic that the client may not describe. */
    static void subscribe(Check<?> check, String groupId, @Nullable Collection<String> topics) {
        if (check.require(READ, GROUP, groupId) && topics != null) {
            for (String topic : topics) {
                if (!check.require(DESCRIBE, TOPIC, topic)) {
                    return;
                }
            }
        }
    }

    private static List<String> topicsOf(StreamsGroupHeartbeatRequest request) {
        List<String> topics = new ArrayList<>();
        StreamsGroupHeartbeatRequest.Topology topology = request.topology();
        if (topology != null) {
            for (Subtopology part : topology.subtopologies()) {
                topics.addAll(part.sourceTopics());
                topics.addAll(part.repartitionSinkTopics());
                part.repartitionSourceTopics().stream().map(TopicInfo::name).forEach(topics::add);
                part.stateChangelogTopics().stream().map(TopicInfo::name).forEach(topics::add);
            }
        }
        return topics;
    }

    private static void addOffsets(AccessRules rules) {
        rules.add(ApiKey.OFFSET_FETCH, new OffsetFetchRule());
        rules.add(ApiKey.OFFSET_COMMIT, (Check<OffsetCommitRequest> check) -> {
            if (check.require(READ, GROUP, check.request().groupId())) {
                check.keepTopics(
                        READ,
                        new Part<>(
                                OffsetCommitRequest::topics,
                                OffsetCommitRequest::setTopics,
                                OffsetCommitResponse::topics,
                                OffsetCommitResponse::setTopics),
                        OffsetCommitRequest.OffsetCommitRequestTopic::name,
                        OffsetCommitRequest.OffsetCommitRequestTopic::topicId);
            }
        });
        rules.add(ApiKey.OFFSET_DELETE, (Check<OffsetDeleteRequest> check) -> {
            if (check.require(DELETE, GROUP, check.request().groupId())) {
                check.keep(
                        new Part<>(
                                OffsetDeleteRequest::topics,
                                OffsetDeleteRequest::setTopics,
                                OffsetDeleteResponse::topics,
                                OffsetDeleteResponse::setTopics),
                        topic -> check.topicRefusal(READ, topic.name()),
                        (topics, error) -> topics.stream()
                                .map(topic -> failed(topic, error))
                                .toList());
            }
        });
    }

    private static OffsetDeleteResponseTopic failed(OffsetDeleteRequestTopic topic, ErrorCode error) {
        OffsetDeleteResponseTopic failed = new OffsetDeleteResponseTopic().setName(topic.name());
        topic.partitions()
                .forEach(partition -> failed.partitions()
                        .add(new OffsetDeleteResponse.OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())));
        return failed;
    }

    private static void addDescriptions(AccessRules rules) {
        rules.add(ApiKey.DESCRIBE_GROUPS, GroupRules::describe);
        rules.add(ApiKey.CONSUMER_GROUP_DESCRIBE, GroupRules::describeConsumers);
        rules.add(ApiKey.STREAMS_GROUP_DESCRIBE, GroupRules::describeStreams);
        rules.add(
                ApiKey.DELETE_GROUPS,
                (Check<DeleteGroupsRequest> check) -> check.keep(
                        new Part<>(
                                DeleteGroupsRequest::groupsNames,
                                DeleteGroupsRequest::setGroupsNames,
                                DeleteGroupsResponse::results,
                                DeleteGroupsResponse::setResults),
                        groupId -> check.client().refusal(DELETE, GROUP, groupId)));
        rules.add(ApiKey.LIST_GROUPS, (Check<ListGroupsRequest> check) -> {
            Client client = check.client();
            if (!client.mayQuietlyOnCluster(DESCRIBE)) {
                check.correct((ListGroupsResponse response) -> response.setGroups(response.groups().stream()
                        .filter(group -> client.mayQuietly(DESCRIBE, GROUP, group.groupId()))
                        .toList()));
            }
        });
    }

    private static void describe(Check<DescribeGroupsRequest> check) {
        Client client = check.client();
        check.keep(
                new Part<>(
                        DescribeGroupsRequest::groups,
                        DescribeGroupsRequest::setGroups,
                        DescribeGroupsResponse::groups,
                        DescribeGroupsResponse::setGroups),
                groupId -> client.refusal(DESCRIBE, GROUP, groupId));
        check.correct((DescribeGroupsResponse response) -> response.groups()
                .forEach(group -> group.setAuthorizedOperations(
                        operations(client, group.groupId(), group.authorizedOperations()))));
    }

    private static void describeConsumers(Check<ConsumerGroupDescribeRequest> check) {
        Client client = check.client();
        check.keep(
                new Part<>(
                        ConsumerGroupDescribeRequest::groupIds,
                        ConsumerGroupDescribeRequest::setGroupIds,
                        ConsumerGroupDescribeResponse::groups,
                        ConsumerGroupDescribeResponse::setGroups),
                groupId -> client.refusal(DESCRIBE, GROUP, groupId));
        check.correct((ConsumerGroupDescribeResponse response) -> {
            for (ConsumerGroupDescribeResponse.DescribedGroup group : response.groups()) {
                group.setAuthorizedOperations(operations(client, group.groupId(), group.authorizedOperations()));
                boolean showsHidden = group.members().stream()
                        .flatMap(member -> List.of(member.assignment(), member.targetAssignment()).stream())
                        .flatMap(assignment -> assignment.topicPartitions().stream())
                        .anyMatch(topic -> !client.mayQuietly(DESCRIBE, TOPIC, topic.topicName()));
                if (showsHidden) {
                    group.setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                            .setErrorMessage(hiddenTopics(group.groupId()))
                            .setMembers(new ArrayList<>());
                }
            }
        });
    }

    private static void describeStreams(Check<StreamsGroupDescribeRequest> check) {
        Client client = check.client();
        check.keep(
                new Part<>(
                        StreamsGroupDescribeRequest::groupIds,
                        StreamsGroupDescribeRequest::setGroupIds,
                        StreamsGroupDescribeResponse::groups,
                        StreamsGroupDescribeResponse::setGroups),
                groupId -> client.refusal(DESCRIBE, GROUP, groupId));
        check.correct((StreamsGroupDescribeResponse response) -> {
            for (StreamsGroupDescribeResponse.DescribedGroup group : response.groups()) {
                group.setAuthorizedOperations(operations(client, group.groupId(), group.authorizedOperations()));
                if (topicsOf(group).stream().anyMatch(topic -> !client.mayQuietly(DESCRIBE, TOPIC, topic))) {
                    group.setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                            .setErrorMessage(hiddenTopics(group.groupId()))
                            .setTopology(null)
                            .setMembers(new ArrayList<>());
                }
            }
        });
    }

    private static List<String> topicsOf(StreamsGroupDescribeResponse.DescribedGroup group) {
        List<String> topics = new ArrayList<>();
        StreamsGroupDescribeResponse.Topology topology = group.topology();
        List<StreamsGroupDescribeResponse.Subtopology> parts = topology == null ? null : topology.subtopologies();
        if (parts != null) {
            for (StreamsGroupDescribeResponse.Subtopology part : parts) {
                topics.addAll(part.sourceTopics());
                topics.addAll(part.repartitionSinkTopics());
                part.repartitionSourceTopics().forEach(topic -> topics.add(topic.name()));
                part.stateChangelogTopics().forEach(topic -> topics.add(topic.name()));
            }
        }
        return topics;
    }

    static String hiddenTopics(String groupId) {
        return "Group " + groupId + " has topics that this client is not authorized to describe";
    }

    static int operations(Client client, String groupId, int all) {
        return all == AuthorizedOperations.NOT_REQUESTED ? all : client.operations(GROUP, groupId, all);
    }
}
