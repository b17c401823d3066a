package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;

/** Handles ConsumerGroupHeartbeat requests: a member joins, stays in or leaves its group (KIP-848). */
public final class ConsumerGroupHeartbeatHandler implements ApiHandler<ConsumerGroupHeartbeatRequest> {
    private final CoordinatorAccess<GroupCoordinator> groups;

    public ConsumerGroupHeartbeatHandler(CoordinatorAccess<GroupCoordinator> groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(RequestContext context, ConsumerGroupHeartbeatRequest request) {
        short version = context.apiVersion();
        Caller caller = Callers.of(context);
        groups.writeWithAnswers(
                request.groupId(),
                (shard, nowMs) -> shard.heartbeat(request, caller, context::respond, nowMs),
                error -> context.respond(errorResponse(request, version, error)));
    }

    @Override
    public ConsumerGroupHeartbeatResponse errorResponse(
            ConsumerGroupHeartbeatRequest request, short version, ErrorCode error) {
        return new ConsumerGroupHeartbeatResponse().setErrorCode(error.code());
    }
}
