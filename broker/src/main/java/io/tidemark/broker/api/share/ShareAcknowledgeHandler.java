package io.tidemark.broker.api.share;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareAcknowledgeRequest;
import io.tidemark.broker.protocol.message.ShareAcknowledgeResponse;
import io.tidemark.broker.protocol.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import io.tidemark.broker.share.partition.Acknowledgement;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.types.Uuid;
import java.util.LinkedHashMap;
import java.util.Map;

/** Handles ShareAcknowledge requests (KIP-932): members accept, release, reject or keep the records they have read. */
final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequest> {
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final ShareContext with;

    ShareAcknowledgeHandler(SharePartitions partitions, ShareSessions sessions, ShareContext with) {
        this.partitions = partitions;
        this.sessions = sessions;
        this.with = with;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.SHARE_ACKNOWLEDGE;
    }

    @Override
    public void handle(RequestContext context, ShareAcknowledgeRequest request) {
        short version = context.apiVersion();
        String groupId = request.groupId();
        String memberId = request.memberId();
        ErrorCode invalid = ShareRequests.check(with.partitions().image(), groupId, memberId);
        if (invalid != ErrorCode.NONE || groupId == null || memberId == null) {
            context.respond(errorResponse(request, version, invalid));
            return;
        }
        ShareSession.Key member = new ShareSession.Key(groupId, memberId);
        ShareSessions.Opened opened = sessions.acknowledge(member, request.shareSessionEpoch());
        if (opened.error() != ErrorCode.NONE) {
            context.respond(errorResponse(request, version, opened.error()));
            return;
        }
        ShareGroupSettings settings = with.configs().of(groupId);
        new Acknowledgements(partitions, context)
                .process(
                        member,
                        ShareRequests.acknowledgements(request),
                        Acknowledgement.Renewal.of(request.isRenewAck(), settings.allowsRenewal()),
                        outcomes -> {
                            ShareAcknowledgeResponse response = response(outcomes, context)
                                    .setAcquisitionLockTimeoutMs(
                                            settings.deliveries().lockDurationMs());
                            if (opened.isLast()) {
                                partitions.onSessionEnded(member, () -> context.respond(response));
                            } else {
                                context.respond(response);
                            }
                        });
    }

    private ShareAcknowledgeResponse response(Map<ShareSession.Item, ErrorCode> outcomes, RequestContext context) {
        ShareAcknowledgeResponse response = new ShareAcknowledgeResponse();
        LeaderHints hints = new LeaderHints(with.partitions()::image, context.listenerName());
        Map<Uuid, ShareAcknowledgeTopicResponse> topics = new LinkedHashMap<>();
        outcomes.forEach((item, error) -> {
            ShareAcknowledgeResponse.PartitionData data = new ShareAcknowledgeResponse.PartitionData()
                    .setPartitionIndex(item.partition())
                    .setErrorCode(error.code());
            LeaderHints.Leader leader = ShareLeaders.hint(with.partitions().image(), hints, item, error);
            if (leader != null) {
                data.setCurrentLeader(new ShareAcknowledgeResponse.LeaderIdAndEpoch()
                        .setLeaderId(leader.leaderId())
                        .setLeaderEpoch(leader.leaderEpoch()));
            }
            topics.computeIfAbsent(item.topicId(), id -> new ShareAcknowledgeTopicResponse().setTopicId(id))
                    .partitions()
                    .add(data);
        });
        response.responses().addAll(topics.values());
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(new ShareAcknowledgeResponse.NodeEndpoint()
                            .setNodeId(node.nodeId())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(node.rack()));
        }
        return response;
    }

    @Override
    public ShareAcknowledgeResponse errorResponse(ShareAcknowledgeRequest request, short version, ErrorCode error) {
        return new ShareAcknowledgeResponse().setErrorCode(error.code());
    }
}
