package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse.PartitionData;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of the metadata quorum as its leader reports it, which a broker passes on.
 *
 * @param leaderId the active controller
 * @param leaderEpoch the epoch in which it is active
 * @param highWatermark the end of the committed metadata
 * @param voterIds the controllers
 * @param logEndOffsets the end of the metadata log that each node has fetched, by its id
 */
record QuorumState(
        int leaderId, int leaderEpoch, long highWatermark, List<Integer> voterIds, Map<Integer, Long> logEndOffsets) {

    static QuorumState readFrom(NodeClient broker) throws IOException {
        DescribeQuorumResponse response = broker.describeQuorum();
        require(response.errorCode());
        PartitionData quorum = response.topics().get(0).partitions().get(0);
        require(quorum.errorCode());
        Map<Integer, Long> ends = new HashMap<>();
        quorum.observers().forEach(observer -> ends.put(observer.replicaId(), observer.logEndOffset()));
        quorum.currentVoters().forEach(voter -> ends.put(voter.replicaId(), voter.logEndOffset()));
        return new QuorumState(
                quorum.leaderId(),
                quorum.leaderEpoch(),
                quorum.highWatermark(),
                quorum.currentVoters().stream().map(ReplicaState::replicaId).toList(),
                ends);
    }

    private static void require(short errorCode) throws IOException {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new IOException("no controller answers: " + ErrorCode.forCode(errorCode));
        }
    }

    /** Returns the offset of the last committed metadata record that a node has, or -1. */
    long lastOffsetOf(int nodeId) {
        return Math.min(highWatermark, logEndOffsets.getOrDefault(nodeId, highWatermark)) - 1;
    }

    /** Returns the epoch in which a node is the active controller, or -1. */
    int epochOf(int nodeId) {
        return nodeId == leaderId ? leaderEpoch : -1;
    }
}
