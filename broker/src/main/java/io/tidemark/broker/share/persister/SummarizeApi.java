package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryRequest;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryRequest.ReadStateSummaryData;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryResponse;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareState;
import io.tidemark.broker.share.state.ShareStateAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** ReadShareGroupStateSummary: the group coordinator reads the start offsets that an admin client asks for. */
public final class SummarizeApi
        implements StateApi<
                StateCall.Summarize, ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse> {
    @Override
    public ApiKey apiKey() {
        return ApiKey.READ_SHARE_GROUP_STATE_SUMMARY;
    }

    @Override
    public ReadShareGroupStateSummaryRequest request(String groupId, List<StateCall.Summarize> calls) {
        ReadShareGroupStateSummaryRequest request = new ReadShareGroupStateSummaryRequest().setGroupId(groupId);
        for (StateCall.Summarize call : calls) {
            ReadStateSummaryData topic =
                    new ReadStateSummaryData().setTopicId(call.key().topicId());
            topic.partitions()
                    .add(new ReadShareGroupStateSummaryRequest.PartitionData()
                            .setPartition(call.key().partition())
                            .setLeaderEpoch(call.leaderEpoch()));
            request.topics().add(topic);
        }
        return request;
    }

    @Override
    public List<StateCall.Summarize> calls(ReadShareGroupStateSummaryRequest request) {
        List<StateCall.Summarize> calls = new ArrayList<>();
        for (ReadStateSummaryData topic : request.topics()) {
            topic.partitions()
                    .forEach(partition -> calls.add(new StateCall.Summarize(
                            new ShareKey(request.groupId(), topic.topicId(), partition.partition()),
                            partition.leaderEpoch())));
        }
        return calls;
    }

    @Override
    public ReadShareGroupStateSummaryResponse response(List<Answered> answers) {
        ReadShareGroupStateSummaryResponse response = new ReadShareGroupStateSummaryResponse();
        for (Answered each : answers) {
            ReadShareGroupStateSummaryResponse.PartitionResult partition =
                    new ReadShareGroupStateSummaryResponse.PartitionResult()
                            .setPartition(each.key().partition())
                            .setErrorCode(each.answer().error().code())
                            .setErrorMessage(each.answer().message())
                            .setStartOffset(each.answer().error() == ErrorCode.NONE ? ShareState.NO_START_OFFSET : 0);
            ShareState state = each.answer().state();
            if (state != null) {
                partition
                        .setStateEpoch(state.stateEpoch())
                        .setLeaderEpoch(state.leaderEpoch())
                        .setStartOffset(state.startOffset())
                        .setDeliveryCompleteCount(state.deliveryCompleteCount());
            }
            ReadStateSummaryResult topic = StateApi.entry(
                    response.results(),
                    ReadStateSummaryResult::topicId,
                    new ReadStateSummaryResult().setTopicId(each.key().topicId()));
            topic.partitions().add(partition);
        }
        return response;
    }

    @Override
    public Map<ShareKey, ShareStateAnswer> answers(String groupId, ReadShareGroupStateSummaryResponse response) {
        Map<ShareKey, ShareStateAnswer> answers = new LinkedHashMap<>();
        for (ReadStateSummaryResult topic : response.results()) {
            topic.partitions()
                    .forEach(partition -> answers.put(
                            new ShareKey(groupId, topic.topicId(), partition.partition()), answer(partition)));
        }
        return answers;
    }

    private static ShareStateAnswer answer(ReadShareGroupStateSummaryResponse.PartitionResult partition) {
        ErrorCode error = ErrorCode.forCode(partition.errorCode());
        return error == ErrorCode.NONE
                ? ShareStateAnswer.of(ShareState.summary(
                        partition.stateEpoch(),
                        partition.leaderEpoch(),
                        partition.startOffset(),
                        partition.deliveryCompleteCount()))
                : ShareStateAnswer.refused(error, partition.errorMessage());
    }
}
