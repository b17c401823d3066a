package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.metric;
import static io.tidemark.internal.explain.causes.Steps.order;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;

import io.tidemark.Cluster;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Mistakes in which topics clients name. */
enum NameMistake implements Mistake {
    /**
     * The consumer subscribes to a slightly different name, for which the broker creates an empty topic.
     *
     * @see <a href="https://github.com/BetterCloud/kadmin/issues/19">question</a>
     */
    READS_WRONG_TOPIC {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.consumer("billing-1");
            billing.subscribe(List.of(isMade ? "order" : "orders"));
            expect(1, scene.readToEnd(billing));
        }
    },

    /**
     * A send waits for a topic that nobody has created, on a cluster that creates none by itself.
     *
     * @see <a href="https://github.com/confluentinc/kafka-rest/issues/133">question</a>
     */
    TOPIC_NOT_CREATED {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.start(builder -> builder.config("auto.create.topics.enable", "false"));
            if (!isMade) {
                cluster.createTopic("orders", topic -> topic.partitions(1));
            }
            Producer<String, String> shop = scene.producer("shop");
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> isMade && metric(shop.metrics(), "response-total") >= 8);
            expect(1, cluster.topic("orders").exists() ? scene.orders().committedRecords() : List.of());
        }
    },

    /**
     * A consumer with a pattern learns of a new topic only after metadata.max.age.ms, by default five minutes.
     *
     * @see <a href="https://github.com/dpkp/kafka-python/issues/1079">question</a>
     */
    PATTERN_MISSES_NEW_TOPIC {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Consumer<String, String> billing =
                    scene.consumer("billing-1", "metadata.max.age.ms=" + (isMade ? 300_000 : 50));
            billing.subscribe(Pattern.compile("orders.*"));
            scene.readToEnd(billing);
            // The join may have asked for new metadata, which must arrive before the topic exists.
            fetchAgain(billing);
            scene.cluster().createTopic("orders-europe", topic -> topic.partitions(1));
            scene.producer("shop")
                    .send(new ProducerRecord<>("orders-europe", "order-1"))
                    .get();
            expect(1, isMade ? fetchAgain(billing) : read(billing, 1));
        }
    };

    private static List<String> fetchAgain(Consumer<String, String> consumer) {
        double before = metric(consumer.metrics(), "fetch-total");
        return pollUntil(consumer, "three more fetches", () -> metric(consumer.metrics(), "fetch-total") >= before + 3);
    }
}
