package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.send;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** Mistakes with transactions. */
enum TransactionMistake implements Mistake {
    /**
     * An open transaction hides its own record and all later ones from a read_committed consumer.
     *
     * @see <a href="https://github.com/softwaremill/klag-exporter/issues/104">question</a>
     */
    LEFT_OPEN {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = begin(scene, "shop", "transactional.id=checkout");
            send(shop, "order-1");
            send(scene.producer("kiosk"), "order-2");
            if (!isMade) {
                shop.commitTransaction();
                awaitMarkers(scene);
            }
            expect(2, readCommitted(scene));
        }
    },

    /**
     * A consumer with the default isolation level also gets the record of an aborted transaction.
     *
     * @see <a href="https://github.com/spring-projects/spring-kafka/issues/2196">question</a>
     */
    READS_ABORTED_RECORDS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = begin(scene, "shop", "transactional.id=checkout");
            send(shop, "order-1");
            shop.abortTransaction();
            shop.beginTransaction();
            send(shop, "order-2");
            shop.commitTransaction();
            awaitMarkers(scene);
            expect(1, isMade ? scene.readToEnd(scene.subscriber("billing-1")) : readCommitted(scene));
        }
    },

    /**
     * A second instance with the same transactional id fences the first, whose transaction is aborted.
     *
     * @see <a href="https://github.com/robinhood/faust/issues/367">question</a>
     */
    SHARED_TRANSACTIONAL_ID {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> first = begin(scene, "shop-1", "transactional.id=checkout");
            send(first, "order-1");
            Producer<String, String> second =
                    begin(scene, "shop-2", isMade ? "transactional.id=checkout" : "transactional.id=checkout-2");
            send(second, "order-2");
            commitOrClose(first);
            commitOrClose(second);
            awaitMarkers(scene);
            expect(2, readCommitted(scene));
        }
    },

    /** After an abort, the consumer goes on to the next record, and the next transaction commits past the input of the aborted one. */
    ABORTS_WITHOUT_SEEKING_BACK {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders").topic("bills"));
            Producer<String, String> shop = scene.producer("shop");
            send(shop, "order-1");
            send(shop, "order-2");
            Consumer<String, String> input = scene.subscriber("billing-1");
            List<String> orders = Steps.read(input, 2);
            Producer<String, String> billing = begin(scene, "biller", "transactional.id=billing");
            billing.send(new ProducerRecord<>("bills", "first try")).get();
            billing.abortTransaction();
            if (isMade) {
                orders = orders.subList(1, 2);
            } else {
                input.seek(Scene.ORDERS, 0);
                orders = Steps.read(input, 2);
            }
            billing.beginTransaction();
            orders.forEach(order -> billing.send(new ProducerRecord<>("bills", "bill of " + order)));
            billing.sendOffsetsToTransaction(Map.of(Scene.ORDERS, new OffsetAndMetadata(2)), input.groupMetadata());
            billing.commitTransaction();
            var bills = scene.cluster().partition("bills", 0);
            await("no open transaction", () -> bills.lastStableOffset() == bills.logEndOffset(1));
            expect(2, orders);
        }
    },

    /**
     * A transaction takes longer than transaction.timeout.ms, so the coordinator aborts it.
     *
     * @see <a href="https://github.com/confluentinc/librdkafka/issues/3297">question</a>
     */
    TIMES_OUT {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = begin(
                    scene,
                    "shop",
                    "transactional.id=checkout",
                    "transaction.timeout.ms=" + (isMade ? 60_000 : 600_000));
            send(shop, "order-1");
            scene.cluster().clock().advance(Duration.ofMinutes(2));
            commitOrClose(shop);
            awaitMarkers(scene);
            expect(1, readCommitted(scene));
        }
    };

    private static Producer<String, String> begin(Scene scene, String clientId, String... settings) {
        Producer<String, String> producer = scene.producer(clientId, settings);
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static void commitOrClose(Producer<String, String> producer) {
        try {
            producer.commitTransaction();
        } catch (KafkaException e) {
            producer.close(Duration.ZERO);
        }
    }

    private static void awaitMarkers(Scene scene) {
        await(
                "no open transaction",
                () -> scene.orders().lastStableOffset() == scene.orders().logEndOffset(1));
    }

    private static List<String> readCommitted(Scene scene) {
        return scene.readToEnd(scene.subscriber("billing-1", "isolation.level=read_committed"));
    }
}
