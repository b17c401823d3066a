package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.ConfigType;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import io.tidemark.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.tidemark.broker.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.tidemark.broker.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.tidemark.broker.protocol.message.AlterReplicaLogDirsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.ListConfigResourcesRequest;
import io.tidemark.broker.protocol.message.ListConfigResourcesResponse;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests about configs and topics to Tidemark and to Apache Kafka, and compares the answers. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConfigsBesideKafkaIT {
    private static final String BROKER = "1";
    private static final String ALL_BROKERS = "";
    private static final Uuid UNKNOWN_ID = new Uuid(7, 9);
    private static final Set<String> READ_AT_OUR_START = Set.of(
            "allow.everyone.if.no.acl.found",
            "sasl.enabled.mechanisms",
            "sasl.jaas.config",
            "sasl.mechanism.inter.broker.protocol",
            "ssl.cipher.suites",
            "ssl.client.auth",
            "ssl.enabled.protocols",
            "ssl.endpoint.identification.algorithm",
            "ssl.keymanager.algorithm",
            "ssl.protocol",
            "ssl.trustmanager.algorithm",
            "super.users");
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    @TempDir
    Path parent;

    @Test
    void oursAnswersWhatKafkaAnswers() throws Exception {
        Map<String, String> byKafka;
        try (DataFolder folder = folder("kafka")) {
            folder.formatByKafka();
            try (ServerProcess kafka = folder.serveByKafka()) {
                byKafka = answers(folder);
                kafka.stop();
            }
        }

        Map<String, String> byOurs = new TreeMap<>();
        try (DataFolder folder = folder("ours");
                ServerProcess ours = folder.serveByOurs()) {
            byOurs.putAll(answers(folder));
            ours.stop();
        }

        Map<String, String> differences = new TreeMap<>();
        byKafka.forEach((question, answer) -> {
            if (!answer.equals(byOurs.get(question))) {
                differences.put(question, "Kafka: " + answer + "; ours: " + byOurs.get(question));
            }
        });
        assertThat(differences).isEmpty();
        assertThat(byOurs).containsEntry("admin's topic by unknown id", "UnknownTopicIdException");
    }

    private DataFolder folder(String name) throws IOException {
        return new DataFolder(
                Files.createDirectory(parent.resolve(name)),
                true,
                List.of("delete.topic.enable=false", "group.consumer.heartbeat.interval.ms=6000"));
    }

    private static Map<String, String> answers(DataFolder folder) throws Exception {
        Map<String, String> answers = new TreeMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", folder.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            answers.put("admin's topic by unknown id", describe(admin, org.apache.kafka.common.Uuid.randomUuid()));
        }
        try (RawConnection connection = new RawConnection(folder.bootstrapServers())) {
            for (String name : List.of(
                    "log.dirs",
                    "node.id",
                    "num.partitions",
                    "advertised.listeners",
                    "broker.rack",
                    "log.retention.hours",
                    "default.replication.factor",
                    "socket.send.buffer.bytes",
                    "no.such.config",
                    "log.retention.ms",
                    "message.max.bytes",
                    "num.io.threads",
                    "min.insync.replicas",
                    "leader.replication.throttled.rate",
                    "ssl.keystore.password")) {
                for (String broker : List.of(BROKER, ALL_BROKERS)) {
                    answers.put(
                            "set " + name + " of broker [" + broker + "]",
                            alter(connection, ConfigResource.BROKER, broker, change(name, SET, "5")));
                    answers.put(
                            "replace by " + name + " of broker [" + broker + "]",
                            replace(connection, ConfigResource.BROKER, broker, name));
                }
            }
            for (ConfigKey key : kafkaConfigs()) {
                for (String broker : List.of(BROKER, ALL_BROKERS)) {
                    answers.put(
                            "set " + key.name() + " to its default, of broker [" + broker + "]",
                            alter(connection, ConfigResource.BROKER, broker, change(key.name(), SET, value(key))));
                }
            }
            byte topic = ConfigResource.TOPIC;
            answers.put(
                    "bad value", alter(connection, ConfigResource.BROKER, BROKER, change("num.io.threads", SET, "x")));
            for (String change : List.of(
                    "leader.replication.throttled.rate=x",
                    "leader.replication.throttled.rate=-1",
                    "log.retention.ms=x",
                    "log.segment.bytes=5",
                    "log.cleanup.policy=shred")) {
                String[] parts = change.split("=", -1);
                answers.put(
                        "set " + change,
                        alter(connection, ConfigResource.BROKER, BROKER, change(parts[0], SET, parts[1])));
            }
            answers.put(
                    "delete a static one",
                    alter(connection, ConfigResource.BROKER, BROKER, change("node.id", DELETE, null)));
            answers.put("no broker", alter(connection, ConfigResource.BROKER, "x", change("num.io.threads", SET, "5")));
            answers.put(
                    "same key twice",
                    alter(
                            connection,
                            topic,
                            "orders",
                            change("retention.ms", SET, "1"),
                            change("retention.ms", SET, "2")));
            answers.put("null value", alter(connection, topic, "orders", change("retention.ms", SET, null)));
            answers.put("empty topic", alter(connection, topic, "", change("retention.ms", SET, "1")));
            answers.put("impossible topic", alter(connection, topic, "a/b", change("retention.ms", SET, "1")));
            answers.put("unknown topic", alter(connection, topic, "other", change("retention.ms", SET, "1")));
            answers.put("unknown topic config", alter(connection, topic, "orders", change("retention", SET, "1")));
            answers.put(
                    "tiered topic", alter(connection, topic, "orders", change("remote.storage.enable", SET, "true")));
            answers.put("unknown type", alter(connection, (byte) 77, "orders", change("retention.ms", SET, "1")));
            answers.put(
                    "group",
                    alter(
                            connection,
                            ConfigResource.GROUP,
                            "billing",
                            change("consumer.session.timeout.ms", SET, "46000")));
            answers.put(
                    "nameless group",
                    alter(connection, ConfigResource.GROUP, "", change("consumer.session.timeout.ms", SET, "46000")));
            answers.put(
                    "unknown group config",
                    alter(connection, ConfigResource.GROUP, "billing", change("colour", SET, "1")));

            for (String change : List.of(
                    "metrics=a.,b.",
                    "metrics=a.,a.",
                    "metrics=",
                    "interval.ms=100",
                    "interval.ms=99",
                    "interval.ms=3600001",
                    "interval.ms=x",
                    "match=client_id=orders-.*",
                    "match=client_id=(",
                    "match=client_id",
                    "match=client_id=a=b",
                    "match=colour=red",
                    "colour=red")) {
                String[] parts = change.split("=", 2);
                answers.put(
                        "subscription " + change,
                        alter(connection, ConfigResource.CLIENT_METRICS, "all", change(parts[0], SET, parts[1])));
            }
            answers.put(
                    "nameless subscription",
                    alter(connection, ConfigResource.CLIENT_METRICS, "", change("interval.ms", SET, "100")));
            answers.put("configs of a subscription", describe(connection, ConfigResource.CLIENT_METRICS, "all", false));
            answers.put(
                    "configs of a nameless subscription",
                    describe(connection, ConfigResource.CLIENT_METRICS, "", false));
            byte logger = ConfigResource.BROKER_LOGGER;
            answers.put("unknown logger", alter(connection, logger, BROKER, change("no.such", SET, "INFO")));
            answers.put("append to a logger", alter(connection, logger, BROKER, change("root", (byte) 2, "INFO")));
            answers.put("logger of another broker", alter(connection, logger, "7", change("root", SET, "INFO")));
            answers.put("logger of all brokers", alter(connection, logger, "", change("root", SET, "INFO")));
            answers.put("replace loggers", replace(connection, logger, BROKER, "root"));
            answers.put("loggers of another broker", describe(connection, logger, "7", false));
            answers.put("resources, version 0", resources(connection, 0));
            answers.put("resources, version 1", resources(connection, 1));
            for (byte type : new byte[] {0, 2, 4, 8, 16, 32, 77}) {
                answers.put("resources of type " + type, resources(connection, 1, type));
            }

            answers.put("configs of a topic", describe(connection, topic, "orders", false));
            answers.put(
                    "documentation", describe(connection, topic, "orders", true).replaceAll("=.*", ""));
            answers.put("configs of a group", describe(connection, ConfigResource.GROUP, "billing", false));
            answers.put("configs of an unknown group", describe(connection, ConfigResource.GROUP, "shipping", false));
            answers.put("configs of a nameless group", describe(connection, ConfigResource.GROUP, "", false));
            answers.put("configs of an unknown type", describe(connection, (byte) 77, "orders", false));

            for (int version : new int[] {10, 11, 12, 13}) {
                answers.put("topic by unknown id, version " + version, metadata(connection, version, null, UNKNOWN_ID));
                answers.put(
                        "topic by name and id, version " + version,
                        metadata(connection, version, "orders", UNKNOWN_ID));
                answers.put("topic by name, version " + version, metadata(connection, version, "other", Uuid.ZERO));
            }
            for (int version : new int[] {1, 2, 3, 4, 5, 6}) {
                answers.put("delete a topic, version " + version, delete(connection, version, "orders"));
                answers.put("delete an unknown topic, version " + version, delete(connection, version, "other"));
            }
            for (String name :
                    List.of("a/b", "", "other", "orders", "a".repeat(213), "a".repeat(214), "a".repeat(300))) {
                answers.put(
                        "move [" + name + "]",
                        move(connection, name, folder.path().toString()));
                answers.put("move [" + name + "] to nowhere", move(connection, name, "/no/such/folder"));
            }
        }
        return answers;
    }

    private static String describe(Admin admin, org.apache.kafka.common.Uuid id) throws InterruptedException {
        try {
            return "found "
                    + admin.describeTopics(TopicCollection.ofTopicIds(List.of(id)))
                            .allTopicIds()
                            .get();
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        }
    }

    /**
     * Returns the configs to compare: without Tidemark's own ones, class names that Kafka would load, and configs that
     * Tidemark reads only at its start.
     */
    private static List<ConfigKey> kafkaConfigs() {
        return BrokerConfigs.DEFINITION.keys().stream()
                .filter(key -> !key.name().startsWith("cluster.") && !key.name().startsWith("tidemark."))
                .filter(key -> !READ_AT_OUR_START.contains(key.name()))
                .filter(key -> key.type() != ConfigType.CLASS || key.defaultText() != null)
                .toList();
    }

    private static String value(ConfigKey key) {
        String text = key.defaultText();
        if (text != null) {
            return text;
        }
        return switch (key.type()) {
            case BOOLEAN -> "true";
            case INT, SHORT, LONG, DOUBLE -> "5";
            default -> "x";
        };
    }

    private static AlterableConfig change(String name, byte operation, @Nullable String value) {
        return new AlterableConfig().setName(name).setConfigOperation(operation).setValue(value);
    }

    private static String alter(RawConnection connection, byte type, String name, AlterableConfig... changes)
            throws IOException {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .setValidateOnly(type != ConfigResource.GROUP)
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigs(List.of(changes))));
        ApiMessage answer = connection.ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, request);
        return "error "
                + ((IncrementalAlterConfigsResponse) answer).responses().get(0).errorCode();
    }

    private static String replace(RawConnection connection, byte type, String name, String config) throws IOException {
        AlterConfigsRequest request = new AlterConfigsRequest()
                .setValidateOnly(true)
                .setResources(List.of(new AlterConfigsRequest.AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigs(List.of(new AlterConfigsRequest.AlterableConfig()
                                .setName(config)
                                .setValue("5")))));
        ApiMessage answer = connection.ask(ApiKey.ALTER_CONFIGS, 2, request);
        return "error " + ((AlterConfigsResponse) answer).responses().get(0).errorCode();
    }

    private static String describe(RawConnection connection, byte type, String name, boolean documentation)
            throws IOException {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setIncludeDocumentation(documentation)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigurationKeys(type == ConfigResource.TOPIC ? List.of("retention.ms") : null)));
        DescribeConfigsResult result = ((DescribeConfigsResponse) connection.ask(ApiKey.DESCRIBE_CONFIGS, 4, request))
                .results()
                .get(0);
        Map<String, String> configs = new TreeMap<>();
        for (DescribeConfigsResourceResult config : result.configs()) {
            configs.put(
                    config.name(),
                    config.value() + " from " + config.configSource() + ", type " + config.configType()
                            + (config.readOnly() ? ", read only" : "") + ", documented: "
                            + (config.documentation() != null));
        }
        return "error " + result.errorCode() + " " + configs;
    }

    private static String resources(RawConnection connection, int version, Byte... types) throws IOException {
        ListConfigResourcesResponse answer = (ListConfigResourcesResponse) connection.ask(
                ApiKey.LIST_CONFIG_RESOURCES,
                version,
                new ListConfigResourcesRequest().setResourceTypes(List.of(types)));
        return "error " + answer.errorCode() + " "
                + answer.configResources().stream()
                        .map(resource -> resource.resourceType() + " " + resource.resourceName())
                        .sorted()
                        .toList();
    }

    private static String metadata(RawConnection connection, int version, @Nullable String name, Uuid id)
            throws IOException {
        MetadataRequest request = new MetadataRequest()
                .setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestTopic().setName(name).setTopicId(id)));
        MetadataResponse answer = (MetadataResponse) connection.ask(ApiKey.METADATA, version, request);
        StringBuilder text = new StringBuilder("error " + answer.errorCode());
        answer.topics()
                .forEach(topic -> text.append(", topic [" + topic.name() + "] has error " + topic.errorCode()
                        + (topic.topicId().equals(id) ? " and the id asked for" : " and another id")));
        return text.toString();
    }

    private static String delete(RawConnection connection, int version, String name) throws IOException {
        DeleteTopicsRequest request = new DeleteTopicsRequest().setTimeoutMs(30_000);
        if (version < 6) {
            request.setTopicNames(List.of(name));
        } else {
            request.setTopics(List.of(new DeleteTopicState().setName(name)));
        }
        DeleteTopicsResponse answer = (DeleteTopicsResponse) connection.ask(ApiKey.DELETE_TOPICS, version, request);
        return answer.responses().stream()
                .map(topic -> topic.name() + " has error " + topic.errorCode())
                .toList()
                .toString();
    }

    private static String move(RawConnection connection, String topic, String path) throws IOException {
        AlterReplicaLogDirsRequest request = new AlterReplicaLogDirsRequest()
                .setDirs(List.of(new AlterReplicaLogDir()
                        .setPath(path)
                        .setTopics(List.of(
                                new AlterReplicaLogDirTopic().setName(topic).setPartitions(List.of(0))))));
        AlterReplicaLogDirsResponse answer =
                (AlterReplicaLogDirsResponse) connection.ask(ApiKey.ALTER_REPLICA_LOG_DIRS, 2, request);
        return "error " + answer.results().get(0).partitions().get(0).errorCode();
    }
}
