package io.tidemark.beside;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The calls of an admin tool to one broker, and their results as text that is equal for two brokers. */
final class AdminCalls implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final AdminServer server;
    private final Admin admin;
    private final Answers results = new Answers();

    AdminCalls(AdminServer server) {
        this.server = server;
        this.admin = Admin.create(settings());
    }

    /** Returns the settings of a client. */
    Map<String, Object> settings() {
        return Map.of("bootstrap.servers", server.folder().bootstrapServers());
    }

    AdminServer server() {
        return server;
    }

    Admin admin() {
        return admin;
    }

    Answers results() {
        return results;
    }

    /** Makes a call and records its result. The call must succeed. */
    void read(String step, Callable<?> call) throws Exception {
        String folder = server.folder().path().toString();
        String result = ComparableResults.text(call.call()).replace(folder, "<folder>");
        results.add(step, () -> result);
    }

    /** Does the same as {@link #read}, and waits until the broker has applied the change. */
    void change(String step, Callable<?> call) throws Exception {
        read(step, call);
        awaitChanges();
    }

    /** Makes a call that the broker must refuse, and records the error. */
    void refused(String step, Callable<?> call) throws Exception {
        results.add(step, () -> {
            String result = ComparableResults.text(call.call());
            throw new IllegalStateException("[" + step + "] was not refused, its result is " + result);
        });
    }

    void awaitChanges() throws IOException {
        server.script().awaitChanges();
    }

    /** Writes records with the values 0, 1 and so on to partition 0. */
    void write(String topic, int count) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, 0, "key", String.valueOf(i)))
                        .get();
            }
        }
    }

    /** Returns a consumer that has not subscribed to a topic. */
    KafkaConsumer<String, String> consumer(Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings());
        all.putAll(settings);
        all.put("auto.offset.reset", "earliest");
        all.put("enable.auto.commit", "false");
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns the only member of a group, which has committed an offset of partition 0 of a topic. */
    KafkaConsumer<String, String> member(String group, String protocol, String topic) {
        KafkaConsumer<String, String> consumer =
                consumer(Map.of("group.id", group, "group.protocol", protocol, "client.id", group + "-app"));
        consumer.subscribe(List.of(topic));
        await("a stable group " + group).atMost(LIMIT).until(() -> {
            consumer.poll(Duration.ZERO);
            return !consumer.assignment().isEmpty() && state(group) == GroupState.STABLE;
        });
        consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(2)));
        return consumer;
    }

    private GroupState state(String group) throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(List.of(group))
                .describedGroups()
                .get(group)
                .get()
                .groupState();
    }

    @Override
    public void close() {
        admin.close();
    }
}
