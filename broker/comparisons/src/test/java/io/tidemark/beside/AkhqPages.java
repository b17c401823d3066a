package io.tidemark.beside;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** The admin calls of the pages of AKHQ. */
final class AkhqPages {
    private static final String TOPIC = "akhq-orders";
    private static final String GROUP = "akhq-group";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    private AkhqPages() {}

    static void open(AdminCalls calls) throws Exception {
        changeTopic(calls);
        openTopics(calls);
        openNodes(calls);
        openGroups(calls);
        openAcls(calls);
        calls.change(
                "delete topic", () -> calls.admin().deleteTopics(Set.of(TOPIC)).all());
    }

    private static void changeTopic(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("cleanup.policy", "delete"));
        calls.change("create topic", () -> admin.createTopics(Set.of(topic)).all());
        calls.change(
                "add partitions",
                () -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(3)))
                        .all());
        // Clients since 4.0 have no method for this request.
        calls.change("save configs", () -> {
            String fields = "{resources: [{resourceType: 2, resourceName: '" + TOPIC
                    + "', configs: [{name: 'retention.ms', value: '3600000'}]}]}";
            return ((AlterConfigsResponse) calls.server().script().ask(ApiKey.ALTER_CONFIGS, fields))
                    .responses()
                    .get(0)
                    .errorCode();
        });
        calls.write(TOPIC, 5);
        calls.read(
                "delete records",
                () -> admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(2)))
                        .lowWatermarks()
                        .get(PARTITION)
                        .get()
                        .lowWatermark());
    }

    private static void openTopics(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        ListTopicsOptions all = new ListTopicsOptions().listInternal(true);
        calls.read("topics", () -> admin.listTopics(all).listings());
        Collection<String> names = admin.listTopics(all).names().get();
        calls.read("partitions", () -> admin.describeTopics(names).allTopicNames());
        List<TopicPartition> partitions =
                Stream.of(0, 1, 2).map(p -> new TopicPartition(TOPIC, p)).toList();
        try (KafkaConsumer<String, String> consumer = calls.consumer(Map.of())) {
            calls.read("first offsets", () -> consumer.beginningOffsets(partitions));
            calls.read("last offsets", () -> consumer.endOffsets(partitions));
            TopicPartition withTimes = new TopicPartition(AdminScript.TOPIC_WITH_RECORDS, 0);
            calls.read(
                    "offsets since a time",
                    () -> consumer.offsetsForTimes(Map.of(withTimes, AdminScript.FIRST_TIMESTAMP_MS + 1_500)));
        }
        calls.read("topic configs", () -> configs(admin, ConfigResource.Type.TOPIC, names.toArray(String[]::new)));
    }

    private static Object configs(Admin admin, ConfigResource.Type type, String... names) {
        return admin.describeConfigs(Stream.of(names)
                        .map(name -> new ConfigResource(type, name))
                        .toList())
                .all();
    }

    private static void openNodes(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        DescribeClusterResult cluster = admin.describeCluster();
        calls.read("cluster id", cluster::clusterId);
        calls.read("nodes", cluster::nodes);
        calls.read("controller", cluster::controller);
        calls.read("log directories", () -> admin.describeLogDirs(List.of(1)).allDescriptions());
        calls.read(
                "size of a topic",
                () -> admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1).values().stream()
                        .map(folder -> folder.replicaInfos()
                                .get(new TopicPartition(AdminScript.TOPIC_WITH_RECORDS, 0))
                                .size())
                        .toList());
        calls.read("broker configs", () -> configs(admin, ConfigResource.Type.BROKER, "1"));
        calls.read("quorum", () -> admin.describeMetadataQuorum().quorumInfo());
    }

    @SuppressWarnings("removal")
    private static void openGroups(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        // AKHQ sets the offsets of a group with a consumer that never subscribes.
        try (KafkaConsumer<String, String> consumer = calls.consumer(Map.of("group.id", GROUP))) {
            consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(3)));
        }
        Set<String> groups = admin.listConsumerGroups().all().get().stream()
                .map(ConsumerGroupListing::groupId)
                .collect(Collectors.toSet());
        calls.read("groups", () -> admin.describeConsumerGroups(groups).all());
        calls.read(
                "offsets of a group",
                () -> admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata());
        calls.read(
                "delete offsets",
                () -> admin.deleteConsumerGroupOffsets(GROUP, Set.of(PARTITION)).all());
        calls.refused(
                "delete offsets of a live group",
                () -> admin.deleteConsumerGroupOffsets(
                                "billing", Set.of(new TopicPartition(AdminScript.TOPIC_WITH_RECORDS, 0)))
                        .all());
        calls.refused(
                "delete a live group",
                () -> admin.deleteConsumerGroups(Set.of("shipping")).all());
    }

    private static void openAcls(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        calls.read("ACLs", () -> admin.describeAcls(AclBindingFilter.ANY).values());
        AccessControlEntryFilter principal =
                new AccessControlEntryFilter("User:bob", null, AclOperation.ANY, AclPermissionType.ANY);
        ResourcePatternFilter anyResource = new ResourcePatternFilter(ResourceType.ANY, null, PatternType.ANY);
        calls.read(
                "ACLs of a user",
                () -> admin.describeAcls(new AclBindingFilter(anyResource, principal))
                        .values());
        ResourcePatternFilter topic = new ResourcePatternFilter(ResourceType.TOPIC, TOPIC, PatternType.ANY);
        calls.read(
                "ACLs of a topic",
                () -> admin.describeAcls(new AclBindingFilter(topic, AccessControlEntryFilter.ANY))
                        .values());
    }
}
