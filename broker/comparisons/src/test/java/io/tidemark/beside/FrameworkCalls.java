package io.tidemark.beside;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;

/** The admin calls with which Quarkus and Micronaut start an application. */
final class FrameworkCalls {
    private static final String TOPIC = "quarkus-orders";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private FrameworkCalls() {}

    /** Creates the topics of the dev services, checks the readiness, and opens each page of the dev UI. */
    static void startQuarkus(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        calls.read(
                "existing topics",
                () -> admin.describeTopics(admin.listTopics().names().get()).allTopicNames());
        calls.change(
                "new topics",
                () -> admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1)))
                        .all());
        DescribeClusterResult cluster = admin.describeCluster();
        calls.read("readiness", cluster::nodes);
        calls.read("controller", cluster::controller);
        calls.read("cluster id", cluster::clusterId);
        calls.read("operations", cluster::authorizedOperations);
        calls.read("topics", () -> admin.listTopics().listings());
        calls.read("ACLs", () -> admin.describeAcls(AclBindingFilter.ANY).values());
        readQuarkusGroups(calls);
        calls.write(TOPIC, 3);
        for (int partition : List.of(0, 1)) {
            calls.read("page of partition " + partition, () -> page(calls, new TopicPartition(TOPIC, partition)));
        }
        calls.change("deletion", () -> admin.deleteTopics(List.of(TOPIC)).all());
        calls.read("topics after the deletion", () -> admin.listTopics().listings());
    }

    @SuppressWarnings("removal")
    private static void readQuarkusGroups(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        Collection<ConsumerGroupListing> groups =
                admin.listConsumerGroups().all().get();
        calls.read("groups", () -> groups);
        List<String> ids = groups.stream().map(ConsumerGroupListing::groupId).toList();
        calls.read("members", () -> admin.describeConsumerGroups(ids).all());
        for (String id : ids) {
            calls.read(
                    "offsets of " + id, () -> admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata());
        }
    }

    /** Returns the first and last offset of a partition, and its last two records. */
    private static List<String> page(AdminCalls calls, TopicPartition partition) {
        List<String> page = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = calls.consumer(Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            page.add("from " + consumer.position(partition));
            consumer.seekToEnd(List.of(partition));
            long end = consumer.position(partition);
            page.add("to " + end);
            consumer.seek(partition, Math.max(0, end - 2));
            while (consumer.position(partition) < end) {
                for (ConsumerRecord<String, String> record : consumer.poll(LIMIT)) {
                    page.add(record.offset() + ": " + record.value());
                }
            }
        }
        return page;
    }

    /** Creates the topics that are beans, also when they exist, and makes the health check. */
    static void startMicronaut(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        List<NewTopic> topics = List.of(new NewTopic("micronaut-orders", 1, (short) 1));
        calls.change(
                "first start",
                () -> admin.createTopics(topics, new CreateTopicsOptions()).all());
        calls.refused(
                "second start",
                () -> admin.createTopics(topics, new CreateTopicsOptions()).all());
        DescribeClusterResult cluster =
                admin.describeCluster(new DescribeClusterOptions().timeoutMs((int) LIMIT.toMillis()));
        calls.read("cluster id", cluster::clusterId);
        calls.read("nodes", cluster::nodes);
        ConfigResource controller = new ConfigResource(
                ConfigResource.Type.BROKER, cluster.controller().get().idString());
        calls.read(
                "configs of the controller",
                () -> admin.describeConfigs(List.of(controller)).all());
        calls.change(
                "deletion",
                () -> admin.deleteTopics(List.of("micronaut-orders")).all());
    }
}
