package io.tidemark.broker.fetch;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The reader's side of a fetch session: leaves out of each request what the leader already knows. Supports only topic
 * ids.
 */
public final class ClientFetchSession {
    private final Map<FetchItem.Key, FetchItem> told = new LinkedHashMap<>();
    private int sessionId = FetchSession.NO_SESSION;
    private int sessionEpoch = FetchSession.OPENING_EPOCH;

    /**
     * Sets the session and the partitions of the next request.
     *
     * @param items all partitions to read
     */
    public void fill(FetchRequest request, Collection<FetchItem> items) {
        Map<FetchItem.Key, FetchItem> wanted = new LinkedHashMap<>();
        for (FetchItem item : items) {
            wanted.put(item.key(), item);
        }
        boolean isFull = sessionEpoch == FetchSession.OPENING_EPOCH;
        List<FetchItem> changed = new ArrayList<>();
        for (FetchItem item : wanted.values()) {
            if (isFull || !item.equals(told.get(item.key()))) {
                changed.add(item);
            }
        }
        request.setSessionId(sessionId).setSessionEpoch(sessionEpoch).setTopics(topics(changed));
        if (!isFull) {
            request.setForgottenTopicsData(forgotten(wanted));
        }
        told.clear();
        told.putAll(wanted);
    }

    /**
     * Updates the session after a response.
     *
     * @return NONE if the response's partitions can be used; otherwise the error, and the next request starts a new
     *     session
     */
    public ErrorCode onResponse(FetchResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            startAnew(error == ErrorCode.FETCH_SESSION_ID_NOT_FOUND ? FetchSession.NO_SESSION : sessionId);
            return error;
        }
        if (sessionEpoch == FetchSession.OPENING_EPOCH) {
            sessionId = response.sessionId();
        }
        sessionEpoch = sessionId == FetchSession.NO_SESSION
                ? FetchSession.OPENING_EPOCH
                : FetchSession.nextEpoch(sessionEpoch);
        return ErrorCode.NONE;
    }

    /**
     * Handles a request without a response. The state of the leader's session is then unknown, so the next request
     * closes it and opens a new one.
     */
    public void onFailure() {
        startAnew(sessionId);
    }

    /** Returns whether the last response has opened or continued a session. */
    public boolean isOpen() {
        return sessionId != FetchSession.NO_SESSION;
    }

    private void startAnew(int closedSessionId) {
        sessionId = closedSessionId;
        sessionEpoch = FetchSession.OPENING_EPOCH;
        told.clear();
    }

    private static List<FetchRequest.FetchTopic> topics(List<FetchItem> items) {
        Map<Uuid, FetchRequest.FetchTopic> topics = new LinkedHashMap<>();
        for (FetchItem item : items) {
            topics.computeIfAbsent(item.topicId(), id -> new FetchRequest.FetchTopic().setTopicId(id))
                    .partitions()
                    .add(new FetchRequest.FetchPartition()
                            .setPartition(item.partition())
                            .setCurrentLeaderEpoch(item.currentLeaderEpoch())
                            .setFetchOffset(item.fetchOffset())
                            .setLastFetchedEpoch(item.lastFetchedEpoch())
                            .setLogStartOffset(item.logStartOffset())
                            .setPartitionMaxBytes(item.maxBytes())
                            .setHighWatermark(item.highWatermark()));
        }
        return new ArrayList<>(topics.values());
    }

    private List<FetchRequest.ForgottenTopic> forgotten(Map<FetchItem.Key, FetchItem> wanted) {
        Map<Uuid, FetchRequest.ForgottenTopic> topics = new LinkedHashMap<>();
        for (FetchItem item : told.values()) {
            if (!wanted.containsKey(item.key())) {
                topics.computeIfAbsent(item.topicId(), id -> new FetchRequest.ForgottenTopic().setTopicId(id))
                        .partitions()
                        .add(item.partition());
            }
        }
        return new ArrayList<>(topics.values());
    }
}
