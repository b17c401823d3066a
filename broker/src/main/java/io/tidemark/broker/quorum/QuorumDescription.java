package io.tidemark.broker.quorum;

import io.tidemark.broker.metadata.ControllerRegistration;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.raft.Leader;
import io.tidemark.broker.raft.ReplicaProgress;
import io.tidemark.broker.raft.Voter;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.Uuid;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the response to DescribeQuorum. As in Kafka, a request for anything but the metadata partition gets the same
 * error for all its partitions.
 */
final class QuorumDescription {
    private QuorumDescription() {}

    static DescribeQuorumResponse describe(
            DescribeQuorumRequest request,
            @Nullable Leader leader,
            QuorumSettings settings,
            long logEndOffset,
            long wallTimeMs,
            Collection<ControllerRegistration> controllers) {
        DescribeQuorumResponse response = new DescribeQuorumResponse();
        boolean isMetadata = isOfMetadata(request);
        for (DescribeQuorumRequest.TopicData asked : request.topics()) {
            DescribeQuorumResponse.TopicData topic =
                    new DescribeQuorumResponse.TopicData().setTopicName(asked.topicName());
            response.topics().add(topic);
            for (DescribeQuorumRequest.PartitionData askedPartition : asked.partitions()) {
                DescribeQuorumResponse.PartitionData partition =
                        new DescribeQuorumResponse.PartitionData().setPartitionIndex(askedPartition.partitionIndex());
                topic.partitions().add(partition);
                if (!isMetadata) {
                    partition.setErrorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else if (leader == null) {
                    partition.setErrorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
                } else {
                    describe(partition, leader, settings, logEndOffset, wallTimeMs);
                }
            }
        }
        if (leader != null && isMetadata) {
            addNodes(response, leader, controllers);
        }
        return response;
    }

    private static boolean isOfMetadata(DescribeQuorumRequest request) {
        return request.topics().size() == 1
                && request.topics().getFirst().topicName().equals(InternalTopics.CLUSTER_METADATA)
                && request.topics().getFirst().partitions().size() == 1
                && request.topics().getFirst().partitions().getFirst().partitionIndex() == 0;
    }

    /** Adds the endpoints of each voter, from its registration if there is one, else from the voter set. */
    private static void addNodes(
            DescribeQuorumResponse response, Leader leader, Collection<ControllerRegistration> controllers) {
        for (Voter voter : leader.voterSet().voters()) {
            List<Endpoint> endpoints = voter.endpoints();
            for (ControllerRegistration controller : controllers) {
                if (controller.id() == voter.nodeId()) {
                    endpoints = controller.endpoints();
                }
            }
            DescribeQuorumResponse.Node node = new DescribeQuorumResponse.Node().setNodeId(voter.nodeId());
            endpoints.forEach(endpoint -> node.listeners()
                    .add(new DescribeQuorumResponse.Listener()
                            .setName(endpoint.listener())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())));
            response.nodes().add(node);
        }
    }

    private static void describe(
            DescribeQuorumResponse.PartitionData partition,
            Leader leader,
            QuorumSettings settings,
            long logEndOffset,
            long wallTimeMs) {
        partition
                .setLeaderId(settings.nodeId())
                .setLeaderEpoch(leader.leaderEpoch())
                .setHighWatermark(leader.highWatermark());
        for (ReplicaProgress replica : leader.voters(logEndOffset, wallTimeMs)) {
            // The directory id comes from the voter set. As in Kafka, voters from the configuration have none there.
            Voter voter = leader.voterSet().voter(replica.replicaId());
            Uuid directoryId = voter == null ? replica.directoryId() : voter.directoryId();
            partition.currentVoters().add(state(replica, directoryId));
        }
        leader.observers(logEndOffset, wallTimeMs)
                .forEach(replica -> partition.observers().add(state(replica, replica.directoryId())));
    }

    private static DescribeQuorumResponse.ReplicaState state(ReplicaProgress replica, Uuid directoryId) {
        return new DescribeQuorumResponse.ReplicaState()
                .setReplicaId(replica.replicaId())
                .setReplicaDirectoryId(directoryId)
                .setLogEndOffset(replica.logEndOffset())
                .setLastFetchTimestamp(replica.lastFetchTimeMs())
                .setLastCaughtUpTimestamp(replica.lastCaughtUpTimeMs());
    }
}
