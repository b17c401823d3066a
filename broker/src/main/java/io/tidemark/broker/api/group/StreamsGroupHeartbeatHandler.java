package io.tidemark.broker.api.group;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.controller.TopicNames;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.types.InternalTopics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles StreamsGroupHeartbeat requests (KIP-1071): a stream thread joins its group, stays in it or leaves it. */
final class StreamsGroupHeartbeatHandler implements ApiHandler<StreamsGroupHeartbeatRequest> {
    private final CoordinatorAccess<GroupCoordinator> groups;
    private final StreamsTopicCreation topics;

    StreamsGroupHeartbeatHandler(CoordinatorAccess<GroupCoordinator> groups, StreamsTopicCreation topics) {
        this.groups = groups;
        this.topics = topics;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(RequestContext context, StreamsGroupHeartbeatRequest request) {
        short version = context.apiVersion();
        String problem = topicProblem(request.topology());
        if (problem != null) {
            context.respond(errorResponse(request, version, ErrorCode.STREAMS_INVALID_TOPOLOGY)
                    .setErrorMessage(problem));
            return;
        }
        groups.write(
                request.groupId(),
                (shard, nowMs) -> shard.streamsHeartbeat(request, Callers.of(context), nowMs),
                heartbeat -> {
                    topics.createMissing(heartbeat, name -> mayCreate(context, name));
                    context.respond(heartbeat.response());
                },
                error -> context.respond(errorResponse(request, version, error)));
    }

    private static boolean mayCreate(RequestContext context, String topic) {
        return context.may(AclOperation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                || context.may(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    /** Returns what is wrong with the name of a topic, or null if all are valid. */
    private static @Nullable String topicProblem(StreamsGroupHeartbeatRequest.@Nullable Topology topology) {
        if (topology == null) {
            return null;
        }
        for (Subtopology part : topology.subtopologies()) {
            List<String> names = new ArrayList<>(part.sourceTopics());
            names.addAll(part.repartitionSinkTopics());
            part.repartitionSourceTopics().forEach(topic -> names.add(topic.name()));
            part.stateChangelogTopics().forEach(topic -> names.add(topic.name()));
            for (String name : names) {
                String problem = InternalTopics.contains(name)
                        ? "Topic " + name + " belongs to the brokers; a topology cannot use it"
                        : TopicNames.problem(name);
                if (problem != null) {
                    return problem;
                }
            }
        }
        return null;
    }

    @Override
    public StreamsGroupHeartbeatResponse errorResponse(
            StreamsGroupHeartbeatRequest request, short version, ErrorCode error) {
        return new StreamsGroupHeartbeatResponse().setErrorCode(error.code());
    }
}
