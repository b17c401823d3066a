package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.PATIENCE;
import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.metric;
import static io.tidemark.internal.explain.causes.Steps.order;
import static io.tidemark.internal.explain.causes.Steps.send;
import static io.tidemark.internal.explain.causes.Steps.sendAndForget;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Cases for findings about writes that the public questions do not reach. */
enum RarerWriteMistake implements Mistake {
    ACKS_ZERO {
        @Override
        public void run(Scene scene, boolean isMade) {
            Cluster cluster =
                    scene.start(builder -> builder.topic("orders", topic -> topic.config("max.message.bytes", "512")));
            sendAndForget(scene.producer("shop", "acks=0"), order("a".repeat(isMade ? 1024 : 1)));
            await(
                    "the request has arrived",
                    () -> ClusterAccount.of(cluster).writes().stream()
                            .anyMatch(write -> write.clientId().equals("shop")));
            expect(1, scene.orders().committedRecords());
        }
    },
    NO_ANSWER {
        @Override
        public void run(Scene scene, boolean isMade) {
            scene.cluster().requests().on("PRODUCE").when(() -> isMade).hold();
            Producer<String, String> shop = scene.producer("shop");
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> isMade
                            && ClusterAccount.of(scene.cluster()).writes().stream()
                                    .anyMatch(write -> write.clientId().equals("shop")));
            expect(1, scene.orders().committedRecords());
        }
    },
    SENDS_AGAIN_AFTER_ERROR {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            RequestRule first = scene.cluster().requests().on("PRODUCE").once();
            if (isMade) {
                first.answerAfterwards(ErrorCode.UNKNOWN_SERVER_ERROR);
            } else {
                first.answer(ErrorCode.UNKNOWN_SERVER_ERROR);
            }
            sendAndForget(scene.producer("shop"), order("order-1"));
            send(scene.producer("shop"), "order-1");
            expect(1, scene.orders().committedRecords());
        }
    },
    RETRY_IS_OVERTAKEN {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            RequestFault barrier = scene.cluster().requests().on("PRODUCE").hold();
            scene.cluster().requests().on("PRODUCE").once().answer(ErrorCode.NOT_ENOUGH_REPLICAS);
            Producer<String, String> shop = scene.producer(
                    "shop",
                    "enable.idempotence=false",
                    "batch.size=0",
                    "max.in.flight.requests.per.connection=" + (isMade ? 5 : 1));
            Future<?> first = shop.send(order("order-1"));
            await("the first request is sent", () -> metric(shop.metrics(), "record-send-total") >= 1);
            Future<?> second = shop.send(order("order-2"));
            await("the requests are sent", () -> metric(shop.metrics(), "record-send-total") >= (isMade ? 2 : 1));
            barrier.heal();
            first.get();
            second.get();
            expect(
                    1,
                    scene.orders().committedRecords().stream()
                            .takeWhile(record -> "order-1".equals(record.valueText()))
                            .toList());
        }
    },
    UNCLEAN_ELECTION {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.start(builder -> builder.brokers(2)
                    .topic(
                            "orders",
                            topic -> topic.replicas(0, 1, 2)
                                    .config("min.insync.replicas", "1")
                                    .config("unclean.leader.election.enable", "true")));
            cluster.broker(2).stop();
            send(scene.producer("shop"), "order-1");
            cluster.broker(1).kill();
            cluster.broker(isMade ? 2 : 1).restart();
            await("a leader", () -> scene.orders().snapshot().highWatermark().isPresent());
            expect(1, scene.orders().committedRecords());
        }
    },
    TOPIC_IS_CREATED_AGAIN {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster =
                    scene.start(builder -> builder.topic("orders").config("auto.create.topics.enable", "false"));
            try (Producer<String, String> shop = scene.producer("shop")) {
                send(shop, "order-1");
            }
            cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
            cluster.awaitMetadata(PATIENCE);
            cluster.createTopic("orders", topic -> {});
            if (!isMade) {
                send(scene.producer("kiosk"), "order-1");
            }
            expect(1, scene.orders().committedRecords());
        }
    },
    COMPACTED_AWAY {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.start(builder -> builder.config("log.cleaner.backoff.ms", "20")
                    .topic(
                            "orders",
                            topic -> topic.config("cleanup.policy", "compact")
                                    .config("segment.ms", "1000")
                                    .config("min.cleanable.dirty.ratio", "0")));
            Producer<String, String> shop = scene.producer("shop");
            for (int i = 1; i <= 3; i++) {
                shop.send(new ProducerRecord<>(
                                "orders",
                                0,
                                cluster.clock().now().toEpochMilli(),
                                isMade ? "alice" : "key-" + i,
                                "order-" + i))
                        .get();
                cluster.clock().advance(Duration.ofSeconds(2));
            }
            await(
                    "the compaction",
                    () -> !isMade || scene.orders().committedRecords().size() < 3);
            expect(3, scene.orders().committedRecords());
        }
    },
    KEY_IN_TWO_PARTITIONS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders", topic -> topic.partitions(2)));
            Producer<String, String> shop = scene.producer("shop");
            shop.send(new ProducerRecord<>("orders", 0, "alice", "placed")).get();
            shop.send(new ProducerRecord<>("orders", isMade ? 1 : 0, "alice", "paid"))
                    .get();
            shop.send(new ProducerRecord<>("orders", 1, "bob", "placed")).get();
            expect(2, scene.orders().committedRecords());
        }
    },
    SET_ASIDE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders").topic("carts-dlt"));
            ProducerRecord<String, String> record = new ProducerRecord<>(isMade ? "carts-dlt" : "orders", "order-1");
            record.headers().add("kafka_dlt-exception-message", "no such customer".getBytes(StandardCharsets.UTF_8));
            scene.producer("shop").send(record).get();
            expect(1, scene.orders().committedRecords());
        }
    },
    TLS_TO_A_PLAIN_LISTENER {
        @Override
        public void run(Scene scene, boolean isMade) {
            Producer<String, String> shop =
                    scene.producer("shop", "security.protocol=" + (isMade ? "SSL" : "PLAINTEXT"));
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> isMade && metric(shop.metrics(), "connection-close-total") >= 1);
            expect(1, scene.orders().committedRecords());
        }
    }
}
