package io.tidemark.internal.audit;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads records and configs and commits offsets for the habit of redelivery, without a Kafka client. Thread-safe. */
public final class LogAccess {
    private static final byte TOPIC_RESOURCE = 2;

    private LogAccess() {}

    /** Commits an offset in the name of a member, or of nobody for an empty group. Returns false if that is refused. */
    public static boolean commit(
            Cluster cluster, GroupState group, @Nullable Member member, PartitionState partition, long offset) {
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(group.groupId())
                .setTopics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .setName(partition.topic())
                        .setTopicId(Uuid.fromString(partition.topicId()))
                        .setPartitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partition())
                                .setCommittedOffset(offset)))));
        if (member != null) {
            request.setMemberId(member.memberId())
                    .setGenerationIdOrMemberEpoch(
                            member.epoch() >= 0
                                    ? member.epoch()
                                    : cluster.group(group.groupId())
                                            .generation()
                                            .orElse(-1));
        }
        Function<OffsetCommitResponse, Short> errorCode =
                response -> response.topics().getFirst().partitions().getFirst().errorCode();
        OffsetCommitResponse response = CoordinatorRequests.ofGroup(
                        ClusterInternals.running(cluster).nodes(),
                        group,
                        request,
                        OffsetCommitResponse.class,
                        errorCode,
                        "set an offset of group " + group.groupId())
                .response();
        return errorCode.apply(response) == ErrorCode.NONE.code();
    }

    /** Returns the last record that a consumer with {@code read_committed} gets. It keeps no other in memory. */
    public static Optional<ReplicaRecord> lastRecord(Cluster cluster, TopicPartition partition) {
        AtomicReference<ReplicaRecord> last = new AtomicReference<>();
        forEachRecord(cluster, partition, last::set);
        return Optional.ofNullable(last.get());
    }

    /** Passes on the records that a consumer with {@code read_committed} gets. */
    public static void forEachRecord(Cluster cluster, TopicPartition partition, Consumer<ReplicaRecord> take) {
        PartitionInspection log =
                new PartitionInspection(ClusterInternals.running(cluster).nodes(), partition);
        log.readable(log.state(), true).forEach(take);
    }

    public static boolean isCompacted(Cluster cluster, int brokerId, String topic) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .setResourceType(TOPIC_RESOURCE)
                        .setResourceName(topic)
                        .setConfigurationKeys(List.of("cleanup.policy"))));
        return ClusterInternals.running(cluster)
                .nodes()
                .broker(brokerId)
                .call(request, DescribeConfigsResponse.class, "describe topic " + topic)
                .results()
                .stream()
                .flatMap(result -> result.configs().stream())
                .anyMatch(config -> String.valueOf(config.value()).contains("compact"));
    }
}
