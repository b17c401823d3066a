package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch that a leader has accepted.
 *
 * <pre>{@code
 * for (AcknowledgedWrite write : AcknowledgedWrite.in(response, cluster.partitions())) {
 *     System.out.println(write.partition().name() + " at " + write.baseOffset());
 * }
 * }</pre>
 *
 * @param baseOffset the offset of its first record
 */
public record AcknowledgedWrite(PartitionState partition, long baseOffset) {
    /** @param partitions those of the cluster, since newer responses have only the ids of topics */
    public static List<AcknowledgedWrite> in(ProduceResponse response, List<PartitionState> partitions) {
        List<AcknowledgedWrite> writes = new ArrayList<>();
        for (ProduceResponse.TopicProduceResponse topic : response.responses()) {
            String topicId = topic.topicId().toString();
            for (ProduceResponse.PartitionProduceResponse result : topic.partitionResponses()) {
                partitions.stream()
                        .filter(each -> each.topic().equals(topic.name())
                                || each.topicId().equals(topicId))
                        .filter(each -> each.partition() == result.index() && result.errorCode() == 0)
                        .forEach(each -> writes.add(new AcknowledgedWrite(each, result.baseOffset())));
            }
        }
        return writes;
    }
}
