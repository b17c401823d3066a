package io.tidemark.gallery.plain;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ProducerFencedException;

/**
 * Writes bills and offsets in one Kafka transaction.
 *
 * <p>The mistake: after an abort it does not seek back, so the next commit skips the aborted orders.
 */
public final class TransactionalBilling extends Service {
    public TransactionalBilling(Environment environment) {
        super(environment);
        start(this::consume);
    }

    private void consume() {
        try (var consumer = environment.consumer();
                var producer = environment.producer(Map.of("transactional.id", "billing-" + environment.instance()))) {
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (isRunning()) {
                var orders = consumer.poll(POLL);
                if (orders.isEmpty()) {
                    continue;
                }
                try {
                    producer.beginTransaction();
                    orders.forEach(order -> producer.send(new ProducerRecord<>("bills", order.key(), order.value())));
                    producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                } catch (ProducerFencedException | AuthorizationException fatal) {
                    throw fatal;
                } catch (KafkaException e) {
                    producer.abortTransaction();
                    if (!environment.hasMistake()) {
                        for (TopicPartition partition : orders.partitions()) {
                            consumer.seek(
                                    partition, orders.records(partition).get(0).offset());
                        }
                    }
                }
            }
        }
    }
}
