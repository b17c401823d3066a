package io.tidemark;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateAclsRequest;
import io.tidemark.broker.protocol.message.DeleteAclsRequest;
import io.tidemark.internal.nodes.journal.JournalEntry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD) // the tests share the ACLs of one cluster
class ClusterAccessIT {
    private static final String CLIENT = "ANONYMOUS";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static Cluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = Cluster.builder()
                .brokers(3)
                .authorizer()
                .topic("orders", topic -> topic.partitions(6))
                .start();
    }

    @BeforeEach
    void revokeAll() {
        cluster.access().revokeAll();
    }

    @AfterAll
    static void closeCluster() {
        cluster.close();
    }

    /** Each broker checks the rights by its own copy of the ACLs. */
    @Test
    void aRightIsInForceOnEveryBrokerOnReturn() throws Exception {
        describeOnly();
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (int round = 0; round < 5; round++) {
                for (int partition = 0; partition < 6; partition++) {
                    ProducerRecord<String, String> book = new ProducerRecord<>("orders", partition, "key", "book");
                    assertThatThrownBy(() -> producer.send(book).get(20, SECONDS))
                            .hasCauseInstanceOf(TopicAuthorizationException.class);
                }
                cluster.access().allow(CLIENT, AclOperation.WRITE).onTopic("ord*");
                for (int partition = 0; partition < 6; partition++) {
                    producer.send(new ProducerRecord<>("orders", partition, "key", "book"))
                            .get(20, SECONDS);
                }
                cluster.access().revokeAll();
                describeOnly();
            }
        }
    }

    /** Without IDEMPOTENT_WRITE, the producer would fail before it sends a record. */
    private static void describeOnly() {
        cluster.access().allow(CLIENT, AclOperation.IDEMPOTENT_WRITE).onCluster();
        cluster.access().allow(CLIENT, AclOperation.DESCRIBE).onTopic("orders");
    }

    /** Brokers apply changes one by one, but all in the same order, whichever broker received them. */
    @Test
    void changesThroughDifferentBrokersTakeEffectInTheirOrder() throws Exception {
        AclBinding right = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry(
                        "User:billing", "*", org.apache.kafka.common.acl.AclOperation.READ, AclPermissionType.ALLOW));
        CreateAclsRequest create = new CreateAclsRequest();
        create.creations()
                .add(new CreateAclsRequest.AclCreation()
                        .setResourceType(ResourceType.TOPIC.code())
                        .setResourceName("orders")
                        .setPrincipal("User:billing")
                        .setHost("*")
                        .setOperation(right.entry().operation().code())
                        .setPermissionType(AclPermissionType.ALLOW.code()));
        DeleteAclsRequest delete = new DeleteAclsRequest();
        delete.filters()
                .add(new DeleteAclsRequest.DeleteAclsFilter()
                        .setResourceTypeFilter(ResourceType.TOPIC.code())
                        .setResourceNameFilter("orders")
                        .setPrincipalFilter(null)
                        .setHostFilter(null)
                        .setOperation(right.entry().operation().code())
                        .setPermissionType(AclPermissionType.ALLOW.code()));

        for (int round = 0; round < 10; round++) {
            assertThat(cluster.broker(1 + round % 3).send(create).error()).isEqualTo(ErrorCode.NONE);
            assertThat(cluster.broker(1 + (round + 1) % 3).send(delete).error()).isEqualTo(ErrorCode.NONE);
        }
        assertThat(cluster.broker(3).send(create).error()).isEqualTo(ErrorCode.NONE);

        try (Admin admin = Admin.create(new HashMap<>(cluster.adminConfig()))) {
            await("the broker has the last change")
                    .atMost(20, SECONDS)
                    .until(() -> List.of(right)
                            .equals(List.copyOf(admin.describeAcls(AclBindingFilter.ANY)
                                    .values()
                                    .get(20, SECONDS))));
        }
    }

    @Test
    void aDenialBeatsARight() {
        cluster.access().allow("*", AclOperation.ALL).onTopic("*");
        // The user has no right to a group, so an automatic commit would be refused too.
        try (Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("enable.auto.commit", "false"))) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            assertThatCode(() -> consumer.poll(Duration.ofSeconds(1))).doesNotThrowAnyException();

            cluster.access().deny(CLIENT, AclOperation.READ).onTopic("orders");

            assertThatThrownBy(() -> {
                        for (int polls = 0; polls < 20; polls++) {
                            consumer.poll(Duration.ofSeconds(1));
                        }
                    })
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    /** Topics that a consumer names are refused with an error, but those that only match its expression are left out. */
    @Test
    void aPatternFindsOnlyTopicsThatTheConsumerMayDescribe() {
        cluster.createTopic("secrets", topic -> {});
        cluster.access().allow(CLIENT, AclOperation.READ).onGroup("*");
        cluster.access().allow(CLIENT, AclOperation.READ).onTopic("orders");
        try (Consumer<String, String> consumer = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "readers", "group.protocol", "consumer"))) {
            consumer.subscribe(new SubscriptionPattern("orders|secrets"));

            for (int polls = 0; polls < 150 && consumer.assignment().size() < 6; polls++) {
                consumer.poll(Duration.ofMillis(200));
            }

            assertThat(consumer.assignment())
                    .hasSize(6)
                    .extracting(TopicPartition::topic)
                    .containsOnly("orders");
        }
    }

    @Test
    void theJournalSaysWhoWasRefusedWhatAndWhy() {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "book"))
                            .get(20, SECONDS))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
        }

        assertThat(cluster.journal().refusals())
                .extracting(JournalEntry::text)
                .anyMatch(line ->
                        line.contains("User:ANONYMOUS at 127.0.0.1 may not DESCRIBE topic orders: no ACL allows it"));
    }

    @Test
    void aClusterWithoutAnAuthorizerHasNoRights() {
        try (Cluster open = Cluster.builder().start()) {
            assertThatThrownBy(() ->
                            open.access().allow("billing", AclOperation.READ).onTopic("orders"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Cluster.builder().authorizer()");
        }
    }

    @Test
    void aResetDeletesTheAcls() {
        try (Cluster reused = Cluster.builder().authorizer().topic("orders").start()) {
            reused.access().allow(CLIENT, AclOperation.WRITE).onTopic("orders");

            reused.reset();

            try (Producer<String, String> producer = reused.clients().producer(String.class, String.class)) {
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "book"))
                                .get(20, SECONDS))
                        .hasRootCauseInstanceOf(TopicAuthorizationException.class);
            }
        }
    }

    @Test
    void aResetRemovesTheQuotas() throws Exception {
        try (Cluster reused = Cluster.builder().start()) {
            reused.clients()
                    .admin()
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, CLIENT)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                    .all()
                    .get(20, SECONDS);

            reused.reset();

            assertThat(reused.clients()
                            .admin()
                            .describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get(20, SECONDS))
                    .isEmpty();
        }
    }
}
