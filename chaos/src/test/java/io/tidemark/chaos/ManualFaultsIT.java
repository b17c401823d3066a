package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.chaos.schedule.BackgroundFaults;
import io.tidemark.chaos.schedule.FaultType;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.security.Security;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs examples of faults. The samples compare those between markers with the manual. */
@Tag("slow")
class ManualFaultsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Cluster cluster;
    private Chaos chaos;
    private PartitionHandle orders;
    private Producer<String, String> producer;

    private void start(int brokers) {
        start(Cluster.builder().brokers(brokers));
    }

    private void start(Cluster.Builder builder) {
        cluster = builder.topic("orders").start();
        chaos = Chaos.on(cluster);
        orders = cluster.partition("orders", 0);
        producer = cluster.clients()
                .producer(String.class, String.class, Map.of("client.id", "orders-app", "request.timeout.ms", "500"));
    }

    @AfterEach
    void close() {
        try {
            chaos.close();
        } finally {
            cluster.close();
        }
    }

    private Future<RecordMetadata> send() {
        return producer.send(new ProducerRecord<>("orders", "order"));
    }

    @Test
    void nodes() {
        start(3);
        // docs: nodes
        chaos.kill(1); // a crash that the controller notices at once
        assertThat(orders).hasIsr(2, 3);
        chaos.stop(2); // a clean shutdown
        assertThat(orders).hasLeader(3);
        chaos.restart(1).restart(2);
        assertThat(orders).eventually().hasIsr(1, 2, 3);

        chaos.killSilently(3); // a crash that the controller notices when the session expires
        assertThat(orders).eventually().hasIsr(1, 2);
        chaos.pause(2); // a long garbage collection
        assertThat(orders).eventually().hasIsr(1);
        chaos.resume(2);
        // docs: end
        assertThat(orders).eventually().hasIsr(1, 2);
    }

    @Test
    void zones() {
        start(Cluster.builder().brokers(3).controllers(3).racks("a", "b", "c"));
        // docs: zones
        chaos.loseZone("a"); // broker 1 and controller 1001
        assertThat(orders).hasIsr(2, 3);
        chaos.heal();

        chaos.rollingRestart(Duration.ofMillis(200)); // each broker stays down for this time
        assertThat(orders).hasIsr(1, 2, 3);
        // docs: end
    }

    @Test
    void chosenRandomFaults() throws Exception {
        start(3);
        // docs: chosen random faults
        BackgroundFaults faults = BackgroundFaults.random(chaos, FaultType.STOP, FaultType.UNANSWERED_WRITE);
        while (faults.hitCount() < 2) {
            producer.send(new ProducerRecord<>("orders", "order")).get();
        }
        // docs: end
    }

    @Test
    void fullDisks() throws Exception {
        start(3);
        chaos.disk(2).full();
        chaos.disk(3).fullAfter(10); // bytes
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        assertThat(orders).eventually().hasIsr(1); // both followers have stopped

        chaos.heal();
        chaos.disk(1).failReads(); // fetches from broker 1 now fail
        send();
        DeclaredFault reads = chaos.declared().get(2);
        await("a failed read").atMost(TIMEOUT).until(() -> reads.triggerCount() > 0);
    }

    @Test
    void logDirectories() throws Exception {
        start(Cluster.builder().brokers(2).config("log.dirs", "fast,slow"));
        chaos.disk(1).slowLogDirectory(0, Duration.ofMillis(50));
        chaos.disk(2).failLogDirectory(0);
        producer.send(new ProducerRecord<>("orders", "order-1")).get();

        assertThat(orders).eventually().hasIsr(1);
        assertThat(cluster.broker(2).state()).isEqualTo(NodeState.RUNNING);
    }

    @Test
    void slowLoading() {
        start(2);
        chaos.openTransaction("offsets", orders, "order")
                .sendOffset("billing", orders, 0)
                .commit();
        assertThat(cluster).eventually().hasNoUnderReplicatedPartitions();
        assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 0);
        int next = 3 - cluster.group("billing").snapshot().coordinator();
        chaos.disk(next).slowLoading(Duration.ofMillis(200)); // the broker that takes over
        chaos.group("billing").killCoordinator();
        await("a delayed read")
                .atMost(TIMEOUT)
                .until(() -> chaos.declared().get(0).triggerCount() > 0);
    }

    @Test
    void cuts() throws Exception {
        start(3);
        // docs: cuts
        chaos.cut(1, 2); // in both directions
        chaos.cutOneWay(3, 1); // nothing that 3 sends reaches 1
        chaos.healLinks();

        chaos.split(Set.of(1), Set.of(2, 3, 1001)); // 1001 is the controller
        assertThat(orders).eventually().hasIsr(2, 3);
        chaos.heal();

        int leader = orders.leader();
        chaos.isolateFromControllers(leader); // it is replaced, and does not learn of that
        assertThat(orders).eventually().isUnderReplicated();
        chaos.heal();

        chaos.refuseConnections(2).acceptConnections(2); // also closes the open ones
        // docs: end
        send().get();
        assertThat(orders).eventually().hasHighWatermark(1);
    }

    @Test
    void badLinks() throws Exception {
        start(2);
        send().get();
        // docs: bad links
        chaos.slow(2, Duration.ofMillis(20)); // every request to broker 2
        chaos.between(1, 1001).delay(Duration.ofMillis(50), Duration.ofMillis(20)); // with jitter
        chaos.between(1, 2).limitBandwidth(100_000); // bytes a second

        RequestFault cut = chaos.cutClient("orders-app", 1);
        Future<RecordMetadata> sent = producer.send(new ProducerRecord<>("orders", "order-2"));
        cut.awaitTriggered(Duration.ofSeconds(20)).heal();
        sent.get();
        // docs: end
        assertThat(orders).eventually().hasHighWatermark(2);
    }

    @Test
    void replication() throws Exception {
        start(3);
        // docs: replication
        chaos.replicationOf(3).partition("orders", 0).stallAt(1);
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        producer.send(new ProducerRecord<>("orders", "order-2"));
        assertThat(orders).eventually().hasLogEndOffset(2, 2).hasLogEndOffset(3, 1);
        chaos.heal();

        chaos.holdHighWatermark("orders", 0); // stalls all followers
        producer.send(new ProducerRecord<>("orders", "order-3"));
        assertThat(orders).eventually().hasLogEndOffset(1, 3).hasHighWatermark(2);
        // docs: end
    }

    @Test
    void eachFaultOfAWriteLeavesOneRecord() throws Exception {
        start(1);
        send().get();
        // docs: faults of a request
        RequestRule write = chaos.requests().on("PRODUCE").topic("orders").once();
        Duration time = Duration.ofMillis(100);
        List<Supplier<RequestFault>> faults = List.of(
                // The broker does not handle the request:
                () -> write.answer(ErrorCode.NOT_ENOUGH_REPLICAS),
                () -> write.closeConnection(),
                () -> write.resetConnection(),
                () -> write.drop(time), // silence, and then a reset
                () -> write.halfOpen(), // silence
                // It handles the request, but the client does not learn of that:
                () -> write.answerAfterwards(ErrorCode.REQUEST_TIMED_OUT),
                () -> write.loseAnswer(), // the connection is closed
                () -> write.leaveUnanswered(), // the connection stays open
                // It handles the request late, or twice:
                () -> write.delay(time),
                () -> write.delayAnswer(time),
                () -> write.hold(), // until release() or the heal
                () -> write.holdAnswer(),
                () -> write.cutOff(), // both directions, until the heal
                () -> write.duplicate());

        for (Supplier<RequestFault> inject : faults) {
            RequestFault fault = inject.get();
            Future<RecordMetadata> sent = producer.send(new ProducerRecord<>("orders", "order"));
            fault.awaitTriggered(Duration.ofSeconds(20)).heal();
            sent.get();
        }
        // docs: end
        assertThat(cluster.topic("orders")).hasRecords(1 + faults.size());
    }

    @Test
    void eachFaultOfAFetchIsTriggered() throws Exception {
        start(1);
        send().get();
        producer.send(new ProducerRecord<>("orders", "second"));
        producer.send(new ProducerRecord<>("orders", "third")).get();
        var consumer = cluster.clients().consumer(String.class, String.class, Map.of("fetch.max.wait.ms", 50));
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        // docs: faults of a fetch
        RequestRule fetch = chaos.requests().on("FETCH").topic("orders");
        List<Supplier<RequestFault>> faults = List.of(
                () -> fetch.withholdRecords(), // responses without records
                () -> fetch.delayRecords(Duration.ofMillis(100)),
                () -> fetch.answerOneRecord(),
                () -> fetch.splitBatches(), // one batch for each record
                () -> fetch.answerOutOfOrder()); // the batches in reverse order
        // docs: end
        for (Supplier<RequestFault> inject : faults) {
            RequestFault fault = inject.get();
            await(fault.toString()).atMost(TIMEOUT).pollInSameThread().until(() -> {
                consumer.seekToBeginning(consumer.assignment());
                consumer.poll(Duration.ofMillis(200));
                return fault.triggerCount() > 0;
            });
            fault.heal();
        }
    }

    @Test
    void uncleanElection() throws Exception {
        start(2);
        chaos.kill(2);
        producer.send(new ProducerRecord<>("orders", "only on broker 1")).get();
        chaos.kill(1).restart(2);

        chaos.leadership().electUnclean("orders", 0);
        assertThat(orders).hasLeader(2).hasHighWatermark(0); // the record is lost
    }

    @Test
    void groups() {
        start(1);
        var consumer = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("group.id", "billing", "client.id", "billing-app", "heartbeat.interval.ms", 100));
        consumer.subscribe(List.of("orders"));
        Consumer<RequestFault> pollUntilMet = fault -> await(fault.toString())
                .atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                        && fault.triggerCount() > 0
                        && !consumer.assignment().isEmpty());
        pollUntilMet.accept(chaos.group("billing").delayJoin(Duration.ofMillis(1)));
        chaos.healRequests();
        ChaosGroup billing = chaos.group("billing");
        RequestFault fenced = billing.fenceMember("billing-app"); // it loses its partitions, and cannot commit
        RequestFault rebalance = billing.rebalance(); // all members join again
        RequestFault late = billing.delayJoin(Duration.ofMillis(200)); // only in a classic group
        List.of(fenced, rebalance, late).forEach(pollUntilMet);
        chaos.healRequests();
        AtomicBoolean isOver = new AtomicBoolean();
        Thread application = Thread.ofPlatform().start(() -> {
            while (!isOver.get()) {
                consumer.poll(Duration.ofMillis(50));
            }
        });
        try {
            // docs: added member
            AddedMember member = billing.addMember(); // the rebalance has begun
            List<String> taken = member.awaitPartitions(Duration.ofSeconds(30)); // nobody reads these now
            member.leave();

            billing.addAndRemoveMember(); // the same in one call
            // docs: end
            assertThat(taken).isSubsetOf("orders-0");
        } finally {
            isOver.set(true);
            await("the end of the application").until(() -> !application.isAlive());
        }
    }

    @Test
    void transactions() {
        start(3);
        chaos.openTransaction("payments", orders, "first");
        chaos.openTransaction("refunds", orders, "second");
        // docs: transactional producers
        chaos.transaction("payments").moveCoordinator().fence(); // as a second producer with this id does
        chaos.transaction("refunds").expire().killCoordinator(); // expire() advances the clock

        assertThat(orders).eventually().hasNoOpenTransactions(); // both are aborted
        // docs: end
        assertThat(cluster.topic("orders")).readCommitted().hasNoRecords();
    }

    @Test
    void markersAndOrphans() {
        start(1);
        var transactional = cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
        transactional.initTransactions();
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>("orders", "order-1"));
        transactional.flush();
        chaos.holdMarkers(cluster.transaction("shop").coordinator());
        transactional.commitTransaction(); // it returns, but the marker is not written
        assertThat(orders).hasHighWatermark(1).hasLastStableOffset(0);
        chaos.heal();
        assertThat(orders).eventually().hasLastStableOffset(2);

        chaos.orphanTransaction(orders, "order-2");
        assertThat(orders).hasHighWatermark(3).hasLastStableOffset(2);
    }

    @Test
    void usersAndQuotas() {
        start(Cluster.builder().security(Security.SCRAM_SHA_256).user("billing").user("audit"));
        Map<String, String> login = cluster.clientConfig("billing");
        chaos.users().changePassword("billing", "another-secret");
        chaos.users().delete("audit");
        chaos.quotas().limit("billing", QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        var admin = cluster.clients().admin(login);
        assertThatThrownBy(() -> admin.describeCluster().nodes().get())
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }
}
