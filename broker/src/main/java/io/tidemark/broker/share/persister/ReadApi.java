package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ReadShareGroupStateRequest;
import io.tidemark.broker.protocol.message.ReadShareGroupStateRequest.ReadStateData;
import io.tidemark.broker.protocol.message.ReadShareGroupStateResponse;
import io.tidemark.broker.protocol.message.ReadShareGroupStateResponse.ReadStateResult;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareState;
import io.tidemark.broker.share.state.ShareStateAnswer;
import io.tidemark.broker.share.state.StateBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** ReadShareGroupState: new partition leaders read the state of the deliveries. */
public final class ReadApi
        implements StateApi<StateCall.Read, ReadShareGroupStateRequest, ReadShareGroupStateResponse> {
    @Override
    public ApiKey apiKey() {
        return ApiKey.READ_SHARE_GROUP_STATE;
    }

    @Override
    public ReadShareGroupStateRequest request(String groupId, List<StateCall.Read> calls) {
        ReadShareGroupStateRequest request = new ReadShareGroupStateRequest().setGroupId(groupId);
        for (StateCall.Read call : calls) {
            ReadStateData topic = new ReadStateData().setTopicId(call.key().topicId());
            topic.partitions()
                    .add(new ReadShareGroupStateRequest.PartitionData()
                            .setPartition(call.key().partition())
                            .setLeaderEpoch(call.leaderEpoch()));
            request.topics().add(topic);
        }
        return request;
    }

    @Override
    public List<StateCall.Read> calls(ReadShareGroupStateRequest request) {
        List<StateCall.Read> calls = new ArrayList<>();
        for (ReadStateData topic : request.topics()) {
            topic.partitions()
                    .forEach(partition -> calls.add(new StateCall.Read(
                            new ShareKey(request.groupId(), topic.topicId(), partition.partition()),
                            partition.leaderEpoch())));
        }
        return calls;
    }

    @Override
    public ReadShareGroupStateResponse response(List<Answered> answers) {
        ReadShareGroupStateResponse response = new ReadShareGroupStateResponse();
        for (Answered each : answers) {
            ReadShareGroupStateResponse.PartitionResult partition = new ReadShareGroupStateResponse.PartitionResult()
                    .setPartition(each.key().partition())
                    .setErrorCode(each.answer().error().code())
                    .setErrorMessage(each.answer().message());
            ShareState state = each.answer().state();
            if (state != null) {
                partition.setStateEpoch(state.stateEpoch()).setStartOffset(state.startOffset());
                state.batches()
                        .forEach(batch -> partition
                                .stateBatches()
                                .add(new ReadShareGroupStateResponse.StateBatch()
                                        .setFirstOffset(batch.firstOffset())
                                        .setLastOffset(batch.lastOffset())
                                        .setDeliveryState(batch.deliveryState())
                                        .setDeliveryCount(batch.deliveryCount())));
            }
            ReadStateResult topic = StateApi.entry(
                    response.results(),
                    ReadStateResult::topicId,
                    new ReadStateResult().setTopicId(each.key().topicId()));
            topic.partitions().add(partition);
        }
        return response;
    }

    @Override
    public Map<ShareKey, ShareStateAnswer> answers(String groupId, ReadShareGroupStateResponse response) {
        Map<ShareKey, ShareStateAnswer> answers = new LinkedHashMap<>();
        for (ReadStateResult topic : response.results()) {
            topic.partitions()
                    .forEach(partition -> answers.put(
                            new ShareKey(groupId, topic.topicId(), partition.partition()), answer(partition)));
        }
        return answers;
    }

    private static ShareStateAnswer answer(ReadShareGroupStateResponse.PartitionResult partition) {
        ErrorCode error = ErrorCode.forCode(partition.errorCode());
        if (error != ErrorCode.NONE) {
            return ShareStateAnswer.refused(error, partition.errorMessage());
        }
        return ShareStateAnswer.of(ShareState.read(
                partition.stateEpoch(),
                partition.startOffset(),
                partition.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList()));
    }
}
