package io.tidemark.gallery.plain;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;

/**
 * Stores its offsets in the database, in the transaction that books the orders. It commits nothing to Kafka.
 *
 * <p>The mistake: it stores an offset without comparing it with the stored one. An instance that has lost its partition
 * during a pause then books the orders that its successor has booked.
 */
public final class OffsetsLedger extends Service {
    public OffsetsLedger(Environment environment) {
        super(environment);
        start(this::consume);
    }

    private void consume() throws SQLException {
        try (var consumer = environment.consumer();
                Sql sql = new Sql(environment.jdbcUrl())) {
            consumer.subscribe(List.of("orders"), new SeekToStoredOffsets(consumer, sql));
            while (isRunning()) {
                for (var order : consumer.poll(POLL)) {
                    if (storeOffset(sql, order.partition(), order.offset() + 1)) {
                        sql.update("insert into ledger(id) values (?)", order.value());
                        sql.commit();
                    } else {
                        sql.rollback();
                    }
                }
            }
        }
    }

    private boolean storeOffset(Sql sql, int partition, long next) throws SQLException {
        String fence = environment.hasMistake() ? "" : " and next_offset < ?1";
        return sql.update("update offsets set next_offset = ?1 where part = ?2" + fence, next, partition) == 1;
    }

    private record SeekToStoredOffsets(Consumer<?, ?> consumer, Sql sql) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            List<String> stored = sql.query("select next_offset from offsets order by part");
            partitions.forEach(each -> consumer.seek(each, Long.parseLong(stored.get(each.partition()))));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    }
}
