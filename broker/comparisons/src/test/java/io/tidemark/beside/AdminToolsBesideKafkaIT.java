package io.tidemark.beside;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.core.KafkaAdmin;

/**
 * Makes the admin calls of application frameworks and of web interfaces to Tidemark and to Apache Kafka, and compares the
 * results. Two consumers read a topic meanwhile, one with each protocol.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AdminToolsBesideKafkaIT {
    @TempDir
    static Path parent;

    private static AdminServer kafka;
    private static AdminServer ours;

    private interface Tool {
        void use(AdminCalls calls) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        kafka = AdminServer.start(parent, true);
        ours = AdminServer.start(parent, false);
    }

    @AfterAll
    static void stop() throws Exception {
        try (AdminServer first = kafka;
                AdminServer second = ours) {
            kafka = null;
            ours = null;
        }
    }

    private static void assertSameResults(Tool tool) throws Exception {
        Answers byKafka = results(kafka, tool);
        results(ours, tool).assertEqualTo(byKafka);
    }

    private static Answers results(AdminServer server, Tool tool) throws Exception {
        String topic = AdminScript.TOPIC_WITH_RECORDS;
        try (AdminCalls calls = new AdminCalls(server);
                KafkaConsumer<String, String> billing = calls.member("billing", "classic", topic);
                KafkaConsumer<String, String> shipping = calls.member("shipping", "consumer", topic)) {
            tool.use(calls);
            return calls.results();
        }
    }

    /** Spring's own bean creates topics when an application starts, and changes them when a newer version starts. */
    @Test
    void springsKafkaAdminCreatesAndChangesTopics() throws Exception {
        assertSameResults(calls -> {
            startSpringApplication(
                    calls,
                    new NewTopic("spring-orders", 1, (short) 1).configs(Map.of("retention.ms", "3600000")),
                    new NewTopic("spring-bills", 1, (short) 1));
            readSpringTopics(calls, "first version", "spring-orders", "spring-bills");

            startSpringApplication(
                    calls,
                    new NewTopic("spring-orders", 4, (short) 1)
                            .configs(Map.of("retention.ms", "7200000", "cleanup.policy", "compact")),
                    new NewTopic("spring-bills", 2, (short) 1),
                    new NewTopic("spring-returns", 1, (short) 1));
            readSpringTopics(calls, "second version", "spring-orders", "spring-bills", "spring-returns");

            KafkaAdmin admin = new KafkaAdmin(calls.settings());
            calls.read("cluster id", admin::clusterId);
            admin.deleteTopics("spring-orders", "spring-bills", "spring-returns");
            calls.awaitChanges();
            calls.read(
                    "topics after the deletion",
                    () -> calls.admin().listTopics().names());
        });
    }

    private static void startSpringApplication(AdminCalls calls, NewTopic... topics) throws Exception {
        KafkaAdmin admin = new KafkaAdmin(calls.settings());
        admin.setFatalIfBrokerNotAvailable(true);
        admin.setModifyTopicConfigs(true);
        try (GenericApplicationContext application = new GenericApplicationContext()) {
            application.registerBean(KafkaAdmin.class, () -> admin);
            application.registerBean(KafkaAdmin.NewTopics.class, () -> new KafkaAdmin.NewTopics(topics));
            application.refresh();
        }
        calls.awaitChanges();
    }

    private static void readSpringTopics(AdminCalls calls, String version, String... topics) throws Exception {
        calls.read("topics of the " + version, () -> new KafkaAdmin(calls.settings()).describeTopics(topics));
        List<ConfigResource> resources = Stream.of(topics)
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        calls.read(
                "configs of the " + version,
                () -> calls.admin().describeConfigs(resources).all());
    }

    @Test
    void quarkusStartsAndItsDevUiShowsTheCluster() throws Exception {
        assertSameResults(FrameworkCalls::startQuarkus);
    }

    @Test
    void micronautStartsAndIsHealthy() throws Exception {
        assertSameResults(FrameworkCalls::startMicronaut);
    }

    @Test
    void akhqShowsAndChangesTheCluster() throws Exception {
        assertSameResults(AkhqPages::open);
    }

    @Test
    void kafkaUiShowsAndChangesTheCluster() throws Exception {
        assertSameResults(KafkaUiPages::open);
    }
}
