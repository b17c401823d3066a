package io.tidemark.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Lists what Kafka's clients can read from a cluster. It compiles with every commit that has written a test file. */
final class ClusterContent {
    private final List<String> lines = new ArrayList<>();
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Admin admin;

    private ClusterContent(Admin admin) {
        this.admin = admin;
    }

    static List<String> of(Cluster cluster) throws Exception {
        try (Admin admin = cluster.clients().admin(Map.of("retry.backoff.ms", "10"))) {
            ClusterContent content = new ClusterContent(admin);
            content.add("cluster", admin.describeCluster().clusterId().get());
            content.addConfigs(ConfigResource.Type.BROKER, "", ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
            content.addTopics();
            content.addRecords(cluster, "read_uncommitted");
            content.addRecords(cluster, "read_committed");
            content.addGroups();
            content.addTransactions();
            return content.lines.stream().sorted().toList();
        }
    }

    private void addTopics() throws Exception {
        for (TopicDescription topic : admin.describeTopics(
                        admin.listTopics().names().get())
                .allTopicNames()
                .get()
                .values()) {
            add("topic", topic.name(), topic.topicId());
            addConfigs(ConfigResource.Type.TOPIC, topic.name(), ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
            for (TopicPartitionInfo info : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                partitions.add(partition);
                add(
                        "replicas",
                        partition,
                        info.replicas().stream().map(Node::id).toList());
            }
        }
    }

    private void addConfigs(ConfigResource.Type type, String name, ConfigEntry.ConfigSource source) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                .filter(entry -> entry.source() == source)
                .forEach(entry -> add("config", type, name, entry.name() + "=" + entry.value()));
    }

    private void addRecords(Cluster cluster, String isolation) {
        Map<String, String> config =
                Map.of("isolation.level", isolation, "enable.auto.commit", "false", "fetch.max.wait.ms", "10");
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, config)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            ends.forEach(
                    (partition, end) -> add(isolation, partition, "from", consumer.position(partition), "to", end));
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> add(isolation, text(record)));
            }
        }
    }

    private static String text(ConsumerRecord<String, String> record) {
        List<String> headers = Stream.of(record.headers().toArray())
                .map(header -> header.key() + (header.value() == null ? "" : "=" + new String(header.value(), UTF_8)))
                .toList();
        return record.topic() + "-" + record.partition() + "@" + record.offset() + " leader epoch "
                + record.leaderEpoch().orElseThrow() + " " + record.timestampType() + " " + record.timestamp() + " "
                + headers + " " + record.key() + "=" + record.value();
    }

    private void addGroups() throws Exception {
        for (GroupListing group : admin.listGroups().all().get()) {
            add("group", group.groupId(), group.type().orElseThrow(), group.protocol());
            admin.listConsumerGroupOffsets(group.groupId())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, offset) ->
                            add("group", group.groupId(), partition + "@" + offset.offset(), offset.metadata()));
        }
    }

    private void addTransactions() throws Exception {
        for (TransactionListing listing : admin.listTransactions().all().get()) {
            String id = listing.transactionalId();
            TransactionDescription found =
                    admin.describeTransactions(List.of(id)).description(id).get();
            add(
                    "transaction",
                    id,
                    found.state(),
                    "producer",
                    found.producerId() + "/" + found.producerEpoch(),
                    "timeout",
                    found.transactionTimeoutMs());
        }
    }

    private void add(Object... words) {
        lines.add(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }
}
