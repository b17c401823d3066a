package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.GroupHandle;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.ReplicaPageCache;
import io.tidemark.TopicHandle;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.history.HistoryChecker;
import io.tidemark.chaos.history.HistoryRecorder;
import io.tidemark.chaos.history.HistoryVerdict;
import io.tidemark.chaos.schedule.FaultType;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.BootstrapServers;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.ClusterMatrix;
import io.tidemark.junit5.FromCluster;
import io.tidemark.junit5.GroupProtocol;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.requests.RequestAnswer;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.Habit;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.state.NodeState;
import io.tidemark.state.TransactionSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the code snippets of {@code samples/docs} that show a feature, each between its markers. {@link DocsTest}
 * compares them with the pages.
 */
@Execution(ExecutionMode.SAME_THREAD) // the tests use a system property and a shared cluster
@WithoutHabits(Habit.OFFSET_GAPS)
class DocsFeaturesIT {
    @Nested
    @KafkaCluster(systemProperty = "kafka.address", listeners = "EXTERNAL")
    class OrdersAreBilled {
        @Topic(partitions = 2)
        private TopicHandle orders;

        @ClientConfig("linger.ms=5")
        private Producer<String, Long> producer;

        private Consumer<String, Long> consumer;

        @BootstrapServers(listener = "EXTERNAL")
        private String outside;

        @Test
        void billed(@BootstrapServers(property = "kafka.address") Map<String, String> settings) throws Exception {
            assertThat(settings).containsEntry("kafka.address", System.getProperty("kafka.address"));
            assertThat(outside).isNotEqualTo(settings.get("kafka.address"));
            producer.send(new ProducerRecord<>(orders.name(), "order-3", 30L)).get();
            consumer.subscribe(List.of(orders.name()));
        }
    }

    // docs: several
    @Test
    @KafkaCluster(name = "europe")
    @KafkaCluster(name = "asia", brokers = 2)
    void mirrors(@FromCluster("europe") Producer<String, String> source, @FromCluster("asia") Cluster target) {
        assertThat(target.brokers()).hasSize(2);
    }
    // docs: end

    @Nested
    // docs: extension
    class InCode {
        @RegisterExtension
        static final ClusterExtension KAFKA =
                ClusterExtension.of(cluster -> cluster.brokers(2).topic("orders", topic -> topic.replicas(0, 2, 1)));

        @Test
        void secondBrokerLeads(Cluster cluster) {
            assertThat(cluster.partition("orders", 0)).hasLeader(2);
        }
    }
    // docs: end

    // docs: matrix
    @ClusterMatrix(
            brokers = {1, 2},
            transactionVersions = {0, 2})
    @KafkaCluster(topics = @Topic(name = "orders"))
    void ordersAreThere(Cluster cluster) { // [1] brokers=1, controllers=1 apart, transaction.version=0
        assertThat(cluster.topics()).containsExactly("orders");
    }
    // docs: end

