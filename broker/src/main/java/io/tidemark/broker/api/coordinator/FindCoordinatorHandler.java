package io.tidemark.broker.api.coordinator;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse.Coordinator;
import io.tidemark.broker.purgatory.DelayedOperation;
import io.tidemark.broker.purgatory.Purgatory;
import io.tidemark.broker.types.Endpoint;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles FindCoordinator requests: returns the leader of the partition that stores a group or a transactional id, with
 * its endpoint on the client's listener. The internal topic is created when it is first needed. The first requests wait
 * for it, because clients retry COORDINATOR_NOT_AVAILABLE only after 100 ms. That is the response if the topic takes
 * longer, or if a partition has no leader.
 *
 * <p>Other kinds get INVALID_REQUEST, which clients treat as final; they would retry COORDINATOR_NOT_AVAILABLE forever.
 */
public final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest> {
    private static final short KEYS_VERSION = 4;
    private static final short SHARE_VERSION = 6;
    private static final int NO_NODE = -1;

    /** The longest wait for a new topic. Meanwhile, the client's next requests on this connection wait too. */
    private static final long CREATION_WAIT_MS = 500;

    private final List<CoordinatorKind> kinds;
    private final Supplier<MetadataImage> metadata;
    private final TopicAutoCreation topics;
    private final Purgatory<String> newTopics;

    /**
     * Creates the handler.
     *
     * @param kinds the kinds of coordinators that the cluster has
     * @param newTopics the requests that wait for an internal topic, by its name
     */
    public FindCoordinatorHandler(
            List<CoordinatorKind> kinds,
            Supplier<MetadataImage> metadata,
            TopicAutoCreation topics,
            Purgatory<String> newTopics) {
        this.kinds = List.copyOf(kinds);
        this.metadata = metadata;
        this.topics = topics;
        this.newTopics = newTopics;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.FIND_COORDINATOR;
    }

    @Override
    public void handle(RequestContext context, FindCoordinatorRequest request) {
        if (request.keyType() == CoordinatorKind.SHARE && context.apiVersion() < SHARE_VERSION) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.INVALID_REQUEST));
            return;
        }
        CoordinatorKind kind = kind(request.keyType());
        if (kind == null || exists(kind.topic())) {
            respond(context, request);
            return;
        }
        String topic = kind.topic();
        topics.create(List.of(topic));
        newTopics.completeOrWatch(
                new DelayedOperation() {
                    @Override
                    public boolean isReady() {
                        return exists(topic);
                    }

                    @Override
                    public void onComplete(boolean isExpired) {
                        respond(context, request);
                    }
                },
                List.of(topic),
                CREATION_WAIT_MS);
    }

    private @Nullable CoordinatorKind kind(byte keyType) {
        return kinds.stream()
                .filter(kind -> kind.keyType() == keyType)
                .findFirst()
                .orElse(null);
    }

    private boolean exists(String topic) {
        return metadata.get().topics().topic(topic) != null;
    }

    private void respond(RequestContext context, FindCoordinatorRequest request) {
        FindCoordinatorResponse response = new FindCoordinatorResponse();
        for (String key : keys(request, context.apiVersion())) {
            response.coordinators().add(find(request.keyType(), key, context.listenerName()));
        }
        context.respond(fit(response, context.apiVersion()));
    }

    private static List<String> keys(FindCoordinatorRequest request, short version) {
        return version >= KEYS_VERSION ? request.coordinatorKeys() : List.of(request.key());
    }

    private Coordinator find(byte keyType, String key, String listener) {
        CoordinatorKind kind = kind(keyType);
        if (kind == null) {
            return failed(
                    key,
                    ErrorCode.INVALID_REQUEST,
                    "Coordinators of key type [" + keyType + "] are not served by this broker; expected one of "
                            + kinds.stream().map(CoordinatorKind::keyType).toList());
        }
        if (kind.check(key) != ErrorCode.NONE) {
            return failed(key, kind.check(key), "[" + key + "] is no key of a coordinator for " + kind.topic());
        }
        MetadataImage image = metadata.get();
        TopicImage topic = image.topics().topic(kind.topic());
        PartitionRegistration partition =
                topic == null ? null : topic.partition(kind.partitionOf().applyAsInt(key));
        Endpoint endpoint = partition == null ? null : image.cluster().liveEndpoint(partition.leader(), listener);
        if (partition == null || endpoint == null) {
            return failed(key, ErrorCode.COORDINATOR_NOT_AVAILABLE, null);
        }
        return new Coordinator()
                .setKey(key)
                .setNodeId(partition.leader())
                .setHost(endpoint.host())
                .setPort(endpoint.port());
    }

    private static Coordinator failed(String key, ErrorCode error, @Nullable String message) {
        return new Coordinator()
                .setKey(key)
                .setNodeId(NO_NODE)
                .setHost("")
                .setPort(NO_NODE)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    /** Converts the response for versions before 4, which have one coordinator at the top level. */
    private static FindCoordinatorResponse fit(FindCoordinatorResponse response, short version) {
        if (version >= KEYS_VERSION) {
            return response;
        }
        Coordinator only = response.coordinators().getFirst();
        return new FindCoordinatorResponse()
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port())
                .setErrorCode(only.errorCode())
                .setErrorMessage(only.errorMessage());
    }

    @Override
    public FindCoordinatorResponse errorResponse(FindCoordinatorRequest request, short version, ErrorCode error) {
        FindCoordinatorResponse response = new FindCoordinatorResponse();
        keys(request, version).forEach(key -> response.coordinators().add(failed(key, error, null)));
        return fit(response, version);
    }
}
