package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Scene.ORDERS;
import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.poll;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Mistakes in how consumers share a group. */
enum GroupMistake implements Mistake {
    /**
     * The consumer of the test is in the group of the application, which has the only partition.
     *
     * @see <a href="https://github.com/confluentinc/librdkafka/issues/554">question</a>
     */
    SHARES_GROUP_WITH_APPLICATION {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Consumer<String, String> billing = scene.subscriber("billing-1", "group.protocol=consumer");
            scene.readToEnd(billing);
            Consumer<String, String> probe = scene.subscriber(
                    "probe", "group.protocol=consumer", isMade ? "group.id=billing" : "group.id=probe");
            pollUntil(probe, "the probe has joined", () -> probe.groupMetadata().generationId() > 0);
            send(scene.producer("shop"), "order-1");
            read(billing, 1);
            billing.commitSync();
            expect(1, isMade ? poll(probe) : read(probe, 1));
        }
    },

    /**
     * A test expects to read from the beginning, but its group has the committed offset of an earlier test.
     *
     * @see <a href="https://github.com/IBM/sarama/issues/1322">question</a>
     */
    GROUP_HAS_ALREADY_COMMITTED {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            try (Consumer<String, String> earlier = scene.subscriber("billing-1")) {
                read(earlier, 1);
                earlier.commitSync();
            }
            scene.beginTest();
            expect(1, scene.readToEnd(scene.subscriber("billing-2", isMade ? "group.id=billing" : "group.id=replay")));
        }
    },

    /**
     * Processing takes longer than max.poll.interval.ms, so the commit fails and the record comes again.
     *
     * @see <a href="https://github.com/joowani/kq/issues/15">question</a>
     */
    EXCEEDS_POLL_INTERVAL {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber(
                    "billing-1", "heartbeat.interval.ms=20", "max.poll.interval.ms=" + (isMade ? 300 : 300_000));
            List<String> received = read(billing, 1);
            if (isMade) {
                await("the consumer has left", () -> scene.members() == 0);
            }
            try {
                billing.commitSync(Map.of(ORDERS, new OffsetAndMetadata(1)));
            } catch (CommitFailedException e) {
                received.addAll(read(billing, 1));
            }
            expect(1, received);
        }
    },

    /**
     * A rebalance waits for the consumer of an earlier test, which is not closed and no longer polls.
     *
     * @see <a href="https://github.com/dpkp/kafka-python/issues/690">question</a>
     */
    EARLIER_CONSUMER_NOT_CLOSED {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Consumer<String, String> earlier = scene.subscriber("billing-1");
            scene.readToEnd(earlier);
            if (!isMade) {
                earlier.close();
            }
            scene.beginTest();
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber("billing-2");
            expect(1, isMade ? pollUntil(billing, "the join begins", () -> scene.members() == 2) : read(billing, 1));
        }
    },

    /**
     * Two consumers of one group assign the same partition to themselves, so both get its records.
     *
     * @see <a href="https://github.com/dpkp/kafka-python/issues/1381">question</a>
     */
    ASSIGNS_PARTITION_TWICE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(builder -> builder.topic("orders", topic -> topic.partitions(isMade ? 1 : 2)));
            scene.producer("shop")
                    .send(new ProducerRecord<>("orders", 0, "alice", "order-1"))
                    .get();
            Consumer<String, String> first = scene.consumer("billing-1");
            Consumer<String, String> second = scene.consumer("billing-2");
            first.assign(List.of(ORDERS));
            second.assign(List.of(new TopicPartition("orders", isMade ? 0 : 1)));
            List<String> received = scene.readToEnd(first);
            received.addAll(scene.readToEnd(second));
            first.commitSync();
            second.commitSync();
            expect(1, received);
        }
    }
}
