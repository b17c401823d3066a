package io.tidemark.speed;

import static java.util.stream.Collectors.toMap;

import io.tidemark.Cluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Changes topics and leaders as a test does without Tidemark. Each method returns when the leaders serve requests. */
final class PlainAdmin implements AutoCloseable {
    final Admin admin;

    PlainAdmin(Cluster cluster) {
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.putAll(Map.of("retry.backoff.ms", "2", "retry.backoff.max.ms", "20"));
        this.admin = Admin.create(config);
    }

    void create(List<String> topics, int partitions) throws Exception {
        admin.createTopics(topics.stream()
                        .map(name -> new NewTopic(name, partitions, (short) 3))
                        .toList())
                .all()
                .get();
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : topics) {
            for (int partition = 0; partition < partitions; partition++) {
                all.add(new TopicPartition(topic, partition));
            }
        }
        awaitLeaders(all);
    }

    /** Deletes all topics, and creates some again. */
    void reset(List<String> topics, int partitions) throws Exception {
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
        while (!admin.listTopics().names().get().isEmpty()) {
            Thread.onSpinWait();
        }
        create(topics, partitions);
    }

    void electPreferred(List<String> topics) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> before = describe(topics);
        admin.electLeaders(ElectionType.PREFERRED, null).all().get();
        awaitElected(topics, before, info -> info.replicas().get(0).id());
    }

    /** Elects another leader for each partition, and keeps the assignments. */
    void shuffle(List<String> topics) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> before = describe(topics);
        ToIntFunction<TopicPartitionInfo> next = info -> info.leader().id() % 3 + 1;
        assign(before, info -> {
            List<Integer> reordered = new ArrayList<>(replicas(info));
            reordered.remove(Integer.valueOf(next.applyAsInt(info)));
            reordered.add(0, next.applyAsInt(info));
            return reordered;
        });
        admin.electLeaders(ElectionType.PREFERRED, before.keySet()).all().get();
        assign(before, PlainAdmin::replicas);
        awaitElected(topics, before, next);
    }

    private void assign(
            Map<TopicPartition, TopicPartitionInfo> partitions, Function<TopicPartitionInfo, List<Integer>> replicas)
            throws Exception {
        admin.alterPartitionReassignments(partitions.entrySet().stream()
                        .collect(toMap(
                                Map.Entry::getKey,
                                entry -> Optional.of(new NewPartitionReassignment(replicas.apply(entry.getValue()))))))
                .all()
                .get();
    }

    private static List<Integer> replicas(TopicPartitionInfo info) {
        return info.replicas().stream().map(Node::id).toList();
    }

    private void awaitElected(
            List<String> topics,
            Map<TopicPartition, TopicPartitionInfo> before,
            ToIntFunction<TopicPartitionInfo> leader)
            throws Exception {
        while (describe(topics).entrySet().stream()
                .anyMatch(now -> now.getValue().leader().id() != leader.applyAsInt(before.get(now.getKey())))) {
            Thread.onSpinWait();
        }
        awaitLeaders(before.keySet());
    }

    private Map<TopicPartition, TopicPartitionInfo> describe(List<String> topics) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> all = new HashMap<>();
        admin.describeTopics(topics)
                .allTopicNames()
                .get()
                .forEach((name, topic) ->
                        topic.partitions().forEach(info -> all.put(new TopicPartition(name, info.partition()), info)));
        return all;
    }

    private void awaitLeaders(Collection<TopicPartition> partitions) throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> ends =
                partitions.stream().collect(toMap(name -> name, name -> OffsetSpec.latest()));
        while (true) {
            try {
                admin.listOffsets(ends).all().get();
                return;
            } catch (ExecutionException e) {
                // The broker that was asked may not know a new topic yet.
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
