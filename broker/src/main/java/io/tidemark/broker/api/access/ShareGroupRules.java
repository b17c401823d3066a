package io.tidemark.broker.api.access;

import static io.tidemark.broker.acl.AclOperation.DELETE;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE;
import static io.tidemark.broker.acl.AclOperation.READ;
import static io.tidemark.broker.acl.ResourceType.GROUP;
import static io.tidemark.broker.acl.ResourceType.TOPIC;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.AlterShareGroupOffsetsResponse;
import io.tidemark.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.DeleteShareGroupOffsetsResponse;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.tidemark.broker.protocol.message.ShareAcknowledgeRequest;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import java.util.ArrayList;
import java.util.List;

/** The rules of the APIs of share groups (KIP-932). */
final class ShareGroupRules {
    private ShareGroupRules() {}

    static void addTo(AccessRules rules) {
        rules.add(
                ApiKey.SHARE_GROUP_HEARTBEAT,
                (Check<ShareGroupHeartbeatRequest> check) -> GroupRules.subscribe(
                        check, check.request().groupId(), check.request().subscribedTopicNames()));
        rules.add(ApiKey.SHARE_GROUP_DESCRIBE, ShareGroupRules::describe);
        // The handlers check the topics, because a session has some that its requests do not repeat.
        rules.add(
                ApiKey.SHARE_FETCH,
                (Check<ShareFetchRequest> check) -> check.require(
                        READ, GROUP, String.valueOf(check.request().groupId())));
        rules.add(
                ApiKey.SHARE_ACKNOWLEDGE,
                (Check<ShareAcknowledgeRequest> check) -> check.require(
                        READ, GROUP, String.valueOf(check.request().groupId())));
        addOffsets(rules);
    }

    private static void describe(Check<ShareGroupDescribeRequest> check) {
        Client client = check.client();
        check.keep(
                new Part<>(
                        ShareGroupDescribeRequest::groupIds,
                        ShareGroupDescribeRequest::setGroupIds,
                        ShareGroupDescribeResponse::groups,
                        ShareGroupDescribeResponse::setGroups),
                groupId -> client.refusal(DESCRIBE, GROUP, groupId));
        check.correct((ShareGroupDescribeResponse response) -> {
            for (ShareGroupDescribeResponse.DescribedGroup group : response.groups()) {
                group.setAuthorizedOperations(
                        GroupRules.operations(client, group.groupId(), group.authorizedOperations()));
                boolean showsHidden = group.members().stream()
                        .flatMap(member -> member.assignment().topicPartitions().stream())
                        .anyMatch(topic -> !client.mayQuietly(DESCRIBE, TOPIC, topic.topicName()));
                if (showsHidden) {
                    group.setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                            .setErrorMessage(GroupRules.hiddenTopics(group.groupId()))
                            .setMembers(new ArrayList<>());
                }
            }
        });
    }

    /** Topics that the client may not describe are refused, or left out if the request is for all topics of a group. */
    private static void describeOffsets(Check<DescribeShareGroupOffsetsRequest> check) {
        Client client = check.client();
        check.keep(
                new Part<>(
                        DescribeShareGroupOffsetsRequest::groups,
                        DescribeShareGroupOffsetsRequest::setGroups,
                        DescribeShareGroupOffsetsResponse::groups,
                        DescribeShareGroupOffsetsResponse::setGroups),
                group -> client.refusal(DESCRIBE, GROUP, group.groupId()));
        List<List<DescribeShareGroupOffsetsResponseTopic>> refused = new ArrayList<>();
        check.request().groups().forEach(group -> refused.add(refuseTopics(group, client)));
        check.correct((DescribeShareGroupOffsetsResponse response) -> {
            // The served groups come first, in the order of the request.
            for (int i = 0; i < refused.size(); i++) {
                var group = response.groups().get(i);
                if (group.errorCode() == ErrorCode.NONE.code()) {
                    List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>(group.topics());
                    topics.removeIf(topic -> !client.mayQuietly(DESCRIBE, TOPIC, topic.topicName()));
                    topics.addAll(refused.get(i));
                    group.setTopics(topics);
                }
            }
        });
    }

    /** Removes topics from the request of a group and returns their errors. */
    private static List<DescribeShareGroupOffsetsResponseTopic> refuseTopics(
            DescribeShareGroupOffsetsRequestGroup group, Client client) {
        var asked = group.topics();
        if (asked == null) {
            return List.of();
        }
        group.setTopics(asked.stream()
                .filter(topic -> client.may(DESCRIBE, TOPIC, topic.topicName()))
                .toList());
        return asked.stream()
                .filter(topic -> !client.mayQuietly(DESCRIBE, TOPIC, topic.topicName()))
                .map(topic -> new DescribeShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> new DescribeShareGroupOffsetsResponsePartition()
                                        .setPartitionIndex(partition)
                                        .setStartOffset(-1)
                                        .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()))
                                .toList()))
                .toList();
    }

    private static void addOffsets(AccessRules rules) {
        rules.add(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, ShareGroupRules::describeOffsets);
        rules.add(ApiKey.ALTER_SHARE_GROUP_OFFSETS, (Check<AlterShareGroupOffsetsRequest> check) -> {
            if (check.require(READ, GROUP, check.request().groupId())) {
                check.keep(
                        new Part<>(
                                AlterShareGroupOffsetsRequest::topics,
                                AlterShareGroupOffsetsRequest::setTopics,
                                AlterShareGroupOffsetsResponse::responses,
                                AlterShareGroupOffsetsResponse::setResponses),
                        topic -> check.topicRefusal(READ, topic.topicName()),
                        (topics, error) -> topics.stream()
                                .map(topic -> new AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic()
                                        .setTopicName(topic.topicName())
                                        .setPartitions(topic.partitions().stream()
                                                .map(partition ->
                                                        new AlterShareGroupOffsetsResponse
                                                                        .AlterShareGroupOffsetsResponsePartition()
                                                                .setPartitionIndex(partition.partitionIndex())
                                                                .setErrorCode(error.code()))
                                                .toList()))
                                .toList());
            }
        });
        rules.add(ApiKey.DELETE_SHARE_GROUP_OFFSETS, (Check<DeleteShareGroupOffsetsRequest> check) -> {
            if (check.require(DELETE, GROUP, check.request().groupId())) {
                check.keep(
                        new Part<>(
                                DeleteShareGroupOffsetsRequest::topics,
                                DeleteShareGroupOffsetsRequest::setTopics,
                                DeleteShareGroupOffsetsResponse::responses,
                                DeleteShareGroupOffsetsResponse::setResponses),
                        topic -> check.topicRefusal(READ, topic.topicName()),
                        (topics, error) -> topics.stream()
                                .map(topic -> new DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic()
                                        .setTopicName(topic.topicName())
                                        .setErrorCode(error.code()))
                                .toList());
            }
        });
    }
}
