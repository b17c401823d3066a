package io.tidemark.broker.api.metadata;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.controller.TopicNames;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.types.InternalTopics;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles Metadata requests: returns the live brokers, with their endpoints on the client's listener, and topics by
 * name or id. An unknown topic may be created (auto.create.topics.enable); the response does not wait for its
 * creation.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequest> {
    private static final short FIRST_VERSION_WITH_LISTENER_NOT_FOUND = 6;
    private static final short FIRST_VERSION_WITH_NULL_NAMES = 12;

    private final String clusterId;
    private final MetadataSource metadata;
    private final TopicAutoCreation autoCreation;
    private final RandomGenerator random;

    public MetadataHandler(
            String clusterId, MetadataSource metadata, TopicAutoCreation autoCreation, RandomGenerator random) {
        this.clusterId = clusterId;
        this.metadata = metadata;
        this.autoCreation = autoCreation;
        this.random = random;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.METADATA;
    }

    @Override
    public void handle(RequestContext context, MetadataRequest request) {
        short version = context.apiVersion();
        if (version < FIRST_VERSION_WITH_NULL_NAMES && asksById(request)) {
            context.respond(errorResponse(request, version, ErrorCode.INVALID_REQUEST));
            return;
        }
        ClusterView view = new ClusterView(metadata.image(), context.listenerName());
        MetadataResponse response = new MetadataResponse()
                .setClusterId(clusterId)
                .setControllerId(view.anyNodeId(random))
                .setClusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.NOT_REQUESTED);
        for (ClusterView.Node node : view.nodes()) {
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(node.broker().id())
                            .setHost(node.endpoint().host())
                            .setPort(node.endpoint().port())
                            .setRack(node.broker().rack()));
        }
        List<MetadataRequestTopic> asked = request.topics();
        if (asked == null || (version == 0 && asked.isEmpty())) {
            view.image()
                    .topics()
                    .byName()
                    .values()
                    .forEach(topic -> response.topics().add(known(topic, view, version)));
        } else {
            addAsked(asked, request, view, version, response);
        }
        if (request.includeTopicAuthorizedOperations()) {
            for (MetadataResponseTopic topic : response.topics()) {
                if (topic.name() != null) {
                    topic.setTopicAuthorizedOperations(AuthorizedOperations.TOPIC);
                }
            }
        }
        context.respond(response);
    }

    /** Topic ids have a field since version 10, but may be used only since version 12. */
    private static boolean asksById(MetadataRequest request) {
        List<MetadataRequestTopic> asked = request.topics();
        return asked != null
                && asked.stream()
                        .anyMatch(topic ->
                                topic.name() == null || !topic.topicId().isZero());
    }

    private void addAsked(
            List<MetadataRequestTopic> asked,
            MetadataRequest request,
            ClusterView view,
            short version,
            MetadataResponse response) {
        Set<Object> seen = new LinkedHashSet<>();
        boolean creates = request.allowAutoTopicCreation() && autoCreation.isEnabled();
        Set<String> toCreate = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : asked) {
            String name = topic.topicId().isZero() ? topic.name() : null;
            if (!seen.add(name == null ? topic.topicId() : name)) {
                continue;
            }
            TopicImage found = name == null
                    ? view.image().topics().topic(topic.topicId())
                    : view.image().topics().topic(name);
            if (found != null) {
                response.topics().add(known(found, view, version));
            } else if (name == null) {
                response.topics()
                        .add(new MetadataResponseTopic()
                                .setName(null)
                                .setTopicId(topic.topicId())
                                .setErrorCode(ErrorCode.UNKNOWN_TOPIC_ID.code()));
            } else {
                Set<String> existing = view.image().topics().byName().keySet();
                boolean isValid =
                        TopicNames.problem(name) == null && !(creates && autoCreation.takeRefusal(name, existing));
                ErrorCode error = isValid ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.INVALID_TOPIC_EXCEPTION;
                response.topics()
                        .add(new MetadataResponseTopic()
                                .setName(name)
                                .setErrorCode(error.code())
                                .setIsInternal(InternalTopics.contains(name)));
                if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION && !name.equals(InternalTopics.CLUSTER_METADATA)) {
                    toCreate.add(name);
                }
            }
        }
        if (creates) {
            autoCreation.create(toCreate);
        }
    }

    private static MetadataResponseTopic known(TopicImage topic, ClusterView view, short version) {
        MetadataResponseTopic described = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(InternalTopics.contains(topic.name()));
        topic.partitions()
                .forEach(
                        (number, partition) -> described.partitions().add(partition(number, partition, view, version)));
        return described;
    }

    private static MetadataResponsePartition partition(
            int number, PartitionRegistration partition, ClusterView view, short version) {
        MetadataResponsePartition described = new MetadataResponsePartition()
                .setPartitionIndex(number)
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(shown(partition.replicas(), view, version))
                .setIsrNodes(shown(partition.isr(), view, version))
                .setOfflineReplicas(view.offlineReplicas(partition));
        if (view.leaderEndpoint(partition) == null) {
            return described
                    .setLeaderId(PartitionRegistration.NO_LEADER)
                    .setErrorCode(view.leaderProblem(partition, version >= FIRST_VERSION_WITH_LISTENER_NOT_FOUND)
                            .code());
        }
        described.setLeaderId(partition.leader());
        if (described.replicaNodes().size() < partition.replicas().size()
                || described.isrNodes().size() < partition.isr().size()) {
            described.setErrorCode(ErrorCode.REPLICA_NOT_AVAILABLE.code());
        }
        return described;
    }

    /** Leaves out offline replicas for version 0, whose clients treat them as an error. */
    private static List<Integer> shown(List<Integer> replicas, ClusterView view, short version) {
        List<Integer> shown = new ArrayList<>();
        for (int replica : replicas) {
            if (version > 0 || view.isOnline(replica)) {
                shown.add(replica);
            }
        }
        return shown;
    }

    @Override
    public MetadataResponse errorResponse(MetadataRequest request, short version, ErrorCode error) {
        MetadataResponse response = new MetadataResponse().setErrorCode(error.code());
        @Nullable List<MetadataRequestTopic> asked = request.topics();
        if (asked != null) {
            for (MetadataRequestTopic topic : asked) {
                String name = topic.name();
                response.topics()
                        .add(new MetadataResponseTopic()
                                .setName(name == null && version < FIRST_VERSION_WITH_NULL_NAMES ? "" : name)
                                .setTopicId(topic.topicId())
                                .setErrorCode(error.code()));
            }
        }
        return response;
    }
}
