package io.tidemark.broker.api.access;

import static io.tidemark.broker.acl.AclOperation.ALTER;
import static io.tidemark.broker.acl.AclOperation.CREATE;
import static io.tidemark.broker.acl.AclOperation.DELETE;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.tidemark.broker.acl.ResourceType.TOPIC;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import java.util.ArrayList;

/** The rules of the APIs that create, delete and extend topics. */
final class TopicRules {
    private static final int UNKNOWN_COUNT = -1;

    private TopicRules() {}

    static void addTo(AccessRules rules) {
        rules.add(ApiKey.CREATE_TOPICS, TopicRules::create);
        rules.add(ApiKey.DELETE_TOPICS, TopicRules::delete);
        rules.add(
                ApiKey.CREATE_PARTITIONS,
                (Check<CreatePartitionsRequest> check) -> check.keepTopics(
                        ALTER,
                        new Part<>(
                                CreatePartitionsRequest::topics,
                                CreatePartitionsRequest::setTopics,
                                CreatePartitionsResponse::results,
                                CreatePartitionsResponse::setResults),
                        CreatePartitionsRequest.CreatePartitionsTopic::name));
    }

    /** CREATE on the cluster is enough for every topic. The configs of a new topic need a right of their own. */
    private static void create(Check<CreateTopicsRequest> check) {
        if (!check.client().mayQuietlyOnCluster(CREATE)) {
            check.keepTopics(
                    CREATE,
                    new Part<>(
                            CreateTopicsRequest::topics,
                            CreateTopicsRequest::setTopics,
                            CreateTopicsResponse::topics,
                            CreateTopicsResponse::setTopics),
                    CreateTopicsRequest.CreatableTopic::name);
        }
        check.correct((CreateTopicsResponse response) -> {
            for (CreatableTopicResult topic : response.topics()) {
                if (topic.errorCode() == ErrorCode.NONE.code()
                        && !check.client().mayQuietly(DESCRIBE_CONFIGS, TOPIC, topic.name())) {
                    topic.setTopicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                            .setNumPartitions(UNKNOWN_COUNT)
                            .setReplicationFactor((short) UNKNOWN_COUNT)
                            .setConfigs(new ArrayList<>());
                }
            }
        });
    }

    /** DELETE on the cluster is enough for every topic. */
    private static void delete(Check<DeleteTopicsRequest> check) {
        if (check.client().mayQuietlyOnCluster(DELETE)) {
            return;
        }
        if (check.request().topics().isEmpty()) {
            check.keep(
                    new Part<>(
                            DeleteTopicsRequest::topicNames,
                            DeleteTopicsRequest::setTopicNames,
                            DeleteTopicsResponse::responses,
                            DeleteTopicsResponse::setResponses),
                    name -> refusal(check.client(), name));
        } else {
            check.keep(
                    new Part<>(
                            DeleteTopicsRequest::topics,
                            DeleteTopicsRequest::setTopics,
                            DeleteTopicsResponse::responses,
                            DeleteTopicsResponse::setResponses),
                    topic -> refusal(check.client(), topic));
        }
    }

    private static ErrorCode refusal(Client client, DeleteTopicState topic) {
        // The controller looks a topic up by its name if the request has both.
        String name = topic.name() == null ? client.topicName(null, topic.topicId()) : topic.name();
        ErrorCode error = name == null ? ErrorCode.NONE : refusal(client, name);
        if (error != ErrorCode.NONE && client.mayQuietly(DESCRIBE, TOPIC, String.valueOf(name))) {
            // The client may know the name of a topic that it gave by id.
            topic.setName(name);
        }
        return error;
    }

    /** Clients that may describe a topic get UNKNOWN_TOPIC_OR_PARTITION if it does not exist. */
    private static ErrorCode refusal(Client client, String name) {
        boolean isKnownMissing =
                client.image().topics().topic(name) == null && client.mayQuietly(DESCRIBE, TOPIC, name);
        return isKnownMissing ? ErrorCode.NONE : client.refusal(DELETE, TOPIC, name);
    }
}
