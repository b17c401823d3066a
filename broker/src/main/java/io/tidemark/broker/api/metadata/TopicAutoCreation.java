package io.tidemark.broker.api.metadata;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.tidemark.broker.quorum.ControllerChannel;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.FolderNames;
import io.tidemark.broker.types.InternalTopics;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets the controller create missing topics: those that clients request, if {@code auto.create.topics.enable} is set,
 * the internal topics of the coordinators, and those of Kafka Streams applications. Each topic has at most one request in progress.
 */
public final class TopicAutoCreation {
    private static final NodeLog LOG = NodeLog.of(TopicAutoCreation.class);

    private static final short DEFAULT = -1;

    private final ConfigValues values;
    private final FolderNames folderNames;
    private final ControllerChannel channel;
    private final Set<String> underWay = new LinkedHashSet<>();
    private final Set<String> refused = new LinkedHashSet<>();

    public TopicAutoCreation(FolderNames folderNames, ConfigValues values, ControllerChannel channel) {
        this.folderNames = folderNames;
        this.values = values;
        this.channel = channel;
    }

    boolean isEnabled() {
        return values.booleanValue(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE);
    }

    /**
     * Returns true once after the controller has refused a topic that the file system cannot hold beside others. This
     * broker does not decide alone, because it may not know yet that one of the others is deleted.
     */
    boolean takeRefusal(String name, Collection<String> others) {
        return refused.remove(name) && folderNames.problem(name, others) != null;
    }

    /** Starts to create the topics, except those whose creation is already in progress. The names must be valid. */
    public void create(Collection<String> names) {
        create(names.stream().map(this::topic).toList(), result -> {
            report(result);
            if (result.errorCode() == ErrorCode.INVALID_TOPIC_EXCEPTION.code()) {
                refused.add(result.name());
            }
        });
    }

    /** Starts to create a dead-letter queue for share groups. The controller's defaults apply, as in Kafka. */
    public void createDeadLetterQueue(String name) {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(DEFAULT).setReplicationFactor(DEFAULT);
        config(topic, TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE, "true");
        config(topic, TopicConfigs.MESSAGE_TIMESTAMP_TYPE, "CreateTime");
        create(topic);
    }

    /** Starts to create a topic with given settings, unless that is in progress. A refusal is logged. */
    public void create(CreatableTopic topic) {
        create(List.of(topic), TopicAutoCreation::report);
    }

    /**
     * Starts to create topics with given settings, except those whose creation is already in progress.
     *
     * @param onResult called for each topic that the controller has created or refused
     */
    public void create(List<CreatableTopic> topics, Consumer<CreatableTopicResult> onResult) {
        CreateTopicsRequest request = new CreateTopicsRequest();
        for (CreatableTopic topic : topics) {
            if (underWay.add(topic.name())) {
                request.topics().add(topic);
            }
        }
        if (request.topics().isEmpty()) {
            return;
        }
        int timeoutMs = values.intValue(BrokerConfigs.REQUEST_TIMEOUT_MS);
        channel.send(request.setTimeoutMs(timeoutMs), timeoutMs, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                done(request);
                ((CreateTopicsResponse) response).topics().forEach(onResult);
            }

            @Override
            public void onFailure(IOException cause) {
                done(request);
                LOG.debug("Cannot create topics {}: {}", names(request), cause.getMessage());
            }
        });
    }

    private void done(CreateTopicsRequest request) {
        names(request).forEach(underWay::remove);
    }

    private static List<String> names(CreateTopicsRequest request) {
        return request.topics().stream().map(CreatableTopic::name).toList();
    }

    private static void report(CreatableTopicResult result) {
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        if (error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS) {
            LOG.warn("Cannot create topic {}: {} {}", result.name(), error, result.errorMessage());
        }
    }

    private CreatableTopic topic(String name) {
        CreatableTopic topic = new CreatableTopic().setName(name);
        switch (name) {
            case InternalTopics.CONSUMER_OFFSETS -> {
                replicas(
                        topic,
                        BrokerConfigs.OFFSETS_TOPIC_NUM_PARTITIONS,
                        BrokerConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR);
                config(topic, "cleanup.policy", "compact");
                config(topic, "compression.type", "producer");
                config(topic, "segment.bytes", text(BrokerConfigs.OFFSETS_TOPIC_SEGMENT_BYTES));
            }
            case InternalTopics.TRANSACTION_STATE -> {
                replicas(
                        topic,
                        BrokerConfigs.TRANSACTION_STATE_LOG_NUM_PARTITIONS,
                        BrokerConfigs.TRANSACTION_STATE_LOG_REPLICATION_FACTOR);
                config(topic, "cleanup.policy", "compact");
                config(topic, "compression.type", "uncompressed");
                config(topic, "min.insync.replicas", text(BrokerConfigs.TRANSACTION_STATE_LOG_MIN_ISR));
                config(topic, "segment.bytes", text(BrokerConfigs.TRANSACTION_STATE_LOG_SEGMENT_BYTES));
                config(topic, "unclean.leader.election.enable", "false");
            }
            case InternalTopics.SHARE_GROUP_STATE -> {
                replicas(
                        topic,
                        "share.coordinator.state.topic.num.partitions",
                        "share.coordinator.state.topic.replication.factor");
                config(topic, "cleanup.policy", "delete");
                config(topic, "compression.type", "producer");
                config(topic, "min.insync.replicas", text("share.coordinator.state.topic.min.isr"));
                config(topic, "retention.ms", "-1");
                config(topic, "segment.bytes", text("share.coordinator.state.topic.segment.bytes"));
            }
            // As in Kafka, what this broker's configuration leaves out is decided by that of the controller.
            default ->
                topic.setNumPartitions(given(BrokerConfigs.NUM_PARTITIONS))
                        .setReplicationFactor((short) given(BrokerConfigs.DEFAULT_REPLICATION_FACTOR));
        }
        return topic;
    }

    private int given(String name) {
        return values.isGiven(name) ? values.intValue(name) : DEFAULT;
    }

    private void replicas(CreatableTopic topic, String partitions, String replicationFactor) {
        topic.setNumPartitions(values.intValue(partitions))
                .setReplicationFactor((short) values.intValue(replicationFactor));
    }

    private String text(String name) {
        return Long.toString(values.longValue(name));
    }

    private static void config(CreatableTopic topic, String name, String value) {
        topic.configs().add(new CreatableTopicConfig().setName(name).setValue(value));
    }
}
