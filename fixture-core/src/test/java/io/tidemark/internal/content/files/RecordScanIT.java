package io.tidemark.internal.content.files;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordScanIT {
    private final Cluster cluster = Cluster.builder()
            .topic("orders", topic -> topic.config("max.message.bytes", "4000000"))
            .start();
    private final PartitionHandle orders = cluster.partition("orders", 0);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void readsBatchesThatAreLargerThanAChunkOrCrossItsEnd() throws Exception {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("max.request.size", "4000000"));
        // The first chunk ends inside the header of the second batch.
        List<Integer> sizes = List.of(SegmentFile.CHUNK_BYTES - 100, 3_000_000, 1, 700_000, 700_000, 2);
        for (int size : sizes) {
            producer.send(new ProducerRecord<>("orders", "x".repeat(size))).get();
        }

        List<Integer> read = new ArrayList<>();
        orders.forEachRecordOn(
                1, record -> read.add(String.valueOf(record.valueText()).length()));

        assertThat(read).isEqualTo(sizes);
    }

    @Test
    void knowsTheOutcomesOfInterleavedTransactions() {
        OpenTransaction slow = cluster.transactions().open("slow", orders, "ABORTED");
        cluster.transactions().open("quick", orders, "COMMITTED").commit();
        cluster.transactions().open("quick", orders, "COMMITTED").commit();
        slow.write("ABORTED");
        cluster.transactions().open("quick", orders, "ABORTED").abort();
        cluster.transactions().open("quick", orders, "OPEN");
        slow.abort();
        assertThat(orders).eventually().hasOpenTransactions(1);

        List<ReplicaRecord> read = new ArrayList<>();
        orders.forEachRecordOn(1, read::add);

        assertThat(read)
                .hasSize(6)
                .allMatch(record -> record.transactionOutcome().name().equals(record.valueText()));
    }
}
