package io.tidemark.broker.faults.request;

import io.tidemark.broker.faults.network.InterceptedRequest;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchRequest.FetchPartition;
import io.tidemark.broker.protocol.message.FetchRequest.FetchTopic;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.FetchResponse.FetchableTopicResponse;
import io.tidemark.broker.protocol.message.FetchResponse.PartitionData;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.transport.NodeClientId;
import io.tidemark.broker.types.Uuid;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps a follower from which a fault withholds records out of the ISR, on Tidemark and on Apache Kafka alike.
 *
 * <p>A leader takes a follower into the ISR at every fetch that has reached the high watermark, and below
 * {@code min.insync.replicas} the high watermark stands. The leader therefore must not see such a fetch. Each {@link
 * StalledFetch} decides this for one partition of one follower. The fetches go to the leader without a fetch session,
 * so that no change of a request outlasts the fault. On the loop of the leader only.
 */
final class StalledFollowers {
    private static final int FIRST_VERSION_WITH_DIVERGENCE = 12;
    private static final int NO_SESSION = -1;

    private final TopicNames topicNames;
    private final Map<Replica, StalledFetch> latest = new HashMap<>();

    private record Replica(int follower, String topic, Uuid topicId, int partition) {}

    StalledFollowers(TopicNames topicNames) {
        this.topicNames = topicNames;
    }

    /**
     * Passes a request to the node, changed if it is the fetch of a stalled follower.
     *
     * @param faults the faults that cover the request
     * @param onHidden gets the fault that stalls a partition whose fetch is hidden from the leader
     */
    void pass(InterceptedRequest request, List<ActiveFault> faults, Consumer<ActiveFault> onHidden) {
        List<ActiveFault> stalls = faults.stream()
                .filter(fault -> fault.action() instanceof FetchAction.WithholdRecords && fault.appliesAlways())
                .sorted(Comparator.comparingLong(StalledFollowers::fromOffset))
                .toList();
        NodeClientId sender = stalls.isEmpty() ? null : NodeClientId.of(request.clientId());
        if (sender == null
                || !sender.purpose().equals(LinkPurpose.REPLICA_FETCHER)
                || request.version() < FIRST_VERSION_WITH_DIVERGENCE
                || !(request.copyOfBody() instanceof FetchRequest fetch)) {
            request.pass();
        } else if (fetch.sessionEpoch() > 0) {
            ErrorAnswer.to(ApiKey.FETCH, request.version(), fetch, ErrorCode.FETCH_SESSION_ID_NOT_FOUND)
                    .ifPresentOrElse(request::answer, request::pass);
        } else {
            Map<Replica, StalledFetch> sent = change(sender.nodeId(), fetch, stalls, onHidden);
            request.passInstead(fetch, answer -> onAnswer(request, sender.nodeId(), sent, answer));
        }
    }

    private Map<Replica, StalledFetch> change(
            int follower, FetchRequest fetch, List<ActiveFault> stalls, Consumer<ActiveFault> onHidden) {
        fetch.setSessionEpoch(NO_SESSION);
        Map<Replica, StalledFetch> sent = new HashMap<>();
        for (FetchTopic topic : fetch.topics()) {
            String name = topic.topic().isEmpty() ? topicNames.nameOf(topic.topicId()) : topic.topic();
            for (FetchPartition partition : topic.partitions()) {
                Replica replica = new Replica(follower, topic.topic(), topic.topicId(), partition.partition());
                stalls.stream()
                        .filter(stall -> stall.scope().coversPartition(name, partition.partition()))
                        .findFirst()
                        .ifPresent(stall -> {
                            StalledFetch next = new StalledFetch(partition, fromOffset(stall), latest.get(replica));
                            latest.put(replica, next);
                            sent.put(replica, next);
                            next.change(partition);
                            if (next.isHidden()) {
                                onHidden.accept(stall);
                            }
                        });
            }
        }
        return sent;
    }

    private static void onAnswer(
            InterceptedRequest request, int follower, Map<Replica, StalledFetch> sent, ApiMessage answer) {
        for (FetchableTopicResponse topic : ((FetchResponse) answer).responses()) {
            for (PartitionData partition : topic.partitions()) {
                StalledFetch fetch =
                        sent.get(new Replica(follower, topic.topic(), topic.topicId(), partition.partitionIndex()));
                if (fetch != null && partition.errorCode() == ErrorCode.NONE.code()) {
                    fetch.onAnswer(partition, request.loop());
                }
            }
        }
    }

    private static long fromOffset(ActiveFault stall) {
        return ((FetchAction.WithholdRecords) stall.action()).fromOffset();
    }
}