    @ClusterMatrix(
            clients = {"2.8.2", "4.4.0"},
            protocols = GroupProtocol.CLASSIC)
    @KafkaCluster(topics = @Topic(name = "orders"))
    void everyClientWrites(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "value")).get(); // [1] ..., clients=2.8.2, group.protocol=classic
        assertThat(cluster.topic("orders")).hasValues("value");
    }

    // docs: protocols
    @ClusterMatrix(protocols = {GroupProtocol.CLASSIC, GroupProtocol.CONSUMER})
    @KafkaCluster(topics = @Topic(name = "orders"))
    void bothProtocolsReadOrders(Producer<String, String> producer, Consumer<String, String> consumer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1", "placed")).get();
        consumer.subscribe(List.of("orders"));
        assertThat(consumer.poll(Duration.ofSeconds(10))).hasSize(1);
    }
    // docs: end

    @Test
    @KafkaCluster(brokers = 2, backend = BackendType.PROCESSES)
    void ordersSurviveTheEndOfAProcess(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        String topic = cluster.createTopic(settings -> settings.replicas(0, 1, 2));
        chaos.kill(1); // SIGKILL to the process of broker 1
        producer.send(new ProducerRecord<>(topic, "value")).get();
        assertThat(cluster.partition(topic, 0).leader()).isEqualTo(2);
    }

    @Nested
    @KafkaCluster(shared = true, topics = @Topic(name = "orders"))
    class Quick {
        @RepeatedTest(2)
        void startsFromNothing(Cluster cluster, Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "value")).get();
            assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(1);
        }

        @AfterEach
        void forget(Cluster cluster) {
            cluster.reset();
        }
    }

    @Test
    void savesAndGoesOn(@TempDir Path temp) {
        Path prepared = temp.resolve("prepared");
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            cluster.saveTo(prepared);
        }
        try (Cluster cluster = Cluster.builder().from(prepared).start()) {
            assertThat(cluster.topics()).containsExactly("orders");
        }
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void looksInside(
            Cluster cluster,
            Producer<String, String> producer,
            @ClientConfig({"group.id=billing", "auto.commit.interval.ms=100"}) Consumer<String, String> consumer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-3", "placed")).get();
        producer.send(new ProducerRecord<>("orders", "order-3", "paid")).get();
        consumer.subscribe(List.of("orders"));
        Thread reader = new Thread(() -> {
            while (!Thread.interrupted()) {
                try {
                    consumer.poll(Duration.ofMillis(50));
                } catch (InterruptException e) {
                    return;
                }
            }
        });
        reader.start();
        try {
            // docs: inside
            GroupHandle billing = cluster.group("billing");
            billing.awaitStable(1, Duration.ofSeconds(20));
            assertThat(billing)
                    .eventually()
                    .hasAssigned("orders-0")
                    .hasCommitted("orders", 0, 2)
                    .hasNoLag();
            assertThat(cluster.topic("orders")).readCommitted().hasValuesOfKey("order-3", "placed", "paid");
            assertThat(cluster.partition("orders", 0))
                    .hasLastStableOffset(2)
                    .hasIdenticalReplicas()
                    .hasNoOpenTransactions();
            assertThat(cluster.partition("orders", 0).segments(1)).hasSegments(1);
            assertThat(cluster).hasNoUnderReplicatedPartitions();
            // docs: end
        } finally {
            reader.interrupt();
            reader.join();
        }
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void members(Cluster cluster) {
        // docs: members
        ClusterNode added = cluster.addBroker(); // broker 4; clients that are already running discover it
        cluster.removeBroker(1, HeldReplicas.MOVE); // first moves its replicas to other brokers; ABANDON does not
        assertThat(cluster.partition("orders", 0)).hasIsr(2, 3, added.id());

        cluster.addController();
        cluster.removeController(cluster.controller().id()); // another controller becomes active
        // docs: end
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void disks(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "value")).get();
        // docs: disks
        chaos.disk(2).failWrites(); // or failReads(), full(), fullAfter(bytes), slow(by)
        chaos.disk(1).flipBit("orders", 0, 0); // consumers detect the wrong checksum; followers reject the batch
        chaos.losePower(3).restart(3); // data that was not forced to disk may be lost or torn; the log recovers
        // docs: end
        assertThat(cluster.broker(3).state()).isEqualTo(NodeState.RUNNING);
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void links(Cluster cluster, Chaos chaos) {
        chaos.stallReplication(3); // broker 3 fetches nothing, but keeps its broker session
        chaos.isolate(1); // cuts broker 1 off from all other nodes; also cut(1, 2), cutOneWay(1, 2), split(...)
        assertThat(cluster.partition("orders", 0)).eventually().hasIsr(2, 3);
        chaos.healLinks();
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    @WithoutHabits(Habit.RETRIABLE_ERRORS)
    void exactRequest(Cluster cluster) {
        RequestAnswer answer = cluster.broker(2).send(KafkaRequests.commitOffset("archive", "orders", 0, 5));
        System.out.println(answer.error()); // NOT_COORDINATOR, unless broker 2 coordinates that group
        assertThat(answer.error()).isIn(ErrorCode.NOT_COORDINATOR, ErrorCode.NONE);
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void coordination(
            Cluster cluster, Chaos chaos, @ClientConfig("client.id=billing-app") Consumer<String, String> consumer) {
        consumer.subscribe(List.of("orders"));
        // The consumer joins its group only while it is polled.
        for (int polls = 0; polls < 300 && consumer.assignment().isEmpty(); polls++) {
            consumer.poll(Duration.ofMillis(100));
        }
        String billing = consumer.groupMetadata().groupId();
        cluster.group(billing).awaitStable(1, Duration.ofSeconds(30));
        // docs: coordination
        chaos.leadership().elect("orders", 0, 3).flap("orders", 0, 4).shuffle(); // electUnclean(...) without a leader
        chaos.group(billing).moveCoordinator().expireMember("billing-app"); // also rebalance(), delayJoin(by), ...
        chaos.skew(2, Duration.ofHours(-3)); // the wall clock of broker 2 is 3 hours behind
        // docs: end
        assertThat(cluster.partition("orders", 0)).hasIsr(1, 2, 3);
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void transactions(Cluster cluster, Chaos chaos) {
        // docs: transactions
        OpenTransaction billing = chaos.openTransaction("billing", cluster.partition("orders", 0), "one", "two");
        assertThat(cluster.partition("orders", 0))
                .eventually()
                .hasHighWatermark(2)
                .hasLastStableOffset(0);

        cluster.clock().advance(Duration.ofMinutes(2)); // longer than the transaction timeout
        assertThat(cluster.partition("orders", 0)).eventually().hasLastStableOffset(3); // 2 records and a marker
        assertThat(cluster.transaction("billing")).eventually().hasState("CompleteAbort");
        // docs: end
        assertThat(billing.firstOffset()).isZero();
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void lastStableOffsetStays(Cluster cluster, Chaos chaos) {
        // docs: throughout
        PartitionHandle orders = cluster.partition("orders", 0);
        chaos.openTransaction("billing", orders, "one");

        assertThat(orders).throughout(Duration.ofMillis(500)).hasLastStableOffset(0);
        // docs: end

        assertThat(cluster).throughout(Duration.ofMillis(500)).satisfies(same -> {
            assertThat(orders).hasLastStableOffset(0);
            assertThat(cluster.transaction("billing")).hasState("Ongoing");
        });
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void resumedTransaction(Cluster cluster, Chaos chaos) {
        chaos.openTransaction("billing", cluster.partition("orders", 0), "one");
        TransactionSnapshot left = cluster.transaction("billing").snapshot();
        OpenTransaction resumed = cluster.transactions().resume("billing", left.producerId(), left.producerEpoch());
        resumed.write("two");
        resumed.commit();
        assertThat(cluster.topic("orders")).eventually().readCommitted().hasValues("one", "two");
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void schedules(Cluster cluster, Chaos chaos) {
        AtomicInteger written = new AtomicInteger(100);
        // docs: schedules
        Schedule script = Schedule.script()
                .at(Duration.ofMillis(100))
                .kill(2)
                .every(Duration.ofMillis(300))
                .until(Duration.ofMillis(600))
                .maybe()
                .cut(1, 3)
                .when("half-is-out")
                .pause(1)
                .build();
        script.play(cluster, chaos, Map.of("half-is-out", () -> written.get() > 50), Duration.ofSeconds(30));

        Schedule drawn = Schedule.random(42, 1, 2, 3)
                .with(FaultType.KILL, FaultType.PAUSE)
                .build();
        System.out.println(drawn); // at 1076 ms maybe killSilently 3, and so on; Schedule.parse(text) accepts it
        // docs: end
        assertThat(Schedule.parse(drawn.toString())).isEqualTo(drawn);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @KafkaCluster(
            brokers = 3,
            topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "bills")})
    void exactlyOnce(Cluster cluster, Chaos chaos) throws Exception {
        // docs: exactly once
        ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance)))
                .during(run -> {
                    run.send(100).awaitOutputs(20);
                    chaos.kill(cluster.partition("bills", 0).leader());
                    run.kill(0).start(0);
                })
                .verify();
        // docs: end
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @KafkaCluster(
            brokers = 3,
            topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "bills")})
    void exactlyOnceWithRecordsOfItsOwn(Cluster cluster) throws Exception {
        // docs: exactly once with your records
        ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .inputRecord(
                        number ->
                                new ProducerRecord<>("orders", "customer-" + number % 5, "{\"order\":" + number + "}"),
                        new StringSerializer(),
                        new StringSerializer())
                .outputNumber(
                        bill -> Long.parseLong(bill.value().replaceAll("\\D", "")),
                        new StringDeserializer(),
                        new StringDeserializer())
                .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance)))
                .verify();
        // docs: end
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void history(Producer<String, String> producer, Consumer<String, String> consumer) {
        // docs: history
        HistoryRecorder recorder = new HistoryRecorder();
        Producer<String, String> orders = recorder.producer("shop", producer);
        orders.send(new ProducerRecord<>("orders", "key", "order-1"));
        orders.flush();

        recorder.readToEnd("auditor", consumer, READ_UNCOMMITTED, "orders", Duration.ofSeconds(20));
        HistoryVerdict verdict = new HistoryChecker().check(recorder.history()).assertHolds();
        System.out.println(verdict.report());
        // docs: end
        assertThat(verdict.conclusion()).isEqualTo(Conclusion.HOLDS);
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "clicks"))
    void clock(Cluster cluster, Producer<String, String> producer) throws Exception {
        // docs: clock
        producer.send(new ProducerRecord<>("clicks", "click-1")).get();

        cluster.clock().advance(Duration.ofDays(8)); // by default, Kafka keeps records for seven days

        assertThat(cluster.partition("clicks", 0)).eventually().hasLogStartOffset(1);
        // docs: end
    }

    @Test
    void withoutJUnit() {
        try (Cluster cluster =
                Cluster.builder().brokers(3).config("num.partitions", "6").start()) {
            assertThat(cluster.bootstrapServers()).contains(",");
        }
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void pageCache(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "value")).get();
        ReplicaPageCache cache = cluster.partition("orders", 0).pageCache(1);
        cache.drop(); // the next fetch from broker 1 reads from the disk
        cache.warm();
        System.out.println(cache.residency());
        assertThat(cache.residency().total().residentPages()).isPositive();
        assertThat(cache.residency().total().isFull()).isTrue();
    }
}
