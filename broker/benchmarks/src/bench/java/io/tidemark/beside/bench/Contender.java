package io.tidemark.beside.bench;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A way to start a cluster in this JVM. */
interface Contender {
    /** Starts a new cluster with one controller and this many brokers, and returns when all brokers are available. */
    Running start(int brokers) throws Exception;

    /** A running cluster. */
    interface Running extends AutoCloseable {
        String bootstrapServers();

        default void createTopic(String name, int partitions, int replicas) throws Exception {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic(name, partitions, (short) replicas)))
                        .all()
                        .get();
            }
        }

        default KafkaProducer<byte[], byte[]> producer(String acks, int lingerMs) {
            return new KafkaProducer<>(
                    Map.of("bootstrap.servers", bootstrapServers(), "acks", acks, "linger.ms", lingerMs),
                    new ByteArraySerializer(),
                    new ByteArraySerializer());
        }

        /** Ends a broker, and returns when it is gone. */
        void kill(int brokerId);

        /** Stops all nodes and deletes their files. */
        @Override
        void close() throws Exception;
    }

    static Contender named(String name) {
        return switch (name) {
            case "tidemark" -> new TidemarkContender();
            case "kafka-test-kit" -> new TestKitContender(Map.of());
            case "same-settings" -> new TestKitContender(TestKitContender.SHORT_WAITS);
            default ->
                throw new IllegalArgumentException(
                        "Contender [" + name + "] is not known; expected tidemark, kafka-test-kit or same-settings");
        };
    }
}
