package io.tidemark.chaos.internal.engine.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class CommittedRecordsIT {
    private static final List<String> BILLS = List.of("bills");
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static CommittedRecords<String> readerOf(Cluster cluster) {
        return new CommittedRecords<>(cluster, Map.of(), (partition, record) -> String.valueOf(record.valueText()));
    }

    private static void send(Producer<String, String> producer, String value) throws Exception {
        producer.send(new ProducerRecord<>("bills", value)).get();
    }

    @Test
    void readsEachRecordOnceWhenItsTransactionIsCommitted() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(1)
                .topic("bills", topic -> topic.partitions(1))
                .start()) {
            CommittedRecords<String> records = readerOf(cluster);
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "billing"));
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "aborted");
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, "committed");
            assertThat(records.readToEnd(BILLS, PATIENCE)).isEmpty();

            producer.commitTransaction();

            assertThat(records.readToEnd(BILLS, PATIENCE)).containsExactly("committed");
            assertThat(records.poll(BILLS)).containsExactly("committed");
        }
    }

    @Test
    void forgetsWhatAnUncleanElectionHasLostAndReadsItsOffsetsAgain() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .topic(
                        "bills",
                        topic -> topic.partitions(1)
                                .replicationFactor(2)
                                .config("min.insync.replicas", "1")
                                .config("unclean.leader.election.enable", "true"))
                .start()) {
            PartitionHandle bills = cluster.partition("bills", 0);
            int leader = bills.leader();
            int follower = bills.followers().get(0);
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("enable.idempotence", "false"));
            CommittedRecords<String> records = readerOf(cluster);
            send(producer, "kept");
            cluster.broker(follower).stop();
            bills.awaitIsr(PATIENCE, leader);
            send(producer, "lost");
            assertThat(records.readToEnd(BILLS, PATIENCE)).containsExactly("kept", "lost");

            cluster.broker(leader).stop();
            cluster.broker(follower).restart();
            send(producer, "later");

            assertThat(records.readToEnd(BILLS, PATIENCE)).containsExactly("kept", "later");
        }
    }
}
