package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateRequest;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateRequest.InitializeStateData;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateResponse;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareStateAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** InitializeShareGroupState: the group coordinator creates the states of share partitions. */
public final class InitializeApi
        implements StateApi<StateCall.Initialize, InitializeShareGroupStateRequest, InitializeShareGroupStateResponse> {
    @Override
    public ApiKey apiKey() {
        return ApiKey.INITIALIZE_SHARE_GROUP_STATE;
    }

    @Override
    public InitializeShareGroupStateRequest request(String groupId, List<StateCall.Initialize> calls) {
        InitializeShareGroupStateRequest request = new InitializeShareGroupStateRequest().setGroupId(groupId);
        for (StateCall.Initialize call : calls) {
            InitializeStateData topic =
                    new InitializeStateData().setTopicId(call.key().topicId());
            topic.partitions()
                    .add(new InitializeShareGroupStateRequest.PartitionData()
                            .setPartition(call.key().partition())
                            .setStateEpoch(call.stateEpoch())
                            .setStartOffset(call.startOffset()));
            request.topics().add(topic);
        }
        return request;
    }

    @Override
    public List<StateCall.Initialize> calls(InitializeShareGroupStateRequest request) {
        List<StateCall.Initialize> calls = new ArrayList<>();
        for (InitializeStateData topic : request.topics()) {
            topic.partitions()
                    .forEach(partition -> calls.add(new StateCall.Initialize(
                            new ShareKey(request.groupId(), topic.topicId(), partition.partition()),
                            partition.stateEpoch(),
                            partition.startOffset())));
        }
        return calls;
    }

    @Override
    public InitializeShareGroupStateResponse response(List<Answered> answers) {
        InitializeShareGroupStateResponse response = new InitializeShareGroupStateResponse();
        for (Answered each : answers) {
            InitializeStateResult topic = StateApi.entry(
                    response.results(),
                    InitializeStateResult::topicId,
                    new InitializeStateResult().setTopicId(each.key().topicId()));
            topic.partitions()
                    .add(new InitializeShareGroupStateResponse.PartitionResult()
                            .setPartition(each.key().partition())
                            .setErrorCode(each.answer().error().code())
                            .setErrorMessage(each.answer().message()));
        }
        return response;
    }

    @Override
    public Map<ShareKey, ShareStateAnswer> answers(String groupId, InitializeShareGroupStateResponse response) {
        Map<ShareKey, ShareStateAnswer> answers = new LinkedHashMap<>();
        for (InitializeStateResult topic : response.results()) {
            topic.partitions()
                    .forEach(partition -> answers.put(
                            new ShareKey(groupId, topic.topicId(), partition.partition()),
                            ShareStateAnswer.refused(
                                    ErrorCode.forCode(partition.errorCode()), partition.errorMessage())));
        }
        return answers;
    }
}
