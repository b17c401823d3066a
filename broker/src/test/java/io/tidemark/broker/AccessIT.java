package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests ACLs with Kafka's own clients, which log in as the user {@code billing}. */
@Timeout(120)
class AccessIT {
    private static final Map<String, String> AUTHORIZER = Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "listener.name.clients.sasl.enabled.mechanisms",
            "PLAIN",
            "transaction.state.log.replication.factor",
            "1",
            "transaction.state.log.min.isr",
            "1",
            "listener.name.clients.plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_billing=\"secret\";");
    private static final Map<String, String> BILLING = Map.of(
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "PLAIN",
            "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"billing\""
                    + " password=\"secret\";");

    @TempDir
    Path folder;

    private SecuredNode node;
    private Admin operator;

    @BeforeEach
    void startNode() throws Exception {
        node = SecuredNode.start(folder, "SASL_PLAINTEXT", AUTHORIZER);
        operator = node.admin();
        operator.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("secrets", 1, (short) 1)))
                .all()
                .get(30, SECONDS);
    }

    @AfterEach
    void stopNode() throws Exception {
        operator.close(Duration.ZERO);
        node.close();
    }

    @Test
    void producerNeedsWriteOnTheTopic() throws Exception {
        try (KafkaProducer<String, String> producer = node.producer(BILLING)) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "book"))
                            .get(30, SECONDS))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
        }

        allow(ResourceType.TOPIC, "orders", AclOperation.WRITE);

        try (KafkaProducer<String, String> producer = node.producer(BILLING)) {
            assertThat(producer.send(new ProducerRecord<>("orders", "book"))
                            .get(30, SECONDS)
                            .offset())
                    .isZero();
        }
    }

    @Test
    void consumerNeedsReadOnTheGroupAndTheTopicAndContinuesOnceItHasIt() throws Exception {
        try (KafkaProducer<String, String> producer =
                        node.producer(Map.of("bootstrap.servers", "localhost:" + nodesPort()));
                KafkaConsumer<String, String> consumer = node.consumer(BILLING)) {
            producer.send(new ProducerRecord<>("orders", "book")).get(30, SECONDS);
            allow(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE);
            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() -> pollUntilRecord(consumer)).isInstanceOf(GroupAuthorizationException.class);

            allow(ResourceType.GROUP, "billing", AclOperation.READ);
            assertThatThrownBy(() -> pollUntilRecord(consumer))
                    .isInstanceOfSatisfying(
                            TopicAuthorizationException.class,
                            refusal -> assertThat(refusal.unauthorizedTopics()).containsExactly("orders"));

            allow(ResourceType.TOPIC, "orders", AclOperation.READ);
            assertThat(pollUntilRecord(consumer)).isEqualTo("book");

            // DESCRIBE stays. Without it, a refresh of the metadata could also fail the close of the consumer.
            revoke(ResourceType.TOPIC, "orders", AclOperation.READ);
            assertThatThrownBy(() -> pollUntilRecord(consumer)).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void hidesTopicsThatTheClientMayNotDescribe() throws Exception {
        allow(ResourceType.TOPIC, "orders", AclOperation.READ);

        try (Admin admin = node.admin(BILLING)) {
            assertThat(admin.listTopics().names().get(30, SECONDS)).containsExactly("orders");
            assertRefused(admin.describeTopics(List.of("secrets")).allTopicNames(), TopicAuthorizationException.class);
            assertRefused(admin.describeTopics(List.of("missing")).allTopicNames(), TopicAuthorizationException.class);
            assertThat(admin.describeTopics(
                                    List.of("orders"), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                            .allTopicNames()
                            .get(30, SECONDS)
                            .get("orders")
                            .authorizedOperations())
                    .isEqualTo(Set.of(AclOperation.READ, AclOperation.DESCRIBE));
        }
    }

    @Test
    void adminNeedsCreateOnTheTopicOrTheCluster() throws Exception {
        allow(ResourceType.TOPIC, "orders-eu", AclOperation.CREATE);

        try (Admin admin = node.admin(BILLING)) {
            var created = admin.createTopics(
                    List.of(new NewTopic("orders-eu", 1, (short) 1), new NewTopic("bills", 1, (short) 1)));
            created.values().get("orders-eu").get(30, SECONDS);
            assertRefused(created.values().get("bills"), TopicAuthorizationException.class);
            assertRefused(created.numPartitions("orders-eu"), TopicAuthorizationException.class);

            allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.CREATE);
            admin.createTopics(List.of(new NewTopic("bills", 1, (short) 1)))
                    .all()
                    .get(30, SECONDS);
        }
    }

    @Test
    void transactionNeedsWriteOnItsId() throws Exception {
        allow(ResourceType.TOPIC, "orders", AclOperation.WRITE);
        Map<String, String> transactional = new HashMap<>(BILLING);
        transactional.put("transactional.id", "billing-1");

        try (KafkaProducer<String, String> producer = node.producer(transactional)) {
            assertThatThrownBy(producer::initTransactions).isInstanceOf(TransactionalIdAuthorizationException.class);
        }

        allow(ResourceType.TRANSACTIONAL_ID, "billing-1", AclOperation.WRITE);
        try (KafkaProducer<String, String> producer = node.producer(transactional)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "book"));
            producer.commitTransaction();
        }
    }

    @Test
    void aclsAreCreatedDescribedAndDeletedByTheirAdministrators() throws Exception {
        AclBinding read = binding(ResourceType.TOPIC, "orders", AclOperation.READ);
        AclBinding invalid = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("billing", "*", AclOperation.READ, AclPermissionType.ALLOW));
        var created = operator.createAcls(List.of(read, invalid)).values();
        created.get(read).get(30, SECONDS);
        assertRefused(created.get(invalid), InvalidRequestException.class);
        assertThat(operator.describeAcls(AclBindingFilter.ANY).values().get(30, SECONDS))
                .containsExactly(read);

        try (Admin admin = node.admin(BILLING)) {
            assertRefused(admin.describeAcls(AclBindingFilter.ANY).values(), ClusterAuthorizationException.class);
            assertRefused(admin.createAcls(List.of(read)).all(), ClusterAuthorizationException.class);
        }

        assertThat(operator.deleteAcls(List.of(read.toFilter())).all().get(30, SECONDS))
                .containsExactly(read);
        await("the deletion reaches the broker")
                .atMost(Duration.ofSeconds(30))
                .until(() -> operator.describeAcls(AclBindingFilter.ANY)
                        .values()
                        .get(30, SECONDS)
                        .isEmpty());
    }

    @Test
    void aclsNeedAnAuthorizer(@TempDir Path other) throws Exception {
        try (SecuredNode open = SecuredNode.start(other, "PLAINTEXT", Map.of());
                Admin admin = open.admin()) {
            AclBinding read = binding(ResourceType.TOPIC, "orders", AclOperation.READ);

            assertRefused(admin.describeAcls(AclBindingFilter.ANY).values(), SecurityDisabledException.class);
            assertRefused(admin.createAcls(List.of(read)).all(), SecurityDisabledException.class);
            assertRefused(admin.deleteAcls(List.of(read.toFilter())).all(), SecurityDisabledException.class);
        }
    }

    private int nodesPort() {
        return node.broker().port("PLAINTEXT");
    }

    private static String pollUntilRecord(KafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        await("a record or an error").atMost(Duration.ofSeconds(30)).until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return !values.isEmpty();
        });
        return values.get(0);
    }

    private void allow(ResourceType type, String name, AclOperation operation) throws Exception {
        AclBinding binding = binding(type, name, operation);
        operator.createAcls(List.of(binding)).all().get(30, SECONDS);
        awaitAcls(binding.toFilter(), 1);
    }

    private void revoke(ResourceType type, String name, AclOperation operation) throws Exception {
        AclBindingFilter right = binding(type, name, operation).toFilter();
        operator.deleteAcls(List.of(right)).all().get(30, SECONDS);
        awaitAcls(right, 0);
    }

    private void awaitAcls(AclBindingFilter filter, int count) {
        await("the broker has the ACLs")
                .atMost(Duration.ofSeconds(30))
                .until(() ->
                        operator.describeAcls(filter).values().get(30, SECONDS).size() == count);
    }

    private static AclBinding binding(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:billing", "*", operation, AclPermissionType.ALLOW));
    }

    private static void assertRefused(KafkaFuture<?> result, Class<? extends Exception> error) {
        assertThatThrownBy(() -> result.get(30, SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(error);
    }
}
