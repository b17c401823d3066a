package io.tidemark.broker.replication;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the ListOffsets requests for the start and the end of a leader's log, and reads their responses. */
final class LogBoundsRequest {
    private static final long LATEST_TIMESTAMP = -1;
    private static final long EARLIEST_TIMESTAMP = -2;
    private static final long EARLIEST_LOCAL_TIMESTAMP = -4;
    private static final long LATEST_TIERED_TIMESTAMP = -5;

    private final int brokerId;
    private final FollowedPartition partition;

    LogBoundsRequest(int brokerId, FollowedPartition partition) {
        this.brokerId = brokerId;
        this.partition = partition;
    }

    ListOffsetsRequest ofStart() {
        return request(EARLIEST_TIMESTAMP);
    }

    ListOffsetsRequest ofEnd() {
        return request(LATEST_TIMESTAMP);
    }

    ListOffsetsRequest ofLocalStart() {
        return request(EARLIEST_LOCAL_TIMESTAMP);
    }

    ListOffsetsRequest ofLastTiered() {
        return request(LATEST_TIERED_TIMESTAMP);
    }

    /** Returns the offset in a response, or null if the response has an error. */
    @Nullable
    Long answer(ListOffsetsResponse response) {
        for (ListOffsetsResponse.ListOffsetsTopicResponse topic : response.topics()) {
            for (ListOffsetsResponse.ListOffsetsPartitionResponse answer : topic.partitions()) {
                boolean isGood = answer.errorCode() == ErrorCode.NONE.code() && answer.offset() >= 0;
                return isGood ? answer.offset() : null;
            }
        }
        return null;
    }

    /** Starts to rebuild the log from remote storage, if the leader has answered all three requests and still leads. */
    void rebuild(ListOffsetsResponse start, ListOffsetsResponse localStart, ListOffsetsResponse lastTiered) {
        Long startOffset = answer(start);
        Long localStartOffset = answer(localStart);
        Long lastTieredOffset = answer(lastTiered);
        RemoteTier remote = partition.partition().remote();
        if (startOffset != null
                && localStartOffset != null
                && lastTieredOffset != null
                && remote != null
                && partition.partition().leaderEpoch() == partition.leaderEpoch()) {
            int lastEpoch =
                    lastTiered.topics().getFirst().partitions().getFirst().leaderEpoch();
            remote.rebuild(new RemoteTier.LeaderTiers(startOffset, localStartOffset, lastTieredOffset, lastEpoch));
        }
    }

    private ListOffsetsRequest request(long timestamp) {
        return new ListOffsetsRequest()
                .setReplicaId(brokerId)
                .setTopics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .setName(partition.partition().id().topic())
                        .setPartitions(List.of(new ListOffsetsRequest.ListOffsetsPartition()
                                .setPartitionIndex(partition.partition().id().partition())
                                .setCurrentLeaderEpoch(partition.leaderEpoch())
                                .setTimestamp(timestamp)))));
    }
}
