package io.tidemark.broker.api.share;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.share.partition.Acknowledgement;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessions;
import java.util.List;
import java.util.Map;

/**
 * Handles ShareFetch requests (KIP-932): acquires records for a member of a share group, after processing the
 * acknowledgements in the request.
 */
final class ShareFetchHandler implements ApiHandler<ShareFetchRequest> {
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final ShareContext with;
    private final int maxBytes;

    /** @param maxBytes {@code fetch.max.bytes}: the maximum size of a response */
    ShareFetchHandler(SharePartitions partitions, ShareSessions sessions, ShareContext with, int maxBytes) {
        this.partitions = partitions;
        this.sessions = sessions;
        this.with = with;
        this.maxBytes = maxBytes;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.SHARE_FETCH;
    }

    @Override
    public void handle(RequestContext context, ShareFetchRequest request) {
        short version = context.apiVersion();
        String groupId = request.groupId();
        String memberId = request.memberId();
        ErrorCode invalid = ShareRequests.check(with.partitions().image(), groupId, memberId);
        if (invalid == ErrorCode.NONE && request.isRenewAck() && !isOnlyRenewal(request)) {
            invalid = ErrorCode.INVALID_REQUEST;
        }
        if (invalid != ErrorCode.NONE || groupId == null || memberId == null) {
            context.respond(errorResponse(request, version, invalid));
            return;
        }
        ShareSession.Key member = new ShareSession.Key(groupId, memberId);
        Map<ShareSession.Item, List<Acknowledgement>> acknowledgements = ShareRequests.acknowledgements(request);
        ShareSessions.Opened opened = sessions.fetch(member, request.shareSessionEpoch(), !acknowledgements.isEmpty());
        ShareSession session = opened.session();
        if (opened.error() == ErrorCode.SHARE_SESSION_LIMIT_REACHED) {
            // The member tries again at once, so it gets the error after the time in which it expects a response.
            ShareFetchResponse refusal = errorResponse(request, version, opened.error());
            with.loop().scheduleTimeout(Math.max(0, request.maxWaitMs()), () -> context.respond(refusal));
            return;
        }
        if (opened.error() != ErrorCode.NONE || session == null) {
            context.respond(errorResponse(request, version, opened.error()));
            return;
        }
        if (opened.isNew()) {
            context.onDisconnect(() -> onDisconnect(session));
        }
        partitions.dropFailed(groupId);
        update(session, request, opened.isNew());
        Acknowledgement.Renewal renewal = Acknowledgement.Renewal.of(
                request.isRenewAck(), with.configs().of(groupId).allowsRenewal());
        new Acknowledgements(partitions, context).process(member, acknowledgements, renewal, outcomes -> {
            ShareFetchOperation fetch = new ShareFetchOperation(
                    partitions, with, context, session, outcomes, ShareFetchParams.of(request, version, maxBytes));
            if (opened.isLast()) {
                partitions.onSessionEnded(member, fetch::respondWithoutRecords);
            } else {
                fetch.start(request.maxWaitMs());
            }
        });
    }

    /** A request that renews locks must not ask for records (KIP-1222). */
    private static boolean isOnlyRenewal(ShareFetchRequest request) {
        return request.minBytes() == 0
                && request.maxBytes() == 0
                && request.maxRecords() == 0
                && request.maxWaitMs() == 0;
    }

    private static void update(ShareSession session, ShareFetchRequest request, boolean isNew) {
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            topic.partitions()
                    .forEach(partition ->
                            session.add(new ShareSession.Item(topic.topicId(), partition.partitionIndex())));
        }
        if (isNew) {
            return;
        }
        for (ShareFetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(partition -> session.forget(new ShareSession.Item(topic.topicId(), partition)));
        }
    }

    private void onDisconnect(ShareSession session) {
        if (sessions.end(session)) {
            partitions.onSessionEnded(session.key(), () -> {});
        }
        partitions.endWaiting(session);
    }

    @Override
    public ShareFetchResponse errorResponse(ShareFetchRequest request, short version, ErrorCode error) {
        return new ShareFetchResponse().setErrorCode(error.code());
    }
}
