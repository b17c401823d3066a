package io.tidemark.chaos.internal.proxy;

import io.tidemark.broker.faults.request.ErrorAnswer;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.GetTelemetrySubscriptionsRequest;
import io.tidemark.broker.protocol.message.GetTelemetrySubscriptionsResponse;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.tidemark.broker.protocol.message.PushTelemetryResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Creates the answers for the clients of a killed instance, which still have to be closed in this JVM. Every request for
 * records, groups or transactions gets an error that clients do not retry. Without an answer,
 * {@code producer.close()} would block until its records time out, or forever if a transaction is open.
 */
final class ErrorsAfterKill {
    private static final Uuid ANY_CLIENT = new Uuid(1, 1);

    /** The default interval of Kafka, after which clients ask again. */
    private static final int PUSH_INTERVAL_MS = 300_000;

    private ErrorsAfterKill() {}

    /**
     * Returns the answer to a request; null if there is none.
     *
     * @param topics the known topics by name
     */
    static @Nullable ApiMessage answer(
            ApiKey apiKey,
            short version,
            ApiMessage request,
            @Nullable ApiVersionsResponse apiVersions,
            @Nullable MetadataResponse lastMetadata,
            Map<String, MetadataResponseTopic> topics) {
        if (apiKey == ApiKey.API_VERSIONS) {
            return apiVersions;
        }
        if (apiKey == ApiKey.METADATA) {
            return lastMetadata == null ? null : metadata(version, request, lastMetadata, topics);
        }
        if (request instanceof GetTelemetrySubscriptionsRequest subscribing) {
            return noMetrics(subscribing);
        }
        if (apiKey == ApiKey.PUSH_TELEMETRY) {
            return new PushTelemetryResponse();
        }
        ApiMessage failed =
                ErrorAnswer.to(apiKey, version, request, error(apiKey)).orElse(null);
        if (failed instanceof FindCoordinatorResponse found && lastMetadata != null) {
            return coordinator(found, lastMetadata.brokers().get(0));
        }
        return failed;
    }

    /** Requests no metrics. An error would appear in the log of the application, although only the test needs it. */
    private static ApiMessage noMetrics(GetTelemetrySubscriptionsRequest subscribing) {
        Uuid known = subscribing.clientInstanceId();
        return new GetTelemetrySubscriptionsResponse()
                .setClientInstanceId(known.isZero() ? ANY_CLIENT : known)
                .setPushIntervalMs(PUSH_INTERVAL_MS);
    }

    /**
     * Returns an error that clients do not retry. After topic and group authorization errors, a producer can still
     * abort its transaction. After a fatal error, calls that wait for another answer would block until they time out.
     */
    private static ErrorCode error(ApiKey apiKey) {
        return switch (apiKey) {
            case PRODUCE,
                    FETCH,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH,
                    ADD_PARTITIONS_TO_TXN -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            case JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    TXN_OFFSET_COMMIT,
                    ADD_OFFSETS_TO_TXN -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
            default -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    /**
     * Returns any broker as the coordinator, since all give the same answers. Without a coordinator, calls of the
     * producer that wait for one would not end.
     */
    private static ApiMessage coordinator(FindCoordinatorResponse found, MetadataResponseBroker broker) {
        found.coordinators()
                .forEach(coordinator -> coordinator
                        .setErrorCode(ErrorCode.NONE.code())
                        .setNodeId(broker.nodeId())
                        .setHost(broker.host())
                        .setPort(broker.port()));
        return found.coordinators().isEmpty()
                ? found.setErrorCode(ErrorCode.NONE.code())
                        .setNodeId(broker.nodeId())
                        .setHost(broker.host())
                        .setPort(broker.port())
                : found;
    }

    /** Returns the metadata from before the cut: without a leader, clients would retry until they time out. */
    private static ApiMessage metadata(
            short version, ApiMessage request, MetadataResponse last, Map<String, MetadataResponseTopic> topics) {
        MetadataResponse answer = (MetadataResponse)
                ErrorAnswer.to(ApiKey.METADATA, version, request, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                        .orElseGet(MetadataResponse::new);
        List<MetadataResponseTopic> known = new ArrayList<>();
        for (MetadataResponseTopic asked : answer.topics()) {
            known.add(topics.values().stream()
                    .filter(topic -> Objects.equals(topic.name(), asked.name())
                            || (asked.name() == null && topic.topicId().equals(asked.topicId())))
                    .findFirst()
                    .orElse(asked));
        }
        return answer.setErrorCode(ErrorCode.NONE.code())
                .setBrokers(last.brokers())
                .setClusterId(last.clusterId())
                .setControllerId(last.controllerId())
                .setTopics(known);
    }
}
