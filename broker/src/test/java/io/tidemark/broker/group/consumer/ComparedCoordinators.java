package io.tidemark.broker.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.GroupDriver;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.assignment.UniformAssignor;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ConsumerGroupMetadataValue;
import io.tidemark.broker.protocol.group.ConsumerGroupTargetAssignmentMemberValue;
import io.tidemark.broker.protocol.group.ShareGroupMetadataValue;
import io.tidemark.broker.protocol.group.StreamsGroupMetadataValue;
import io.tidemark.broker.protocol.metadata.PartitionRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.kafka.coordinator.group.api.streams.assignor.TaskAssignor;
import org.apache.kafka.coordinator.group.streams.assignor.StickyTaskAssignor;
import org.jspecify.annotations.Nullable;

/** A group coordinator of this broker and one of Apache Kafka, with the same configs, topics and time. */
public final class ComparedCoordinators {
    public final GroupDriver ours;
    public final KafkaGroupCoordinator kafkas;
    private final RandomGenerator random;
    private final Map<String, KafkaGroupCoordinator.Topic> topics = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private int comparedRecords;

    /** @param shareAssignor the assignor of share groups */
    public ComparedCoordinators(Map<String, String> configs, PartitionAssignor shareAssignor, RandomGenerator random) {
        this(configs, shareAssignor, new StickyTaskAssignor(), random);
    }

    /** @param taskAssignor the assignor of streams groups */
    public ComparedCoordinators(Map<String, String> configs, TaskAssignor taskAssignor, RandomGenerator random) {
        this(configs, new UniformAssignor(), taskAssignor, random);
    }

    private ComparedCoordinators(
            Map<String, String> configs,
            PartitionAssignor shareAssignor,
            TaskAssignor taskAssignor,
            RandomGenerator random) {
        this.ours = new GroupDriver(configs);
        this.kafkas = new KafkaGroupCoordinator(configs, ours.nowMs, shareAssignor, taskAssignor);
        this.random = random;
    }

    public MetadataImage image() {
        return image;
    }

    /** Lets up to 20 seconds pass. Returns a description. */
    public String advance() {
        long ms = random.nextInt(20_000);
        ours.advance(ms);
        kafkas.advance(ms);
        return "time passes: " + ms;
    }

    /**
     * Creates a topic, or adds partitions to it. Returns a description.
     *
     * @param max the maximum number of topics, and of new partitions
     */
    public String changeTopics(int max) {
        int index = random.nextInt(1, max + 1);
        String name = "topic-" + index;
        KafkaGroupCoordinator.Topic known = topics.get(name);
        int to = (known == null ? 0 : known.partitionCount()) + random.nextInt(1, max + 1);
        setPartitions(name, new Uuid(0, index), to);
        return name + " has " + to + " partitions";
    }

    /** Creates a topic, or adds partitions to it. */
    public void setPartitions(String name, Uuid id, int to) {
        Map<String, KafkaGroupCoordinator.Topic> before = new TreeMap<>(topics);
        MetadataDelta delta = new MetadataDelta(image);
        long offset = image.lastOffset() + 1;
        KafkaGroupCoordinator.Topic known = topics.get(name);
        int from = known == null ? 0 : known.partitionCount();
        if (known == null) {
            delta.replay(offset, 1, new TopicRecord().setName(name).setTopicId(id));
        }
        for (int partition = from; partition < to; partition++) {
            delta.replay(offset, 1, new PartitionRecord().setTopicId(id).setPartitionId(partition));
        }
        topics.put(name, new KafkaGroupCoordinator.Topic(name, id, to));
        image = delta.apply();
        ours.coordinator.onMetadata(delta, image);
        kafkas.onMetadata(before, topics, offset);
    }

    /** Checks that both coordinators have written the same records since the last call. */
    public void compareRecords(int seed, int step, String description) {
        assertThat(normalized(ours.log.subList(comparedRecords, ours.log.size())))
                .as("records of seed %d, step %d: %s", seed, step, description)
                .isEqualTo(normalized(kafkas.records.subList(comparedRecords, kafkas.records.size())));
        comparedRecords = ours.log.size();
    }

    /** Two coordinators that refuse every request would be equal too. */
    public void assertHasComparedRecords(int seed) {
        assertThat(comparedRecords).as("compared records of seed %d", seed).isPositive();
    }

    /** Returns the records in a fixed order. */
    private static List<String> normalized(List<CoordinatorRecord> records) {
        return records.stream()
                .map(record -> record.key() + " " + normalized(record.value()))
                .sorted()
                .toList();
    }

    private static String normalized(@Nullable ApiMessage value) {
        return switch (value) {
            case ConsumerGroupMetadataValue group -> epoch(group.epoch(), group.metadataHash());
            case ShareGroupMetadataValue group -> epoch(group.epoch(), group.metadataHash());
            case StreamsGroupMetadataValue group ->
                epoch(group.epoch(), group.metadataHash()) + ", topology " + group.validatedTopologyEpoch()
                        + ", configs " + group.lastAssignmentConfigs();
            case ConsumerGroupCurrentMemberAssignmentValue member ->
                member.memberEpoch() + ", " + member.previousMemberEpoch() + ", " + member.state()
                        + ", assigned "
                        + epochs(member.assignedPartitions()) + ", revoking "
                        + epochs(member.partitionsPendingRevocation());
            case ConsumerGroupTargetAssignmentMemberValue target -> {
                Map<Uuid, Set<Integer>> partitions = new TreeMap<>();
                target.topicPartitions()
                        .forEach(topic -> partitions.put(topic.topicId(), new TreeSet<>(topic.partitions())));
                yield partitions.toString();
            }
            case null, default -> String.valueOf(value);
        };
    }

    private static String epoch(int epoch, long hash) {
        return "epoch " + epoch + ", hash " + hash;
    }

    private static Map<Uuid, Map<Integer, Integer>> epochs(
            List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics) {
        Map<Uuid, Map<Integer, Integer>> epochs = new TreeMap<>();
        for (ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions topic : topics) {
            Map<Integer, Integer> ofTopic = epochs.computeIfAbsent(topic.topicId(), id -> new TreeMap<>());
            for (int i = 0; i < topic.partitions().size(); i++) {
                ofTopic.put(topic.partitions().get(i), topic.assignmentEpochs().get(i));
            }
        }
        return epochs;
    }
}
