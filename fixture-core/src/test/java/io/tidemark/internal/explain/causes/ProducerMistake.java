package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.order;
import static io.tidemark.internal.explain.causes.Steps.send;
import static io.tidemark.internal.explain.causes.Steps.sendAndForget;

import io.tidemark.Cluster;
import io.tidemark.LinkFault;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Mistakes in how records are written. */
enum ProducerMistake implements Mistake {
    /**
     * The leader acknowledges a record that only it has, and dies.
     *
     * @see <a href="https://github.com/fyndiq/confluent_kafka_helpers/issues/4">question</a>
     */
    ACKS_ONE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.start(builder -> builder.brokers(2)
                    .config("broker.session.timeout.ms", "30000")
                    .topic("orders", topic -> topic.replicas(0, 1, 2)));
            Producer<String, String> shop = scene.producer("shop", isMade ? "acks=1" : "acks=all");
            send(shop, "order-1");
            await("order-1 is replicated", () -> scene.orders().highWatermark() == 1);
            LinkFault stall = cluster.links().stallReplication(2);
            Future<?> second = shop.send(order("order-2"));
            await(
                    "the leader has order-2",
                    () -> isMade ? second.isDone() : scene.orders().logEndOffset(1) == 2);
            cluster.broker(1).kill();
            await("broker 2 leads", () -> scene.orders().leader() == 2);
            stall.heal();
            second.get();
            send(shop, "order-3");
            await(
                    "order-3 is committed",
                    () -> scene.orders().highWatermark() == scene.orders().logEndOffset(2));
            expect(3, scene.orders().committedRecords());
        }
    },

    /**
     * A producer without idempotence sends a record again because the answer was lost.
     *
     * @see <a href="https://github.com/confluentinc/confluent-kafka-dotnet/issues/696">question</a>
     */
    RETRY_WITHOUT_IDEMPOTENCE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.cluster().requests().on("PRODUCE").once().loseAnswer();
            send(scene.producer("shop", "enable.idempotence=" + !isMade), "order-1");
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * A record is larger than its topic allows, and nobody looks at the result of the send.
     *
     * @see <a href="https://github.com/segmentio/kafka-go/issues/127">question</a>
     */
    RECORD_TOO_LARGE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders", topic -> topic.config("max.message.bytes", "512")));
            sendAndForget(scene.producer("shop"), order("a".repeat(isMade ? 4096 : 256)));
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * The application ends while its record is still in the buffer of the producer.
     *
     * @see <a href="https://github.com/dpkp/kafka-python/issues/524">question</a>
     */
    NOT_FLUSHED {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Producer<String, String> shop = scene.producer("shop", "linger.ms=80000");
            Future<?> result = shop.send(order("order-1"));
            if (!isMade) {
                shop.flush();
            }
            shop.close(Duration.ZERO);
            await("the result of the send", result::isDone);
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * A record without a key goes to a compacted topic.
     *
     * @see <a href="https://github.com/robinhood/faust/issues/696">question</a>
     */
    NO_KEY_FOR_COMPACTED_TOPIC {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders", topic -> topic.config("cleanup.policy", "compact")));
            sendAndForget(scene.producer("shop"), new ProducerRecord<>("orders", isMade ? null : "alice", "order-1"));
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * A timestamp in seconds dates a record to 1970, so retention deletes it before it is read.
     *
     * @see <a href="https://github.com/confluentinc/librdkafka/issues/1238">question</a>
     */
    TIMESTAMP_IN_SECONDS {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Instant now = scene.cluster().clock().now();
            long timestamp = isMade ? now.getEpochSecond() : now.toEpochMilli();
            scene.producer("shop")
                    .send(new ProducerRecord<>("orders", 0, timestamp, "alice", "order-1"))
                    .get();
            scene.cluster().clock().advance(Duration.ofMinutes(6));
            expect(1, scene.readToEnd(scene.subscriber("billing-1")));
        }
    }
}
