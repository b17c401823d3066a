package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteShareGroupStateRequest;
import io.tidemark.broker.protocol.message.DeleteShareGroupStateRequest.DeleteStateData;
import io.tidemark.broker.protocol.message.DeleteShareGroupStateResponse;
import io.tidemark.broker.protocol.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareStateAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** DeleteShareGroupState: the group coordinator deletes the states of share partitions. */
public final class DeleteApi
        implements StateApi<StateCall.Delete, DeleteShareGroupStateRequest, DeleteShareGroupStateResponse> {
    @Override
    public ApiKey apiKey() {
        return ApiKey.DELETE_SHARE_GROUP_STATE;
    }

    @Override
    public DeleteShareGroupStateRequest request(String groupId, List<StateCall.Delete> calls) {
        DeleteShareGroupStateRequest request = new DeleteShareGroupStateRequest().setGroupId(groupId);
        for (StateCall.Delete call : calls) {
            DeleteStateData topic = new DeleteStateData().setTopicId(call.key().topicId());
            topic.partitions()
                    .add(new DeleteShareGroupStateRequest.PartitionData()
                            .setPartition(call.key().partition()));
            request.topics().add(topic);
        }
        return request;
    }

    @Override
    public List<StateCall.Delete> calls(DeleteShareGroupStateRequest request) {
        List<StateCall.Delete> calls = new ArrayList<>();
        for (DeleteStateData topic : request.topics()) {
            topic.partitions()
                    .forEach(partition -> calls.add(new StateCall.Delete(
                            new ShareKey(request.groupId(), topic.topicId(), partition.partition()))));
        }
        return calls;
    }

    @Override
    public DeleteShareGroupStateResponse response(List<Answered> answers) {
        DeleteShareGroupStateResponse response = new DeleteShareGroupStateResponse();
        for (Answered each : answers) {
            DeleteStateResult topic = StateApi.entry(
                    response.results(),
                    DeleteStateResult::topicId,
                    new DeleteStateResult().setTopicId(each.key().topicId()));
            topic.partitions()
                    .add(new DeleteShareGroupStateResponse.PartitionResult()
                            .setPartition(each.key().partition())
                            .setErrorCode(each.answer().error().code())
                            .setErrorMessage(each.answer().message()));
        }
        return response;
    }

    @Override
    public Map<ShareKey, ShareStateAnswer> answers(String groupId, DeleteShareGroupStateResponse response) {
        Map<ShareKey, ShareStateAnswer> answers = new LinkedHashMap<>();
        for (DeleteStateResult topic : response.results()) {
            topic.partitions()
                    .forEach(partition -> answers.put(
                            new ShareKey(groupId, topic.topicId(), partition.partition()),
                            ShareStateAnswer.refused(
                                    ErrorCode.forCode(partition.errorCode()), partition.errorMessage())));
        }
        return answers;
    }
}
