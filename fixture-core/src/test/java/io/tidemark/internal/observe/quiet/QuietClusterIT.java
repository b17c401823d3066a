package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.internal.nodes.connection.NodeConnection;
import io.tidemark.internal.observe.quiet.Relay.Commit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A cluster is quiet when all applications have finished, and not before. Each test leaves it quiet. */
@Timeout(300)
@Execution(ExecutionMode.SAME_THREAD) // the work of one test would keep the cluster of all from being quiet
class QuietClusterIT {
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration SOON = Duration.ofMinutes(1);
    /** A version that names topics instead of their ids. */
    private static final short FETCH_VERSION = 11;

    private static Cluster cluster;
    private static Producer<String, String> producer;

    private String topic = "";

    @BeforeAll
    static void startCluster() {
        cluster = Cluster.builder().brokers(2).start();
        producer = cluster.clients().producer(String.class, String.class);
    }

    @AfterAll
    static void closeCluster() {
        cluster.close();
    }

    @BeforeEach
    void createTopic() {
        topic = cluster.createTopic(settings -> settings.partitions(1));
    }

    private void send(String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, value)).get();
    }

    private static <T> void pollUntilFirst(Consumer<T, T> consumer) {
        await("first record").atMost(SOON).until(() -> !consumer.poll(SHORT).isEmpty());
    }

    @Test
    void waitsForASlowApplicationAndNamesIt() throws Exception {
        String bills = cluster.createTopic(settings -> settings.partitions(1));
        CountDownLatch gate = new CountDownLatch(1);
        try (Relay billing = new Relay(cluster, topic, bills, Commit.SYNC, "classic", () -> awaitOpen(gate))) {
            assertThat(cluster.group(billing.groupId())).eventually(SOON).hasAssigned(topic + "-0");
            assertThat(cluster).eventually(SOON).isQuiet();

            send("order");

            assertThatExceptionOfType(AssertionError.class)
                    .isThrownBy(() -> assertThat(cluster).eventually(SHORT).isQuiet())
                    .withMessageContaining("Expecting unfinished work of the cluster eventually to be:\n  none\n")
                    .withMessageContaining("group " + topic + "-readers has not finished 1 record of " + topic + "-0")
                    .withMessageContaining("its members are [" + topic + "-reader]")
                    .withMessageContaining("after its last commit cannot be seen");
            assertThat(cluster.topic(bills)).hasNoRecords();

            gate.countDown();
            assertThat(cluster).eventually(SOON).isQuiet();
            assertThat(cluster.topic(bills)).hasValues("order");
            assertThat(billing.finished()).isEqualTo(1);
        }
    }

    private static void awaitOpen(CountDownLatch gate) {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void openTransactionIsNamed() {
        Producer<String, String> transactional =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "of-" + topic));
        transactional.initTransactions();
        assertThat(cluster).eventually(SOON).isQuiet();

        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(topic, "order"));
        transactional.flush();
        assertThat(cluster.unfinishedWork())
                .contains(
                        "transaction of-" + topic + " is not complete (Ongoing)",
                        topic + "-0 has records of an open transaction, from offset 0");

        transactional.abortTransaction();
        assertThat(cluster).eventually(SOON).isQuiet();
        transactional.close();
    }

    @Test
    void recordsThatAreReadButNotCommittedAreNamed() throws Exception {
        send("order");
        try (Consumer<String, String> consumer = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", topic, "enable.auto.commit", "false"))) {
            consumer.subscribe(List.of(topic));
            pollUntilFirst(consumer);
            assertThat(cluster.unfinishedWork())
                    .anySatisfy(open -> assertThat(open)
                            .startsWith("group " + topic + " has not finished 1 record of " + topic
                                    + "-0, where it has never"));

            consumer.commitSync();
            assertThat(cluster).eventually(SOON).isQuiet();
        }
    }

    @Test
    void groupWithUnreadRecordsAndNoMembersIsNamed() throws Exception {
        try (Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", topic))) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)));
            assertThat(cluster).eventually(SOON).isQuiet();

            send("order");
            assertThat(cluster.unfinishedWork())
                    .contains("group " + topic + " has not finished 1 record of " + topic + "-0, and has no members");

            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(1)));
            assertThat(cluster).eventually(SOON).isQuiet();
        }
    }

    /** An application commits the offset after the last record, which is that of the commit marker. */
    @Test
    void transactionMarkersAreNoWork() throws Exception {
        String bills = cluster.createTopic(settings -> settings.partitions(1));
        String mails = cluster.createTopic(settings -> settings.partitions(1));
        try (Relay first = new Relay(cluster, topic, bills, Commit.TRANSACTION, "classic", () -> {});
                Relay second = new Relay(cluster, bills, mails, Commit.TRANSACTION, "consumer", () -> {})) {
            assertThat(cluster.group(first.groupId())).eventually(SOON).hasAssigned(topic + "-0");
            assertThat(cluster.group(second.groupId())).eventually(SOON).hasAssigned(bills + "-0");
            send("order");

            assertThat(cluster).eventually(SOON).isQuiet();

            assertThat(second.finished()).isEqualTo(1);
            assertThat(cluster.group(second.groupId())).hasCommitted(bills, 0, 1);
            assertThat(cluster.partition(bills, 0).highWatermark()).isEqualTo(2);
        }
    }

    @Test
    void consumerWithoutGroupIsFinishedWhenItAsksForMore() throws Exception {
        send("order");
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            pollUntilFirst(consumer);
            consumer.poll(Duration.ZERO);

            assertThat(cluster).eventually(SOON).isQuiet();
        }
    }

    @Test
    void consumerThatHasRecordsAndDoesNotAskForMoreIsNamed() throws Exception {
        send("order");
        int leader = cluster.partition(topic, 0).leader();
        try (NodeConnection reader = NodeConnection.open(cluster.broker(leader).address(), 30_000)) {
            reader.ask(ApiKey.FETCH, FETCH_VERSION, "reader-of-" + topic, fetchFrom(0));
            assertThat(cluster.unfinishedWork())
                    .containsExactly(
                            "consumer reader-of-" + topic + " has received records and not asked for more since");

            reader.ask(ApiKey.FETCH, FETCH_VERSION, "reader-of-" + topic, fetchFrom(1));
            assertThat(cluster).eventually(SOON).isQuiet();
        }
    }

    private FetchRequest fetchFrom(long offset) {
        return new FetchRequest()
                .setReplicaId(-1)
                .setMinBytes(1)
                .setMaxBytes(1_000_000)
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new FetchRequest.FetchPartition()
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(1_000_000)))));
    }

    @SuppressWarnings("unchecked")
    private ShareConsumer<String, String> worker() {
        return (ShareConsumer<String, String>) ShareConsumers.create(
                cluster.clients(),
                String.class,
                String.class,
                Map.of("group.id", topic, "share.acknowledgement.mode", "explicit"));
    }

    @Test
    void jobThatAShareConsumerHoldsIsNamed() throws Exception {
        send("job");
        try (ShareConsumer<String, String> worker = worker()) {
            worker.subscribe(List.of(topic));
            ConsumerRecords<String, String> jobs = worker.poll(SOON);
            assertThat(jobs.count()).isEqualTo(1);
            assertThat(cluster.unfinishedWork())
                    .anySatisfy(open -> assertThat(open)
                            .startsWith("group " + topic + " has not finished 1 record of " + topic + "-0"));

            for (ConsumerRecord<String, String> job : jobs) {
                worker.acknowledge(job, AcknowledgeType.ACCEPT);
            }
            worker.commitSync();
            assertThat(cluster).eventually(SOON).isQuiet();
        }
    }
}
