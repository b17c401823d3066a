package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import java.util.ArrayList;
import java.util.List;

/** Handles LeaveGroup requests: members leave, or an admin removes them. */
public final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequest> {
    /** The first version in which several members may leave at once (KIP-345). */
    private static final short BATCH_VERSION = 3;

    private final CoordinatorAccess<GroupCoordinator> groups;

    public LeaveGroupHandler(CoordinatorAccess<GroupCoordinator> groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.LEAVE_GROUP;
    }

    @Override
    public void handle(RequestContext context, LeaveGroupRequest request) {
        short version = context.apiVersion();
        if (request.groupId().isEmpty()) {
            context.respond(errorResponse(request, version, ErrorCode.INVALID_GROUP_ID));
            return;
        }
        LeaveGroupRequest batch = version >= BATCH_VERSION
                ? request
                : new LeaveGroupRequest()
                        .setGroupId(request.groupId())
                        .setMembers(List.of(new LeaveGroupRequest.MemberIdentity().setMemberId(request.memberId())));
        groups.writeWithAnswers(
                request.groupId(),
                (shard, nowMs) -> shard.leave(batch, answer -> context.respond(fit(answer, version)), nowMs),
                error -> context.respond(errorResponse(request, version, error)));
    }

    /** Converts the response for older versions, in which the only member's error is at the top level. */
    private static LeaveGroupResponse fit(LeaveGroupResponse response, short version) {
        if (version >= BATCH_VERSION) {
            return response;
        }
        short error = response.errorCode() == ErrorCode.NONE.code()
                        && !response.members().isEmpty()
                ? response.members().getFirst().errorCode()
                : response.errorCode();
        return response.setErrorCode(error).setMembers(new ArrayList<>());
    }

    @Override
    public LeaveGroupResponse errorResponse(LeaveGroupRequest request, short version, ErrorCode error) {
        return new LeaveGroupResponse().setErrorCode(error.code());
    }
}
