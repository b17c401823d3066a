package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Scene.ORDERS;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordDeserializationException;

/** Mistakes in how one consumer reads and commits. */
enum ConsumerMistake implements Mistake {
    /**
     * A new group starts at the end of the partition, behind the record that it waits for.
     *
     * @see <a href="https://github.com/confluentinc/confluent-kafka-python/issues/719">question</a>
     */
    STARTS_AT_LATEST {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = scene.producer("shop");
            Consumer<String, String> billing = scene.subscriber("billing-1", "auto.offset.reset=latest");
            if (!isMade) {
                scene.readToEnd(billing);
            }
            send(shop, "order-1");
            List<String> received = scene.readToEnd(billing);
            billing.commitSync();
            expect(1, received);
        }
    },

    /**
     * The test stops polling while its consumer is still joining the group.
     *
     * @see <a href="https://github.com/authorjapps/zerocode/issues/421">question</a>
     */
    STOPS_POLLING_TOO_EARLY {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder ->
                    builder.topic("orders").config("group.initial.rebalance.delay.ms", isMade ? "120000" : "20"));
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber("billing-1");
            expect(1, isMade ? pollUntil(billing, "the join begins", () -> scene.members() == 1) : read(billing, 1));
        }
    },

    /**
     * Each poll fails at a record that cannot be deserialized, so the next record never arrives.
     *
     * @see <a href="https://github.com/vert-x3/vertx-kafka-client/issues/220">question</a>
     */
    CANNOT_DESERIALIZE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = scene.producer("shop");
            send(shop, "seven");
            send(shop, "8");
            Consumer<String, String> billing = scene.consumer(
                    "billing-1", (topic, bytes) -> "order-" + Integer.parseInt(new String(bytes, UTF_8)));
            billing.subscribe(List.of("orders"));
            List<String> received = new ArrayList<>();
            for (int attempt = 0; attempt < 5 && received.isEmpty(); attempt++) {
                try {
                    received.addAll(read(billing, 1));
                    billing.commitSync();
                } catch (RecordDeserializationException e) {
                    if (!isMade) {
                        billing.seek(e.topicPartition(), e.offset() + 1);
                    }
                }
            }
            expect(1, received);
        }
    },

    /**
     * A consumer commits nothing, so it gets its record again after a restart.
     *
     * @see <a href="https://github.com/confluentinc/confluent-kafka-python/issues/971">question</a>
     */
    NEVER_COMMITS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> first = scene.subscriber("billing-1", "group.protocol=consumer");
            List<String> received = read(first, 1);
            if (!isMade) {
                first.commitSync();
            }
            first.close();
            received.addAll(scene.readToEnd(scene.subscriber("billing-2", "group.protocol=consumer")));
            expect(1, received);
        }
    },

    /**
     * A consumer commits the offset of its last record instead of the next, and gets that record again after a
     * restart.
     *
     * @see <a href="https://github.com/confluentinc/librdkafka/issues/1811">question</a>
     */
    COMMITS_LAST_OFFSET {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = scene.producer("shop");
            send(shop, "order-1");
            send(shop, "order-2");
            Consumer<String, String> first = scene.subscriber("billing-1");
            List<String> received = read(first, 2);
            first.commitSync(Map.of(ORDERS, new OffsetAndMetadata(isMade ? 1 : 2)));
            first.close();
            received.addAll(scene.readToEnd(scene.subscriber("billing-2")));
            expect(2, received);
        }
    },

    /**
     * The automatic commit covers a record whose processing failed, so a restart skips it.
     *
     * @see <a href="https://github.com/mateusjunges/laravel-kafka/issues/125">question</a>
     */
    COMMITS_UNPROCESSED_RECORD {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            try (Consumer<String, String> failing = scene.subscriber("billing-1", "enable.auto.commit=" + isMade)) {
                read(failing, 1);
            }
            expect(1, scene.readToEnd(scene.subscriber("billing-2", "enable.auto.commit=" + isMade)));
        }
    },

    /**
     * A test also reads what an earlier test left in the topic.
     *
     * @see <a href="https://github.com/smallrye/smallrye-reactive-messaging/issues/2658">question</a>
     */
    READS_RECORDS_OF_EARLIER_TEST {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            try (Producer<String, String> earlier = scene.producer("shop")) {
                send(earlier, "order-0");
            }
            scene.beginTest();
            String topic = isMade ? "orders" : scene.cluster().createTopic("purchases", spec -> spec.partitions(1));
            scene.producer("shop").send(new ProducerRecord<>(topic, "order-1")).get();
            Consumer<String, String> billing = scene.consumer("billing-1", "group.protocol=consumer");
            billing.subscribe(List.of(topic));
            expect(1, scene.readToEnd(billing));
        }
    }
}
