package io.tidemark.beside;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The admin calls of the pages of Kafka UI. */
final class KafkaUiPages {
    private static final String TOPIC = "kafka-ui-orders";
    private static final String GROUP = "kafka-ui-group";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final TopicPartition WITH_TIMES = new TopicPartition(AdminScript.TOPIC_WITH_RECORDS, 0);
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    private KafkaUiPages() {}

    static void open(AdminCalls calls) throws Exception {
        openBrokers(calls);
        changeTopic(calls);
        openTopics(calls);
        openGroups(calls);
        changeAcls(calls);
        changeQuotas(calls);
        calls.change(
                "delete topic", () -> calls.admin().deleteTopics(List.of(TOPIC)).all());
    }

    private static void openBrokers(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        DescribeClusterResult cluster =
                admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true));
        calls.read("cluster id", cluster::clusterId);
        calls.read("nodes", cluster::nodes);
        calls.read("controller", cluster::controller);
        calls.read("operations", cluster::authorizedOperations);
        calls.read(
                "broker configs", () -> admin.describeConfigs(List.of(BROKER)).all());
        calls.read("log directories", () -> admin.describeLogDirs(List.of(1)).allDescriptions());
        calls.change("set broker config", () -> alter(admin, BROKER, new ConfigEntry("log.retention.ms", "-1")));
        calls.read(
                "changed broker configs",
                () -> admin.describeConfigs(List.of(BROKER)).all());
    }

    private static Object alter(Admin admin, ConfigResource resource, ConfigEntry set, String... removed) {
        List<AlterConfigOp> changes = new ArrayList<>(List.of(new AlterConfigOp(set, OpType.SET)));
        for (String name : removed) {
            changes.add(new AlterConfigOp(new ConfigEntry(name, null), OpType.DELETE));
        }
        return admin.incrementalAlterConfigs(Map.of(resource, changes)).all();
    }

    private static void changeTopic(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty())
                .configs(Map.of("retention.ms", "3600000", "max.message.bytes", "2000000"));
        calls.change("create topic", () -> admin.createTopics(List.of(topic)).all());
        calls.change(
                "add partitions",
                () -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                        .all());
        calls.change(
                "edit configs",
                () -> alter(
                        admin,
                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                        new ConfigEntry("retention.ms", "7200000"),
                        "max.message.bytes"));
        calls.change(
                "change replicas",
                () -> admin.alterPartitionReassignments(
                                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .all());
        calls.write(TOPIC, 5);
        calls.read(
                "producers",
                () -> admin.describeProducers(List.of(PARTITION))
                        .all()
                        .get()
                        .get(PARTITION)
                        .activeProducers());
        calls.read(
                "clear messages",
                () -> admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(3)))
                        .all());
        String folder = calls.server().folder().path().toString();
        calls.read(
                "move to a log directory",
                () -> admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, 0, 1), folder))
                        .all());
    }

    private static void openTopics(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        Collection<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        calls.read("topics", () -> admin.describeTopics(names).topicNameValues());
        List<ConfigResource> resources = names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        DescribeConfigsOptions options =
                new DescribeConfigsOptions().includeSynonyms(true).includeDocumentation(true);
        calls.read(
                "topic configs", () -> admin.describeConfigs(resources, options).values());
        calls.read("first offset", () -> offset(admin, PARTITION, OffsetSpec.earliest()));
        calls.read("last offset", () -> offset(admin, PARTITION, OffsetSpec.latest()));
        calls.read(
                "offset at a time",
                () -> offset(admin, WITH_TIMES, OffsetSpec.forTimestamp(AdminScript.FIRST_TIMESTAMP_MS + 1_500)));
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    @SuppressWarnings("removal")
    private static void openGroups(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        calls.read(
                "reset offsets",
                () -> admin.alterConsumerGroupOffsets(
                                GROUP,
                                Map.of(PARTITION, new OffsetAndMetadata(4), WITH_TIMES, new OffsetAndMetadata(1)))
                        .all());
        calls.refused(
                "reset offsets of a live group",
                () -> admin.alterConsumerGroupOffsets("billing", Map.of(WITH_TIMES, new OffsetAndMetadata(1)))
                        .all());
        List<String> groups = admin.listConsumerGroups().all().get().stream()
                .map(ConsumerGroupListing::groupId)
                .toList();
        calls.read("groups", () -> admin.describeConsumerGroups(groups).all());
        ListConsumerGroupOffsetsSpec everyPartition = new ListConsumerGroupOffsetsSpec().topicPartitions(null);
        calls.read(
                "offsets of groups",
                () -> admin.listConsumerGroupOffsets(
                                Map.of(GROUP, everyPartition, "billing", everyPartition, "shipping", everyPartition))
                        .all());
        calls.read(
                "delete offsets",
                () -> admin.deleteConsumerGroupOffsets(GROUP, Set.of(PARTITION)).all());
        calls.read(
                "delete group", () -> admin.deleteConsumerGroups(List.of(GROUP)).all());
        calls.refused(
                "delete an unknown group",
                () -> admin.deleteConsumerGroups(List.of(GROUP)).all());
    }

    private static void changeAcls(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        AclBinding binding = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "kafka-ui", PatternType.PREFIXED),
                new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW));
        calls.change("create ACL", () -> admin.createAcls(List.of(binding)).all());
        calls.read("ACLs", () -> admin.describeAcls(AclBindingFilter.ANY).values());
        calls.change(
                "delete ACL", () -> admin.deleteAcls(Set.of(binding.toFilter())).all());
    }

    private static void changeQuotas(AdminCalls calls) throws Exception {
        Admin admin = calls.admin();
        ClientQuotaEntity entity =
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "bob", ClientQuotaEntity.CLIENT_ID, "app"));
        calls.change("set quota", () -> alterQuota(admin, entity, 1_000_000.0));
        calls.read(
                "quotas",
                () -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
        calls.change("delete quota", () -> alterQuota(admin, entity, null));
        calls.read(
                "remaining quotas",
                () -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
    }

    private static Object alterQuota(Admin admin, ClientQuotaEntity entity, @Nullable Double bytesPerSecond) {
        return admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        entity, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))))
                .all();
    }
}
