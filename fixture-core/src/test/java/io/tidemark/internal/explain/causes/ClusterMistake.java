package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.PATIENCE;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.metric;
import static io.tidemark.internal.explain.causes.Steps.order;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;

import io.tidemark.Cluster;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;

/** Mistakes in the size, the configs and the addresses of the cluster. */
enum ClusterMistake implements Mistake {
    /**
     * No group gets a coordinator, because the offsets topic needs more replicas than there are brokers.
     *
     * @see <a href="https://github.com/confluentinc/confluent-kafka-python/issues/214">question</a>
     */
    TOO_FEW_BROKERS_FOR_OFFSETS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(
                    builder -> builder.topic("orders").config("offsets.topic.replication.factor", isMade ? "3" : "1"));
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber("billing-1");
            expect(
                    1,
                    isMade
                            ? pollUntil(
                                    billing, "several attempts", () -> metric(billing.metrics(), "response-total") >= 9)
                            : read(billing, 1));
        }
    },

    /**
     * A producer hangs in initTransactions, because the transaction log needs more replicas than there are brokers.
     *
     * @see <a href="https://github.com/charithe/kafka-junit/issues/35">question</a>
     */
    TOO_FEW_BROKERS_FOR_TRANSACTIONS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder ->
                    builder.topic("orders").config("transaction.state.log.replication.factor", isMade ? "3" : "1"));
            Producer<String, String> shop = scene.producer("shop", "transactional.id=checkout");
            scene.runUntilStuck(
                    () -> {
                        shop.initTransactions();
                        shop.beginTransaction();
                        send(shop, "order-1");
                        shop.commitTransaction();
                        return null;
                    },
                    () -> isMade && metric(shop.metrics(), "response-total") >= 7);
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * A producer keeps retrying, because fewer replicas are in sync than min.insync.replicas demands.
     *
     * @see <a href="https://github.com/edenhill/kcat/issues/184">question</a>
     */
    TOO_FEW_REPLICAS_IN_SYNC {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.start(builder -> builder.brokers(2)
                    .topic(
                            "orders",
                            topic -> topic.replicas(0, 1, 2).config("min.insync.replicas", isMade ? "2" : "1")));
            cluster.broker(2).stop();
            scene.orders().awaitIsr(PATIENCE, 1);
            cluster.awaitMetadata(PATIENCE);
            Producer<String, String> shop = scene.producer(
                    "shop", "bootstrap.servers=" + cluster.broker(1).address());
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> isMade && metric(shop.metrics(), "record-retry-total") >= 3);
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * The application keeps its own bootstrap.servers, and never connects to the cluster of the test.
     *
     * @see <a href="https://github.com/spring-projects/spring-kafka/issues/70">question</a>
     */
    WRONG_BOOTSTRAP_SERVERS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            String address = isMade ? scene.deadAddress() : scene.cluster().bootstrapServers();
            Consumer<String, String> billing = scene.subscriber("billing-1", "bootstrap.servers=" + address);
            expect(
                    1,
                    isMade
                            ? pollUntil(
                                    billing,
                                    "a connection",
                                    () -> metric(billing.metrics(), "connection-creation-total") > 0)
                            : read(billing, 1));
        }
    }
}
