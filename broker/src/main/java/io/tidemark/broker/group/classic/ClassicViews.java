package io.tidemark.broker.group.classic;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse.DescribedGroupMember;
import org.jspecify.annotations.Nullable;

/** Builds the responses to DescribeGroups. */
final class ClassicViews {
    /** The first version of DescribeGroups that returns an error, not a dead group, for an unknown group (KIP-1043). */
    private static final short GROUP_NOT_FOUND_VERSION = 6;

    private ClassicViews() {}

    static DescribedGroup describe(String groupId, @Nullable ClassicGroup group, short apiVersion) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        if (group == null || group.isDead()) {
            described.setGroupState(GroupStateName.DEAD.toString());
            return apiVersion < GROUP_NOT_FOUND_VERSION
                    ? described
                    : described
                            .setErrorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                            .setErrorMessage("Group " + groupId + " not found.");
        }
        String protocolType = group.protocolType();
        String protocolName = group.protocolName();
        boolean isStable = group.isIn(GroupStateName.STABLE);
        described
                .setGroupState(group.stateText())
                .setProtocolType(protocolType == null ? "" : protocolType)
                .setProtocolData(isStable && protocolName != null ? protocolName : "");
        for (Member member : group.members()) {
            described.members().add(describe(member, isStable ? protocolName : null));
        }
        return described;
    }

    /** Describes a member. During a rebalance it has no metadata, and the assignment of the last generation. */
    private static DescribedGroupMember describe(Member member, @Nullable String protocolName) {
        return new DescribedGroupMember()
                .setMemberId(member.id())
                .setGroupInstanceId(member.instanceId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setMemberMetadata(member.metadata(protocolName))
                .setMemberAssignment(member.assignment());
    }
}
