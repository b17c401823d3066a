package io.tidemark.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicsImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.tidemark.broker.protocol.metadata.PartitionRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicPlanTest {
    @Test
    void givesInternalTopicsThePartitionsOfTheSource() {
        TopicPlan plan = plan(Topologies.countByOtherKey(0), Map.of("topic-1", 4));

        assertThat(plan.isReady()).isFalse();
        assertThat(plan.fault().statusCode()).isEqualTo(GroupStatus.MISSING_INTERNAL_TOPICS.code());
        assertThat(plan.missing())
                .extracting(CreatableTopic::name, CreatableTopic::numPartitions)
                .containsExactly(tuple("app-counts-changelog", 4), tuple("app-keys-repartition", 4));
        assertThat(plan.taskCounts()).isEqualTo(Map.of("0", 4, "1", 4));
    }

    @Test
    void usesTheNumberOfPartitionsThatTheApplicationGives() {
        TopicPlan plan = plan(Topologies.countByOtherKey(7), Map.of("topic-1", 4));

        assertThat(plan.taskCounts()).isEqualTo(Map.of("0", 4, "1", 7));
    }

    @Test
    void isReadyWhenAllTopicsExist() {
        TopicPlan plan = plan(
                Topologies.countByOtherKey(0),
                Map.of("topic-1", 4, "app-keys-repartition", 4, "app-counts-changelog", 4));

        assertThat(plan.isReady()).isTrue();
        assertThat(plan.missing()).isEmpty();
    }

    @Test
    void reportsAMissingSourceTopic() {
        TopicPlan plan = plan(Topologies.join(0), Map.of("topic-1", 4));

        assertThat(plan.fault().statusCode()).isEqualTo(GroupStatus.MISSING_SOURCE_TOPICS.code());
        assertThat(plan.fault().statusDetail()).contains("[topic-2]");
        assertThat(plan.missing()).isEmpty();
    }

    @Test
    void reportsAnInternalTopicWithAnotherNumberOfPartitions() {
        TopicPlan plan = plan(Topologies.count(), Map.of("topic-1", 4, "app-counts-changelog", 3));

        assertThat(plan.fault().statusCode()).isEqualTo(GroupStatus.INCORRECTLY_PARTITIONED_TOPICS.code());
        assertThat(plan.fault().statusDetail()).contains("app-counts-changelog has 3 partitions", "needs 4");
    }

    @Test
    void givesARepartitionTopicThePartitionsOfTheTopicThatItIsJoinedWith() {
        TopicPlan plan = plan(Topologies.join(0), Map.of("topic-1", 4, "topic-2", 6));

        assertThat(plan.partitionCounts()).containsEntry("app-keys-repartition", 6);
    }

    @Test
    void reportsAJoinOfTopicsWithDifferentNumbersOfPartitions() {
        TopicPlan plan = plan(Topologies.join(3), Map.of("topic-1", 4, "topic-2", 6));

        assertThat(plan.fault().statusCode()).isEqualTo(GroupStatus.INCORRECTLY_PARTITIONED_TOPICS.code());
    }

    @Test
    void refusesRepartitionTopicsThatFeedEachOther() {
        Subtopology loop = new Subtopology()
                .setSubtopologyId("0")
                .setRepartitionSinkTopics(List.of("loop"))
                .setRepartitionSourceTopics(List.of(new TopicInfo().setName("loop")));
        StreamsGroupHeartbeatRequest.Topology topology =
                new StreamsGroupHeartbeatRequest.Topology().setSubtopologies(List.of(loop));

        assertThatThrownBy(() -> plan(topology, Map.of()))
                .isInstanceOfSatisfying(
                        Rejection.class,
                        rejection -> assertThat(rejection.error()).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY));
    }

    private static TopicPlan plan(StreamsGroupHeartbeatRequest.Topology topology, Map<String, Integer> partitions) {
        return TopicPlan.of(Topology.of(GroupRecords.value(topology)), topics(partitions));
    }

    private static TopicsImage topics(Map<String, Integer> partitions) {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        partitions.forEach((name, count) -> {
            Uuid id = new Uuid(0, name.hashCode());
            delta.replay(1, 1, new TopicRecord().setName(name).setTopicId(id));
            for (int partition = 0; partition < count; partition++) {
                delta.replay(1, 1, new PartitionRecord().setTopicId(id).setPartitionId(partition));
            }
        });
        return delta.apply().topics();
    }
}
