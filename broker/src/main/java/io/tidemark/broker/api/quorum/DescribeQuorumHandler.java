package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.quorum.QuorumController;
import io.tidemark.broker.types.Uuid;

/** Handles DescribeQuorum requests on a controller's listener. */
final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequest> {
    private static final short FIRST_VERSION_WITH_NODES = 2;

    private final QuorumController node;

    DescribeQuorumHandler(QuorumController node) {
        this.node = node;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.DESCRIBE_QUORUM;
    }

    @Override
    public void handle(RequestContext context, DescribeQuorumRequest request) {
        DescribeQuorumResponse response = node.describeQuorum(request);
        if (context.apiVersion() < FIRST_VERSION_WITH_NODES) {
            response.nodes().clear();
            response.topics().forEach(topic -> topic.partitions().forEach(DescribeQuorumHandler::removeDirectoryIds));
        }
        context.respond(response);
    }

    private static void removeDirectoryIds(DescribeQuorumResponse.PartitionData partition) {
        partition.currentVoters().forEach(replica -> replica.setReplicaDirectoryId(Uuid.ZERO));
        partition.observers().forEach(replica -> replica.setReplicaDirectoryId(Uuid.ZERO));
    }

    @Override
    public ApiMessage errorResponse(DescribeQuorumRequest request, short version, ErrorCode error) {
        return new DescribeQuorumResponse().setErrorCode(error.code());
    }
}
