package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterRecording;
import io.tidemark.LinkFault;
import io.tidemark.OpenTransaction;
import io.tidemark.backend.Capability;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.requests.AffectedRequest;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.state.NodeState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every assertion on what clients see, and every kind of fault, with the same results on every backend. Where a backend
 * lacks a capability, the test must be refused by its name. The details of each fault are tested in this JVM only.
 */
@Timeout(180)
@ExtendWith(RefusedByName.class)
abstract class AnyBackend extends ThreeBrokers {
    /** The settings of a producer that would write a record twice if an answer came too late for it. */
    private static final String[] LEADER_ALONE = {
        "acks", "1", "enable.idempotence", "false", "request.timeout.ms", "20000"
    };

    private Set<Capability> capabilities;

    abstract BackendType backend();

    /** Returns what the backend can do. */
    Set<Capability> capabilities() {
        if (capabilities == null) {
            capabilities = backend().create().capabilities();
        }
        return capabilities;
    }

    @Override
    Cluster.Builder configured(Cluster.Builder builder) {
        if (backend() == BackendType.APACHE_KAFKA || backend() == BackendType.APACHE_KAFKA_CONTAINERS) {
            // The interval is also Kafka's timeout of a heartbeat, and these tests run up to six of its nodes at once.
            builder.config("broker.heartbeat.interval.ms", "1000");
        }
        return builder.backend(backend()).controllers(3).combined(true);
    }

    private Producer<String, String> producer(String clientId, String... settings) {
        Map<String, String> all = new HashMap<>(
                Map.of("client.id", clientId, "request.timeout.ms", "1000", "delivery.timeout.ms", "30000"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return cluster.clients().producer(String.class, String.class, all);
    }

    private Producer<String, String> transactional(String transactionalId) {
        Producer<String, String> producer = producer(transactionalId, "transactional.id", transactionalId);
        producer.initTransactions();
        return producer;
    }

    private Consumer<String, String> member(String group, String clientId) {
        return cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                group,
                                "client.id",
                                clientId,
                                "isolation.level",
                                "read_committed",
                                "heartbeat.interval.ms",
                                "100"));
    }

