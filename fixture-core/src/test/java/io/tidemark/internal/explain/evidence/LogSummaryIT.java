package io.tidemark.internal.explain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class LogSummaryIT {
    @Test
    void lagsOfAllOffsetsNeedNoCopyOfTheirRecords() {
        try (Cluster cluster =
                Cluster.builder().topic("orders", topic -> topic.partitions(1)).start()) {
            Producer<String, String> shop =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            shop.initTransactions();
            for (int transaction = 0; transaction < 3; transaction++) {
                shop.beginTransaction();
                for (int i = 0; i < 200; i++) {
                    var _ = shop.send(new ProducerRecord<>("orders", "order-" + i));
                }
                shop.flush();
                if (transaction == 1) {
                    shop.abortTransaction();
                } else {
                    shop.commitTransaction();
                }
            }
            PartitionState state = cluster.partition("orders", 0).snapshot();
            List<ReplicaRecord> all = cluster.partition("orders", 0).recordsOn(1);
            List<Long> offsets = LongStream.range(0, 90).map(i -> 7 * i).boxed().toList();
            AtomicInteger copies = new AtomicInteger();
            RecordScan log = ClusterAccount.logOf(cluster, state).decodedBy(record -> {
                copies.incrementAndGet();
                return record;
            });

            LogSummary summary = LogSummary.of(state, log, false, offsets, 5 * HeapBudget.sizeOf(all.get(599)));

            assertThat(summary.lags())
                    .hasSize(90)
                    .allSatisfy((offset, lag) -> assertThat(lag).isEqualTo(state.lag(all, offset)));
            assertThat(summary.log().records()).isEqualTo(all.subList(595, 600));
            assertThat(copies).hasValueLessThanOrEqualTo(128);
        }
    }
}
