package io.tidemark.broker.group.share;

import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Builds the responses to ShareGroupDescribe. */
final class ShareGroupViews {
    private ShareGroupViews() {}

    static DescribedGroup describe(String groupId, @Nullable ShareGroup group, String assignor, MetadataImage image) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        if (group == null) {
            return described
                    .setErrorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage("Group " + groupId + " is not a share group.");
        }
        described
                .setGroupState(group.stateText())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.target().epoch())
                .setAssignorName(assignor);
        group.members().values().forEach(member -> described.members().add(describe(member, image)));
        return described;
    }

    private static ShareGroupDescribeResponse.Member describe(ShareMember member, MetadataImage image) {
        ShareGroupDescribeResponse.Member described = new ShareGroupDescribeResponse.Member()
                .setMemberId(member.id())
                .setRackId(member.rackId())
                .setMemberEpoch(member.epoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(new ArrayList<>(member.topics()));
        member.assigned().partitions().forEach((topicId, partitions) -> {
            TopicImage topic = image.topics().topic(topicId);
            if (topic != null) {
                described
                        .assignment()
                        .topicPartitions()
                        .add(new ShareGroupDescribeResponse.TopicPartitions()
                                .setTopicId(topicId)
                                .setTopicName(topic.name())
                                .setPartitions(new ArrayList<>(partitions)));
            }
        });
        return described;
    }
}
