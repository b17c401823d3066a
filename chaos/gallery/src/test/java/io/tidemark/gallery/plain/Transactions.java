package io.tidemark.gallery.plain;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** Applications that write bills and offsets in one Kafka transaction. Each comment names the mistake. */
public final class Transactions {
    private Transactions() {}

    /** After an abort it does not seek back, so the next commit skips the aborted orders. */
    public static void abort(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> {
            try {
                bill(producer, orders, orders.nextOffsets(), consumer.groupMetadata());
            } catch (ProducerFencedException | AuthorizationException fatal) {
                throw fatal;
            } catch (KafkaException e) {
                producer.abortTransaction();
                if (!worker.hasMistake()) {
                    Orders.seekBack(consumer, orders);
                }
            }
        });
    }

    /** It commits the offset of the last order, which the next owner of the partition then reads again. */
    public static void offByOne(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> {
            var offsets = Orders.nextOffsets(orders);
            if (worker.hasMistake()) {
                offsets.replaceAll((partition, next) -> new OffsetAndMetadata(next.offset() - 1));
            }
            bill(producer, orders, offsets, consumer.groupMetadata());
        });
    }

    /** The consumer commits the offsets, after the transaction. */
    public static void offsetsOutside(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> {
            if (worker.hasMistake()) {
                bill(producer, orders, Map.of(), consumer.groupMetadata());
                consumer.commitSync();
            } else {
                bill(producer, orders, orders.nextOffsets(), consumer.groupMetadata());
            }
        });
    }

    /** Copies each bill to the topic {@code news} in a transaction of its own. The mistake: it commits the offsets afterwards. */
    public static void announceBills(Worker worker) throws Exception {
        var consumer = worker.consumer(Map.of("group.id", "announcer"));
        consumer.subscribe(List.of("bills"));
        var producer = worker.producer(Map.of("transactional.id", "announcer"));
        producer.initTransactions();
        worker.eachPoll(consumer, bills -> {
            producer.beginTransaction();
            bills.forEach(bill -> producer.send(new ProducerRecord<>("news", bill.key(), bill.value())));
            if (!worker.hasMistake()) {
                producer.sendOffsetsToTransaction(bills.nextOffsets(), consumer.groupMetadata());
            }
            producer.commitTransaction();
            if (worker.hasMistake()) {
                consumer.commitSync();
            }
        });
    }

    /** Bills each order, with its offset in the same transaction. */
    public static void billOnce(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> bill(producer, orders, orders.nextOffsets(), consumer.groupMetadata()));
    }

    /** Reads the orders in another group, so that the first commit of offsets is its own. */
    public static void readOrders(Worker worker) throws Exception {
        worker.eachOrder(worker.consumer(Map.of("group.id", "reader")), order -> {});
    }

    /** It names only the group, so the coordinator cannot refuse a member of an old generation (KIP-447). */
    @SuppressWarnings("removal")
    public static void unfenced(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> {
            var group = worker.hasMistake() ? new ConsumerGroupMetadata("billing") : consumer.groupMetadata();
            bill(producer, orders, orders.nextOffsets(), group);
        });
    }

    /** It has Kafka's default isolation level, and bills aborted orders. */
    public static void readUncommitted(Worker worker) throws Exception {
        var consumer =
                worker.consumer(Map.of("isolation.level", worker.hasMistake() ? "read_uncommitted" : "read_committed"));
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> bill(producer, orders, orders.nextOffsets(), consumer.groupMetadata()));
    }

    static void bill(
            Producer<String, String> producer,
            Iterable<ConsumerRecord<String, String>> orders,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            ConsumerGroupMetadata group) {
        producer.beginTransaction();
        orders.forEach(order -> producer.send(Orders.bill(order)));
        producer.sendOffsetsToTransaction(offsets, group);
        producer.commitTransaction();
    }

    /** It stops waiting for a send after five seconds and sends again, although the first one is still under way. */
    public static void resend(Worker worker) throws Exception {
        var consumer = worker.consumer();
        var producer = worker.transactionalProducer();
        worker.eachPoll(consumer, orders -> {
            producer.beginTransaction();
            for (var order : orders) {
                try {
                    producer.send(Orders.bill(order)).get(5, TimeUnit.SECONDS);
                } catch (TimeoutException slow) {
                    if (worker.hasMistake()) {
                        producer.send(Orders.bill(order));
                    }
                }
            }
            producer.sendOffsetsToTransaction(Orders.nextOffsets(orders), consumer.groupMetadata());
            producer.commitTransaction();
        });
    }
}
