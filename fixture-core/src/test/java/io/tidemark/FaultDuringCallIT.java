package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.internal.audit.LogAccess;
import io.tidemark.internal.content.security.ServedCertificate;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.RequestFault;
import io.tidemark.security.Security;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call succeeds although the answer to its first attempt never arrives, and still refuses a real conflict. */
@Tag("slow")
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class FaultDuringCallIT {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** What happens when the controller has carried out a request that broker 1 has forwarded. */
    enum Fault {
        LOST_ANSWER,
        KILLED_CONTROLLER,
        KILLED_BROKER,
        STOPPED_BROKER;

        void during(Cluster cluster, Runnable call) {
            during(cluster, 1, call);
        }

        void during(Cluster cluster, int requestNumber, Runnable call) {
            during(cluster, requestNumber, Runnable::run, call);
        }

        /** @param when runs the task that declares the fault */
        void during(Cluster cluster, int requestNumber, Executor when, Runnable call) {
            ClusterNode controller = cluster.controller();
            var rule = cluster.requests()
                    .fromNodes(1)
                    .toBroker(controller.id())
                    .on("ENVELOPE")
                    .onNumber(requestNumber);
            CompletableFuture<RequestFault> declared =
                    CompletableFuture.supplyAsync(this == LOST_ANSWER ? rule::loseAnswer : rule::holdAnswer, when);
            CompletableFuture<Void> done = begin(call);
            await("the declared fault", declared::isDone);
            try (RequestFault fault = declared.join()) {
                fault.awaitTriggered(PATIENCE);
                if (this == STOPPED_BROKER) {
                    cluster.broker(1).stop();
                } else if (this != LOST_ANSWER) {
                    (this == KILLED_BROKER ? cluster.broker(1) : controller).kill();
                }
                done.join();
            }
            cluster.heal();
            cluster.awaitHealthy(PATIENCE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void topicsAndLeadersChange(Fault fault) {
        try (Cluster cluster = builder().start()) {
            fault.during(
                    cluster,
                    () -> cluster.createTopic(
                            "orders", topic -> topic.partitions(2).config("retention.ms", "-1")));
            assertThat(cluster.topic("orders").partitions()).hasSize(2);

            for (int request = 1; request <= 3; request++) {
                int next = cluster.partition("orders", 1).leader() == 2 ? 3 : 2;
                fault.during(cluster, request, () -> cluster.leadership().elect("orders", 1, next));
                assertThat(cluster.partition("orders", 1).leader()).isEqualTo(next);
                assertThat(cluster.partition("orders", 1).snapshot().replicaIds())
                        .containsExactly(2, 3, 1);
            }

            cluster.createTopic("audit", topic -> topic.partitions(2).replicationFactor(2));
            cluster.broker(2).stop();
            cluster.broker(3).stop();
            cluster.broker(2).restart();
            fault.during(
                    cluster,
                    () -> assertThat(cluster.leadership().electUnclean("audit", 1))
                            .isEqualTo(2));
        }
    }

    @ParameterizedTest
    @EnumSource
    void securityChanges(Fault fault) {
        try (Cluster cluster =
                builder().security(Security.SCRAM_SHA_256).authorizer().start()) {
            fault.during(cluster, () -> cluster.users().add("ann"));
            assertThat(cluster.users().names()).contains("ann");
            fault.during(
                    cluster,
                    () -> cluster.access().allow("ann", AclOperation.READ).onTopic("orders"));
            assertThat(cluster.running().aclChanges().all())
                    .anyMatch(acl -> acl.principal().equals("User:ann"));
            fault.during(cluster, () -> cluster.access().revoke("ann"));
            assertThat(cluster.running().aclChanges().all())
                    .noneMatch(acl -> acl.principal().equals("User:ann"));
            fault.during(cluster, () -> cluster.quotas().limit("ann", QuotaKey.PRODUCER_BYTE_RATE, 1000));
            fault.during(
                    cluster,
                    () -> assertThat(cluster.running()
                                    .quotaChanges()
                                    .set("ann", QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.empty()))
                            .hasValue(1000));
            fault.during(cluster, () -> cluster.users().delete("ann"));
            assertThat(cluster.users().names()).doesNotContain("ann");
        }
    }

    @Test
    void configsOfCertificatesChange() {
        try (Cluster cluster = builder().security(Security.TLS).start()) {
            String before = ServedCertificate.at(cluster.broker(2).address());
            Fault.KILLED_BROKER.during(cluster, () -> cluster.certificates().expire());
            assertThat(ServedCertificate.at(cluster.broker(2).address())).isNotEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void membersChange(Fault fault) {
        try (Cluster cluster = builder()
                .brokers(4)
                .topic("orders", topic -> topic.replicationFactor(2))
                .start()) {
            fault.during(cluster, () -> cluster.removeBroker(4, HeldReplicas.REFUSE));
            fault.during(cluster, () -> cluster.removeBroker(2, HeldReplicas.MOVE));
            assertThat(cluster.brokers()).extracting(ClusterNode::id).containsExactly(1, 3);
            assertThat(cluster.partition("orders", 0).isr()).containsExactlyInAnyOrder(1, 3);

            // Kafka raises kraft.version only while all voters run. Afterwards the first request of a change confirms
            // it.
            cluster.removeController(cluster.addController().id());
            fault.during(cluster, 2, cluster::addController);
            assertThat(cluster.controllers()).hasSize(4);
            int standby = cluster.controller().id() == 1002 ? 1003 : 1002;
            fault.during(cluster, 2, () -> cluster.removeController(standby));
            assertThat(cluster.controllers()).hasSize(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void resetRestoresFeaturesAndTopics(Fault fault) throws Exception {
        try (Cluster cluster = builder().topic("orders").start()) {
            for (int request = 1; request <= 3; request++) {
                cluster.clients()
                        .admin()
                        .updateFeatures(
                                Map.of(
                                        "group.version",
                                        new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE)),
                                new UpdateFeaturesOptions())
                        .all()
                        .get();
                cluster.createTopic("extra", topic -> {});

                // A reset begins with a heal. With a node to heal, the fault is declared right after that.
                cluster.broker(3).kill();
                fault.during(cluster, request, cluster.running().healing()::whenUndisturbed, cluster::reset);

                assertThat(cluster.topics()).containsExactly("orders");
                assertThat(cluster.clients()
                                .admin()
                                .describeFeatures()
                                .featureMetadata()
                                .get()
                                .finalizedFeatures())
                        .containsKey("group.version");
            }
        }
    }

    @Test
    void realConflictsAreRefused() throws Exception {
        try (Cluster cluster = builder()
                .security(Security.SCRAM_SHA_256)
                .user("ann")
                .topic("orders")
                .start()) {
            Admin admin = cluster.clients().admin();
            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_256)))
                    .all()
                    .get();
            Map.<String, Runnable>of(
                            "TOPIC_ALREADY_EXISTS", () -> cluster.createTopic("orders", topic -> {}),
                            "ELECTION_NOT_NEEDED", () -> cluster.leadership().electUnclean("orders", 0),
                            "RESOURCE_NOT_FOUND", () -> cluster.users().delete("ann"))
                    .forEach((error, call) -> Fault.LOST_ANSWER.during(
                            cluster, () -> assertThatThrownBy(call::run).hasMessageContaining(error)));

            cluster.requests().fromNodes().on("ENVELOPE").once().loseAnswer();
            assertThatThrownBy(admin.createTopics(List.of(new NewTopic("own", 1, (short) 1)))
                            .all()::get)
                    .as("a client gets Kafka's answer")
                    .hasCauseInstanceOf(TopicExistsException.class);
        }
    }

    @Test
    void onlyOneOfTwoThreadsCreatesATopic() {
        try (Cluster cluster = builder().start()) {
            RequestFault barrier = cluster.requests().fromNodes().on("ENVELOPE").hold();
            Runnable create = () -> cluster.createTopic("orders", topic -> {});
            CompletableFuture<Void> first = begin(create);
            barrier.awaitTriggered(PATIENCE);
            CompletableFuture<Void> second = beginUntilItWaits(create);

            barrier.heal();

            first.join();
            assertThatThrownBy(second::join).hasMessageContaining("TOPIC_ALREADY_EXISTS");
        }
    }

    @Test
    void anotherTopicThatAppearsDuringTheCallIsAConflict() {
        try (Cluster cluster = builder().start()) {
            RequestFault barrier =
                    cluster.requests().fromNodes(1).on("ENVELOPE").hold();
            CompletableFuture<Void> done = begin(() -> cluster.createTopic("orders", topic -> topic.partitions(3)));
            barrier.awaitTriggered(PATIENCE);
            var other = new CreateTopicsRequest.CreatableTopic()
                    .setName("orders")
                    .setNumPartitions(1)
                    .setReplicationFactor((short) 3);
            cluster.members()
                    .broker(2)
                    .call(
                            new CreateTopicsRequest().setTopics(List.of(other)),
                            CreateTopicsResponse.class,
                            "create a topic");

            barrier.heal();

            assertThatThrownBy(done::join).hasMessageContaining("TOPIC_ALREADY_EXISTS");
        }
    }

    @Test
    void aBrokerThatTheFixtureHasChosenIsReplaced() {
        try (Cluster cluster = builder().topic("orders").start()) {
            killBeforeTheRequest(
                    cluster,
                    2,
                    () -> assertThat(cluster.leadership().move("orders", 0)).isEqualTo(3));
            killBeforeTheRequest(
                    cluster,
                    3,
                    () -> cluster.createTopic(
                            "audit", topic -> topic.partitions(2).replicationFactor(1)));
            assertThat(cluster.partition("audit", 1).leader()).isEqualTo(1);
        }
    }

    private static void killBeforeTheRequest(Cluster cluster, int brokerId, Runnable call) {
        RequestFault barrier = cluster.requests().fromNodes().on("ENVELOPE").hold();
        CompletableFuture<Void> done = begin(call);
        barrier.awaitTriggered(PATIENCE);
        cluster.broker(brokerId).kill();
        await("the fenced broker", () -> !cluster.partition("orders", 0).isr().contains(brokerId));
        barrier.heal();
        done.join();
    }

    @Test
    void theOnlyControllerIsAwaited() {
        try (Cluster cluster = Cluster.builder().brokers(2).start()) {
            cluster.controller().pause();
            CompletableFuture<Void> done = beginUntilItWaits(() -> cluster.createTopic("orders", topic -> {}));

            cluster.controller().kill();
            cluster.controller().restart();

            done.join();
            assertThat(cluster.topics()).containsExactly("orders");
        }
    }

    @Test
    void aControllerThatTheCallerHasKilledIsNotAwaited() {
        try (Cluster cluster = Cluster.builder().brokers(2).start()) {
            cluster.controller().kill();

            assertThatThrownBy(() -> cluster.createTopic("orders", topic -> {}))
                    .hasMessageContaining("is down; restart it");
        }
    }

    @Test
    void offsetsAndMembersChangeAtTheNextCoordinator() {
        try (Cluster cluster = builder().topic("orders").start()) {
            var consumer = cluster.clients()
                    .consumer(
                            String.class,
                            String.class,
                            Map.of("group.id", "billing", "client.id", "app", "enable.auto.commit", "false"));
            consumer.subscribe(List.of("orders"));
            await(
                    "an assignment",
                    () -> consumer.poll(Duration.ofMillis(10)).isEmpty()
                            && !consumer.assignment().isEmpty());

            killCoordinatorDuring(cluster, () -> cluster.groups().expireMember("billing", "app"));
            GroupState group = cluster.group("billing").snapshot();
            assertThat(group.members()).isEmpty();

            PartitionState orders = cluster.partition("orders", 0).snapshot();
            killCoordinatorDuring(
                    cluster,
                    () -> assertThat(LogAccess.commit(cluster, group, null, orders, 0))
                            .isTrue());
        }
    }

    private static void killCoordinatorDuring(Cluster cluster, Runnable call) {
        PartitionHandle log = cluster.groups().coordinatorPartition("billing");
        ClusterNode coordinator = cluster.broker(log.leader());
        RequestFault uncommitted = cluster.requests()
                .fromNodes()
                .toBroker(coordinator.id())
                .partition(log.topic(), log.partition())
                .withholdRecords();
        CompletableFuture<Void> done = begin(call);
        uncommitted.awaitTriggered(PATIENCE);
        coordinator.kill();
        done.join();
        cluster.heal();
        cluster.awaitHealthy(PATIENCE);
    }

    /**
     * A broker that does not know the new controller yet tries the voters in turn. Another request moves its one link to the next
     * voter, and the unanswered request on that link is sent again.
     */
    @Test
    void aBrokerThatStillLooksForTheControllerSendsTheRequestAgain() {
        try (Cluster cluster = builder().start()) {
            RequestFault search = cluster.requests()
                    .fromNodes(1)
                    .toBroker(1001, 1002, 1003)
                    .on("FETCH")
                    .closeConnection();
            cluster.controller().kill();
            RequestFault slowAnswer = cluster.requests()
                    .fromNodes(1)
                    .toBroker(cluster.controller().id())
                    .on("ENVELOPE")
                    .once()
                    .holdAnswer();
            CompletableFuture<Void> done = begin(() -> cluster.createTopic("after", topic -> {}));
            slowAnswer.awaitTriggered(PATIENCE);

            RequestFault later = cluster.requests().fromNodes(1).on("ENVELOPE").delay(Duration.ofMillis(1));
            assertThat(Wait.upTo(PATIENCE, "a request on a new link")
                            .every(Duration.ofMillis(20))
                            .until(() -> {
                                var _ = cluster.members()
                                        .broker(1)
                                        .current()
                                        .send(new CallApi(new ListPartitionReassignmentsRequest()));
                                return later.triggerCount() > 0;
                            }))
                    .isTrue();
            search.heal();

            done.join();
            assertThat(cluster.topics()).containsExactly("after");
        }
    }

    /** Only a fault gets a broker fenced, and a busy machine does not. */
    private static Cluster.Builder builder() {
        return Cluster.builder().brokers(3).controllers(3).config("broker.session.timeout.ms", "9000");
    }

    private static CompletableFuture<Void> begin(Runnable call) {
        return CompletableFuture.runAsync(call, task -> new Thread(task).start());
    }

    private static CompletableFuture<Void> beginUntilItWaits(Runnable call) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<Void> done = begin(() -> {
            thread.complete(Thread.currentThread());
            call.run();
        });
        await("a call that waits", () -> thread.join().getState() == Thread.State.TIMED_WAITING);
        return done;
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Wait.upTo(PATIENCE, what).until(condition)).as(what).isTrue();
    }
}