    private static void pollUntil(Consumer<String, String> consumer, String what, BooleanSupplier isMet) {
        Awaitility.await(what).atMost(SOON).pollInterval(Duration.ZERO).until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return isMet.getAsBoolean();
        });
    }

    private String ledBy(int leader) {
        return cluster.createTopic(topic -> topic.replicas(0, leader, leader % 3 + 1, (leader + 1) % 3 + 1));
    }

    private void assertServes(String topic, int expectedRecords) throws Exception {
        done(send(producer("last"), topic));
        assertThat(cluster.partition(topic, 0)).eventually().hasIsr(1, 2, 3).hasHighWatermark(expectedRecords);
    }

    @Test
    void assertionsDescribeWhatClientsHaveDone() {
        String topic = topic();
        try (Producer<String, String> producer = transactional("payments");
                Consumer<String, String> consumer = member("billing", "biller")) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "key", "aborted"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "key", "committed"));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "key", "open"));
            producer.flush();

            assertThat(cluster.partition(topic, 0))
                    .eventually()
                    .hasLeader(1)
                    .hasLeaderEpoch(0)
                    .hasFullIsr()
                    .hasHighWatermark(5)
                    .hasLogStartOffset(0)
                    .hasLogEndOffset(2, 5)
                    .hasLastStableOffset(4)
                    .hasIdenticalReplicas()
                    .hasOpenTransactions(1);
            assertThat(cluster.transaction("payments"))
                    .hasState("Ongoing")
                    .hasPartitions(topic + "-0")
                    .isNotHanging();
            assertThat(cluster.topic(topic))
                    .readCommitted()
                    .hasValues("committed")
                    .hasPartitions(1);

            consumer.subscribe(List.of(topic));
            pollUntil(
                    consumer,
                    "the committed record",
                    () -> !consumer.assignment().isEmpty() && consumer.position(new TopicPartition(topic, 0)) == 4);
            consumer.commitSync();
            assertThat(cluster.group("billing"))
                    .hasState("Stable")
                    .hasMembers(1)
                    .hasAssignedTo("biller", topic + "-0")
                    .hasCommitted(topic, 0, 4)
                    .hasLag(1);
            producer.abortTransaction();
        }
        assertThat(cluster).eventually().hasRunningNodes(1, 2, 3).hasNoUnderReplicatedPartitions();
    }

    @Test
    void requestsWithoutAnAnswerDoNotHoldUpTheNext() throws Exception {
        String topic = topic();
        Producer<String, String> careless = producer("careless", "acks", "0", "enable.idempotence", "false");
        for (int i = 0; i < 3; i++) {
            done(send(careless, topic));
        }

        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(3);
    }

    @Test
    @Needs(Capability.KILL)
    void aKilledBrokerComesBackAtItsAddressWithItsData() throws Exception {
        String topic = ledBy(2);
        done(send(producer("before"), topic));
        ClusterNode broker = cluster.broker(2);
        String address = broker.address();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(2);
            assertThat(broker.state()).isEqualTo(NodeState.KILLED);
            done(send(producer("meanwhile"), topic));
        }

        assertThat(broker.state()).isEqualTo(NodeState.RUNNING);
        assertThat(broker.address()).isEqualTo(address);
        assertServes(topic, 3);
    }

    @Test
    @Needs(Capability.STOP)
    void aStoppedBrokerHandsItsPartitionsOver() throws Exception {
        String topic = ledBy(3);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.stop(3);

            assertThat(cluster.partition(topic, 0))
                    .eventually()
                    .hasLeaderEpoch(1)
                    .hasIsr(1, 2);
            done(send(producer("meanwhile"), topic));
        }

        assertServes(topic, 2);
    }

    @Test
    @Needs(Capability.PAUSE)
    void aPausedBrokerLeavesTheIsr() throws Exception {
        String topic = ledBy(1);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.pause(3);

            assertThat(cluster.partition(topic, 0)).eventually().hasIsr(1, 2);
        }

        assertServes(topic, 1);
    }

    @Test
    @Needs({Capability.PAUSE, Capability.CUT_LINKS})
    void aCutThatBeginsWhileABrokerIsPausedAppliesToItsFirstRequest() {
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.pause(2).cut(2, 1).resume(2);

            LinkFault cut = chaos.linkFaults().get(0);
            cut.awaitTriggered(SOON);
            assertThat(cut.triggerCount()).isPositive();
        }
    }

    @Test
    @Needs(Capability.CUT_LINKS)
    void anIsolatedLeaderIsReplaced() throws Exception {
        String topic = ledBy(3);
        done(send(producer("before"), topic));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.isolate(3);

            assertThat(cluster.partition(topic, 0)).eventually().hasIsr(1, 2);
            assertThat(cluster.broker(3).state()).isEqualTo(NodeState.RUNNING);
        }

        assertServes(topic, 2);
    }

    @Test
    @Needs(Capability.CUT_LINKS)
    void aFollowerWhoseReplicationIsStalledCatchesUp() throws Exception {
        String topic = ledBy(1);
        Producer<String, String> producer = producer("alone", LEADER_ALONE);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.stallReplication(3);
            done(send(producer, topic));

            assertThat(cluster.partition(topic, 0)).eventually().hasLogEndOffset(2, 1);
            assertThat(cluster.partition(topic, 0)).hasLogEndOffset(3, 0).hasHighWatermark(0);
        }

        assertServes(topic, 2);
    }

    @Test
    @Needs(Capability.CUT_LINKS)
    void markersThatAreHeldKeepATransactionOpen() {
        String topic = topic();
        try (Producer<String, String> producer = transactional("marked")) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "held"));
            producer.flush();
            try (Chaos chaos = Chaos.on(cluster)) {
                chaos.holdMarkers(cluster.transaction("marked").coordinator());
                producer.commitTransaction();

                assertThat(cluster.partition(topic, 0)).hasHighWatermark(1).hasLastStableOffset(0);
            }
            assertThat(cluster.partition(topic, 0)).eventually().hasLastStableOffset(2);
        }
    }

    /** Returns each way in which a request can fail once, by a name for messages. */
    private static Map<String, Function<RequestRule, RequestFault>> requestFaults() {
        Map<String, Function<RequestRule, RequestFault>> faults = new TreeMap<>();
        faults.put("error", rule -> rule.answer(ErrorCode.NOT_ENOUGH_REPLICAS));
        faults.put("error afterwards", rule -> rule.answerAfterwards(ErrorCode.REQUEST_TIMED_OUT));
        faults.put("lost answer", RequestRule::loseAnswer);
        faults.put("no answer", RequestRule::leaveUnanswered);
        faults.put("half-open connection", RequestRule::halfOpen);
        faults.put("dropped", rule -> rule.drop(Duration.ofMillis(100)));
        faults.put("closed", RequestRule::closeConnection);
        faults.put("reset", RequestRule::resetConnection);
        faults.put("delayed", rule -> rule.delay(Duration.ofMillis(50)));
        faults.put("delayed answer", rule -> rule.delayAnswer(Duration.ofMillis(50)));
        faults.put("narrow", rule -> rule.limitBandwidth(10_000));
        faults.put("duplicate", RequestRule::duplicate);
        return faults;
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void unfinishedWorkIsNamedUntilItIsCommitted() throws Exception {
        String topic = topic();
        String open = "group mailing has not finished 1 record of " + topic + "-0";
        done(send(producer("shop"), topic));
        Map<String, String> settings = Map.of("group.id", "mailing", "enable.auto.commit", "false");
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, settings)) {
            consumer.subscribe(List.of(topic));
            pollUntil(
                    consumer,
                    "the record",
                    () -> !consumer.assignment().isEmpty() && consumer.position(new TopicPartition(topic, 0)) == 1);
            assertThat(cluster.unfinishedWork())
                    .anySatisfy(work -> assertThat(work).startsWith(open));

            consumer.commitSync();
            assertThat(cluster.unfinishedWork())
                    .noneSatisfy(work -> assertThat(work).contains(topic));
        }
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void anIdempotentProducerSurvivesEveryRequestFault() throws Exception {
        String topic = topic();
        int records = 0;
        Producer<String, String> producer = producer("persistent");
        for (Map.Entry<String, Function<RequestRule, RequestFault>> failure :
                requestFaults().entrySet()) {
            try (Chaos chaos = Chaos.on(cluster)) {
                RequestFault fault = failure.getValue()
                        .apply(chaos.requests().on(ApiKey.PRODUCE).topic(topic).once());

                done(send(producer, topic));

                records++;
                assertThat(fault.triggerCount()).as(failure.getKey()).isOne();
                assertThat(fault.affectedRequests())
                        .as(failure.getKey())
                        .extracting(AffectedRequest::clientId)
                        .containsExactly("persistent");
            }
            assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(records);
        }
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void aClientSeesTheErrorThatAFaultAnswers() {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().answer(ErrorCode.POLICY_VIOLATION);

            assertThatThrownBy(() -> done(send(producer("refused"), topic)))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void aHeldRequestContinuesWhenItIsReleased() throws Exception {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault held =
                    chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().hold();
            Future<RecordMetadata> sent = send(producer("patient", "request.timeout.ms", "15000"), topic);
            held.awaitTriggered(SOON);
            assertThat(sent).isNotDone();

            held.release();

            assertThat(done(sent).offset()).isZero();
        }
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void replicationOfOnePartitionStallsAtAnOffset() throws Exception {
        String stalled = topic();
        Producer<String, String> producer = producer("writer", LEADER_ALONE);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.replicationOf(3).partition(stalled, 0).stallAt(1);
            done(send(producer, stalled));
            done(send(producer, stalled));

            assertThat(cluster.partition(stalled, 0))
                    .eventually()
                    .hasLogEndOffset(2, 2)
                    .hasLogEndOffset(3, 1)
                    .hasHighWatermark(1);
        }

        assertServes(stalled, 3);
    }

    @Test
    @Needs({Capability.REQUEST_FAULTS, Capability.CUT_LINKS})
    void belowTheMinimumIsrAStalledFollowerStaysOutAndOneThatOnlyGetsNoRecordsReturns() {
        // A backend that lacks the capability must refuse before the second cluster starts.
        cluster.requests().replicationOf(3).topic(topic()).stall().heal();
        try (Cluster lagging = BelowMinIsr.configured(
                                configured(Cluster.builder().brokers(3)))
                        .start();
                Chaos chaos = Chaos.on(lagging)) {
            BelowMinIsr partition = new BelowMinIsr(lagging);
            BelowMinIsr topic = new BelowMinIsr(lagging);
            BelowMinIsr offset = new BelowMinIsr(lagging);
            BelowMinIsr held = new BelowMinIsr(lagging);
            BelowMinIsr fetching = new BelowMinIsr(lagging);
            RequestFault ofPartition =
                    chaos.replicationOf(3).partition(partition.topic, 0).stall();
            RequestFault ofTopic = chaos.replicationOf(3).topic(topic.topic).stall();
            RequestFault atOffset =
                    chaos.replicationOf(3).partition(offset.topic, 0).stallAt(2);
            RequestFault ofAll = chaos.holdHighWatermark(held.topic, 0);
            chaos.requests().fromNodes(3).topic(fetching.topic).when(() -> true).withholdRecords();
            offset.append();
            assertThat(offset.partition).eventually().hasHighWatermark(2);
            List.of(partition, topic, offset, held, fetching).forEach(BelowMinIsr::append);

            fetching.assertTakesWritesAgain();
            partition.assertStaysAt(ofPartition, 1, 2);
            topic.assertStaysAt(ofTopic, 1, 2);
            offset.assertStaysAt(atOffset, 1, 2);
            held.assertStaysAt(ofAll, 1);
            chaos.heal();
            List.of(partition, topic, held).forEach(one -> one.assertHealed(2));
            List.of(offset, fetching).forEach(one -> one.assertHealed(3));

            chaos.stallReplication(3);
            partition.append();
            partition.assertRefusesWrites(1, 2);
            chaos.heal();
            partition.assertHealed(3);
        }
    }

    @Test
    @Needs(Capability.REQUEST_FAULTS)
    void aClientIsCutOffFromOneBrokerAndAllAreFromAnother() throws Exception {
        String first = ledBy(1);
        String second = ledBy(2);
        Producer<String, String> exile = producer("exile");
        done(send(exile, first));
        done(send(exile, second));
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault cut = chaos.cutClient("exile", 1);
            Future<RecordMetadata> stuck = send(exile, first);
            cut.awaitTriggered(SOON);
            done(send(producer("citizen"), first));
            assertThat(stuck).isNotDone();
            cut.heal();
            done(stuck);

            chaos.refuseConnections(2);
            Future<RecordMetadata> refused = send(exile, second);
            assertThat(refused).isNotDone();
            chaos.acceptConnections(2);
            done(refused);
        }
        assertServes(second, 3);
    }

    @Test
    @Needs(Capability.DISK_FAULTS)
    void aLeaderThatCannotWriteFailsAndServesAgainAfterTheHeal() throws Exception {
        String topic = ledBy(2);
        done(send(producer("before"), topic));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.disk(2).failWrites(topic, 0);
            done(send(producer("meanwhile"), topic));
            assertThat(cluster.broker(2).state()).isEqualTo(NodeState.FAILED);
            assertThat(cluster.broker(2).disk().triggerCount()).isPositive();
        }

        assertServes(topic, 3);
    }

    @Test
    @Needs(Capability.LOSE_POWER)
    void aPowerLossOfOneReplicaLosesNothingThatIsCommitted() throws Exception {
        String topic = ledBy(1);
        done(send(producer("before"), topic));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.losePower(1);
            done(send(producer("meanwhile"), topic));
        }

        assertServes(topic, 3);
    }

    @Test
    @Needs(Capability.ADVANCE_CLOCK)
    void theClockOfEveryNodeAdvances() throws Exception {
        String topic = cluster.createTopic(
                settings -> settings.replicas(0, 1, 2, 3).config("message.timestamp.type", "LogAppendTime"));
        cluster.clock().advance(Duration.ofHours(1));
        long advancedMs = cluster.clock().now().toEpochMilli();
        assertThat(done(send(producer("late"), topic)).timestamp()).isBetween(advancedMs, advancedMs + 60_000);
        cluster.heal();
    }

    @Test
    @Needs(Capability.SKEW_CLOCK)
    void theClockOfOneNodeIsWrong() throws Exception {
        String topic = cluster.createTopic(
                settings -> settings.replicas(0, 1, 2, 3).config("message.timestamp.type", "LogAppendTime"));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.skew(1, Duration.ofHours(2));

            assertThat(done(send(producer("later"), topic)).timestamp())
                    .isGreaterThan(
                            System.currentTimeMillis() + Duration.ofHours(1).toMillis());
        }
    }

    @Test
    @Needs(Capability.SHARE_LOCKS)
    void locksOfAShareGroupAreSeenAndEnded() throws Exception {
        cluster.require(Capability.SHARE_LOCKS);
        String topic = topic();
        try (ShareConsumer<String, String> worker = shareConsumer("workers")) {
            worker.subscribe(List.of(topic));
            done(send(producer("writer"), topic));
            Awaitility.await("a record")
                    .atMost(SOON)
                    .until(() -> !worker.poll(Duration.ofMillis(100)).isEmpty());
            assertThat(cluster.group("workers")).hasAcquired(topic, 0, 0);

            assertThat(cluster.groups().expireLocks("workers")).isOne();
        }
    }

    @SuppressWarnings("unchecked")
    private ShareConsumer<String, String> shareConsumer(String group) {
        return (ShareConsumer<String, String>) ShareConsumers.create(
                cluster.clients(),
                String.class,
                String.class,
                Map.of("group.id", group, "share.acknowledgement.mode", "explicit"));
    }

    @Test
    @Needs(Capability.ORPHAN_TRANSACTIONS)
    void aTransactionHangsThatNoCoordinatorKnows() {
        String topic = topic();

        cluster.transactions().orphan(cluster.partition(topic, 0), "hanging");

        assertThat(cluster.partition(topic, 0)).eventually().hasOrphanTransactions(1);
    }

    @Test
    @Needs(Capability.PAGE_CACHE)
    void theSegmentsOfAReplicaCanBeEvicted() throws Exception {
        String topic = ledBy(1);
        done(send(producer("writer"), topic));

        cluster.partition(topic, 0).pageCache(1).drop();

        assertServes(topic, 2);
    }

    @Test
    @Needs(Capability.MANAGE)
    void leadersAndCoordinatorsMove() throws Exception {
        String topic = topic();
        try (Consumer<String, String> consumer = member("moving", "mover");
                Producer<String, String> producer = transactional("moved")) {
            consumer.subscribe(List.of(topic));
            pollUntil(consumer, "an assignment", () -> !consumer.assignment().isEmpty());
            try (Chaos chaos = Chaos.on(cluster)) {
                chaos.leadership().elect(topic, 0, 3);
                assertThat(cluster.partition(topic, 0)).hasLeader(3).hasLeaderEpoch(1);
                chaos.group("moving").moveCoordinator();
                chaos.transaction("moved").moveCoordinator();

                producer.beginTransaction();
                done(send(producer, topic));
                producer.commitTransaction();
                pollUntil(
                        consumer,
                        "the record",
                        () -> consumer.assignment().contains(new TopicPartition(topic, 0))
                                && consumer.position(new TopicPartition(topic, 0)) == 2);
                chaos.transaction("moved").fence();
                assertThatThrownBy(() -> {
                            producer.beginTransaction();
                            done(send(producer, topic));
                            producer.commitTransaction();
                        })
                        .isInstanceOf(Exception.class);
            }
        }
    }

    @Test
    void anOpenTransactionNeedsNoClient() throws Exception {
        String topic = topic();
        OpenTransaction open = cluster.transactions().open("in-doubt", cluster.partition(topic, 0), "in doubt");
        done(send(producer("after"), topic));

        assertThat(cluster.partition(topic, 0))
                .eventually()
                .hasHighWatermark(2)
                .hasLastStableOffset(0)
                .hasOpenTransaction(open.producerId(), 0);
        open.abort();
        assertThat(cluster.transaction("in-doubt")).eventually().hasState("CompleteAbort");
        assertThat(cluster.topic(topic)).readCommitted().eventually().hasValues("value");
    }

    @Test
    @Needs(Capability.MANAGE)
    void membersOfAGroupExpire() {
        String topic = topic();
        try (Consumer<String, String> consumer = member("expiring", "goes")) {
            consumer.subscribe(List.of(topic));
            pollUntil(consumer, "an assignment", () -> !consumer.assignment().isEmpty());

            cluster.groups().expireMember("expiring", "goes");

            assertThat(cluster.group("expiring")).eventually().hasMembers(0);
        }
    }

    @Test
    @Needs(Capability.MANAGE)
    void nodesAreAddedAndRemoved() throws Exception {
        ClusterNode broker = cluster.addBroker();
        String topic = cluster.createTopic(settings -> settings.replicas(0, 1, broker.id()));
        done(send(producer("writer"), topic));
        ClusterNode controller = cluster.addController();
        assertThat(cluster.controllers()).extracting(ClusterNode::id).contains(controller.id());

        cluster.removeController(controller.id());
        cluster.removeBroker(broker.id(), HeldReplicas.MOVE);

        assertThat(cluster.partition(topic, 0)).eventually().hasFullIsr().hasHighWatermark(1);
        assertThat(cluster.brokers()).extracting(ClusterNode::id).containsExactly(1, 2, 3);
    }

    @Test
    @Needs({Capability.MANAGE, Capability.REPLACE_CONTROLLERS})
    void allControllersCanBeReplaced() {
        try {
            ClusterNode added = cluster.addController();
            List.of(1, 2, 3).forEach(cluster::removeController);

            assertThat(cluster.controller()).isEqualTo(added);
        } finally {
            cluster.reset();
        }
    }

    @Test
    void aResetRemovesWhatTheTestHasAdded() throws Exception {
        String topic = topic();
        done(send(producer("before"), topic));

        cluster.reset();

        assertThat(cluster.topics()).isEmpty();
        assertServes(topic(), 1);
    }

    @Test
    @Needs({Capability.PAUSE, Capability.FILES})
    void savedDataStartsAnotherCluster(@TempDir Path folder) throws Exception {
        String topic = topic();
        done(send(producer("before"), topic));

        cluster.saveTo(folder.resolve("saved"));

        try (Cluster another = configured(Cluster.builder().brokers(3))
                .from(folder.resolve("saved"))
                .start()) {
            assertThat(another.partition(topic, 0)).eventually().hasHighWatermark(1);
        }
    }

    @Test
    @Needs(Capability.RESTART)
    void aNodeRestartsWithOtherStaticConfigs() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "3");
        String name = "offset.metadata.max.bytes";

        cluster.broker(3).restartWith(Map.of(name, "5000"));

        cluster.recover(Set.of(), SOON, node -> {});
        try (Admin admin = cluster.clients().admin()) {
            assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                    .extracting(config -> config.get(name).value())
                    .containsExactly("5000");
        }
    }

    /** The backends that can change the release get as far as the check of the features. */
    @Test
    @Needs({Capability.RESTART, Capability.CHANGE_RELEASE})
    void aDowngradeBelowTheFinalizedFeaturesIsRefused() {
        try {
            cluster.rollingRestart(Map.of("tidemark.kafka.release", "3.9"));
            throw new AssertionError("The downgrade was not refused");
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("does not support the finalized");
        }
    }

    @Test
    @Needs(Capability.RECORD)
    void aRecordingStartsAnotherCluster(@TempDir Path folder) throws Exception {
        String topic = ledBy(2);
        assertServes(topic, 1);

        ClusterRecording recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));

        try (Cluster opened = recording.open(recording.length())) {
            assertThat(opened.partition(topic, 0)).hasLeader(2).hasHighWatermark(1);
        }
    }
}
