package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;

import io.tidemark.ClusterAccount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Cases for findings about consumers that the public questions do not reach. */
enum RarerReadMistake implements Mistake {
    SEEKS_BACK {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber("billing-1");
            List<String> received = read(billing, 1);
            billing.seek(Scene.ORDERS, isMade ? 0 : 1);
            received.addAll(scene.readToEnd(billing));
            expect(1, received);
        }
    },
    WAITS_FOR_MORE_BYTES {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber(
                    "billing-1", "fetch.min.bytes=" + (isMade ? 100_000 : 10), "fetch.max.wait.ms=25000");
            expect(
                    1,
                    isMade
                            ? pollUntil(
                                    billing,
                                    "a fetch",
                                    () -> ClusterAccount.of(scene.cluster()).positions().keySet().stream()
                                            .anyMatch(
                                                    reader -> reader.clientId().equals("billing-1")))
                            : read(billing, 1));
        }
    },
    GIVES_UP_BEFORE_THE_ANSWER {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            scene.cluster().requests().delayRecords(Duration.ofMillis(isMade ? 25_000 : 10));
            Consumer<String, String> billing = scene.subscriber("billing-1");
            expect(
                    1,
                    isMade
                            ? pollUntil(
                                    billing,
                                    "a fetch",
                                    () -> ClusterAccount.of(scene.cluster()).positions().keySet().stream()
                                            .anyMatch(
                                                    reader -> reader.clientId().equals("billing-1")))
                            : read(billing, 1));
        }
    },
    ASSIGNS_ONE_OF_TWO_PARTITIONS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders", topic -> topic.partitions(2)));
            scene.producer("shop")
                    .send(new ProducerRecord<>("orders", 1, "alice", "order-1"))
                    .get();
            Consumer<String, String> billing = scene.consumer("billing-1");
            billing.assign(List.of(new TopicPartition("orders", isMade ? 0 : 1)));
            expect(1, scene.readToEnd(billing));
        }
    },
    STATIC_MEMBER_IS_GONE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            try (Consumer<String, String> first = scene.subscriber("billing-1", "group.instance.id=a")) {
                scene.readToEnd(first);
            }
            await(
                    "it is disconnected",
                    () -> !ClusterAccount.connected(scene.cluster()).contains("billing-1"));
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> second =
                    scene.subscriber("billing-2", "group.instance.id=" + (isMade ? "b" : "a"));
            expect(1, isMade ? pollUntil(second, "the join begins", () -> scene.members() == 2) : read(second, 1));
        }
    },
    SESSION_TOO_LONG {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            expect(
                    1,
                    readUntilError(
                            scene.subscriber("billing-1", "session.timeout.ms=" + (isMade ? 99_000_000 : 99_000))));
        }
    },
    NO_OFFSET_AND_NO_RESET {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            expect(
                    1,
                    readUntilError(
                            scene.subscriber("billing-1", "auto.offset.reset=" + (isMade ? "none" : "earliest"))));
        }
    },
    GROUP_FOR_EACH_INSTANCE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            List<String> received = new ArrayList<>();
            for (String name : List.of("billing-1", "billing-2")) {
                try (Consumer<String, String> billing =
                        scene.subscriber(name, "group.id=" + (isMade ? name : "billing"))) {
                    received.addAll(scene.readToEnd(billing));
                    billing.commitSync();
                }
            }
            expect(1, received);
        }
    },
    EXCEEDS_POLL_INTERVAL_OF_CONSUMER_PROTOCOL {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Consumer<String, String> billing = scene.subscriber(
                    "billing-1", "group.protocol=consumer", "max.poll.interval.ms=" + (isMade ? 1500 : 300_000));
            send(scene.producer("shop"), "order-1");
            List<String> received = read(billing, 1);
            if (!isMade) {
                billing.unsubscribe();
            }
            await("the consumer has left", () -> scene.members() == 0);
            received.addAll(isMade ? read(billing, 1) : List.of());
            expect(1, received);
        }
    };

    private static List<String> readUntilError(Consumer<String, String> consumer) {
        try {
            return read(consumer, 1);
        } catch (KafkaException e) {
            return List.of();
        }
    }
}
