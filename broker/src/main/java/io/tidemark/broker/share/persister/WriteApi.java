package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.WriteShareGroupStateRequest;
import io.tidemark.broker.protocol.message.WriteShareGroupStateRequest.WriteStateData;
import io.tidemark.broker.protocol.message.WriteShareGroupStateResponse;
import io.tidemark.broker.protocol.message.WriteShareGroupStateResponse.WriteStateResult;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareStateAnswer;
import io.tidemark.broker.share.state.ShareStateWrite;
import io.tidemark.broker.share.state.StateBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** WriteShareGroupState: partition leaders store the changes of deliveries. */
public final class WriteApi
        implements StateApi<StateCall.Write, WriteShareGroupStateRequest, WriteShareGroupStateResponse> {
    @Override
    public ApiKey apiKey() {
        return ApiKey.WRITE_SHARE_GROUP_STATE;
    }

    @Override
    public WriteShareGroupStateRequest request(String groupId, List<StateCall.Write> calls) {
        WriteShareGroupStateRequest request = new WriteShareGroupStateRequest().setGroupId(groupId);
        for (StateCall.Write call : calls) {
            WriteShareGroupStateRequest.PartitionData partition = new WriteShareGroupStateRequest.PartitionData()
                    .setPartition(call.key().partition())
                    .setStateEpoch(call.write().stateEpoch())
                    .setLeaderEpoch(call.write().leaderEpoch())
                    .setStartOffset(call.write().startOffset())
                    .setDeliveryCompleteCount(call.write().deliveryCompleteCount());
            for (StateBatch batch : call.write().batches()) {
                partition
                        .stateBatches()
                        .add(new WriteShareGroupStateRequest.StateBatch()
                                .setFirstOffset(batch.firstOffset())
                                .setLastOffset(batch.lastOffset())
                                .setDeliveryState(batch.deliveryState())
                                .setDeliveryCount(batch.deliveryCount()));
            }
            WriteStateData topic = new WriteStateData().setTopicId(call.key().topicId());
            topic.partitions().add(partition);
            request.topics().add(topic);
        }
        return request;
    }

    @Override
    public List<StateCall.Write> calls(WriteShareGroupStateRequest request) {
        List<StateCall.Write> calls = new ArrayList<>();
        for (WriteStateData topic : request.topics()) {
            topic.partitions()
                    .forEach(partition -> calls.add(new StateCall.Write(
                            new ShareKey(request.groupId(), topic.topicId(), partition.partition()),
                            write(partition))));
        }
        return calls;
    }

    private static ShareStateWrite write(WriteShareGroupStateRequest.PartitionData partition) {
        return new ShareStateWrite(
                partition.stateEpoch(),
                partition.leaderEpoch(),
                partition.startOffset(),
                partition.deliveryCompleteCount(),
                partition.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList());
    }

    @Override
    public WriteShareGroupStateResponse response(List<Answered> answers) {
        WriteShareGroupStateResponse response = new WriteShareGroupStateResponse();
        for (Answered each : answers) {
            WriteStateResult topic = StateApi.entry(
                    response.results(),
                    WriteStateResult::topicId,
                    new WriteStateResult().setTopicId(each.key().topicId()));
            topic.partitions()
                    .add(new WriteShareGroupStateResponse.PartitionResult()
                            .setPartition(each.key().partition())
                            .setErrorCode(each.answer().error().code())
                            .setErrorMessage(each.answer().message()));
        }
        return response;
    }

    @Override
    public Map<ShareKey, ShareStateAnswer> answers(String groupId, WriteShareGroupStateResponse response) {
        Map<ShareKey, ShareStateAnswer> answers = new LinkedHashMap<>();
        for (WriteStateResult topic : response.results()) {
            topic.partitions()
                    .forEach(partition -> answers.put(
                            new ShareKey(groupId, topic.topicId(), partition.partition()),
                            ShareStateAnswer.refused(
                                    ErrorCode.forCode(partition.errorCode()), partition.errorMessage())));
        }
        return answers;
    }
}
