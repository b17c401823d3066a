package io.tidemark.beside;

import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.security.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A broker in a process of its own. A consumer reads the same records from it over TLS, again and again. */
final class TlsServer implements AutoCloseable {
    private static final String LISTENER = "TLS";
    private static final String HOST = "127.0.0.1";
    private static final TopicPartition PARTITION = new TopicPartition("records", 0);
    private static final int RECORD_BYTES = 10_000;
    private static final int RECORDS = 5_000;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Path parent = Files.createTempDirectory("tls-fetch-");
    private final Map<String, Object> client = new HashMap<>();
    private final DataFolder folder;
    private final ServerProcess process;

    /** @param isKafka true for Apache Kafka, false for Tidemark */
    TlsServer(boolean isKafka) throws Exception {
        try (ClusterSecurity tls = new ClusterSecurity(new SecuritySpec(Security.TLS, Map.of()))) {
            List<String> settings = new ArrayList<>();
            tls.serverConfig(List.of(HOST))
                    .forEach((name, value) -> settings.add(name + "=" + value.replace("\n", "\\n")));
            folder = new DataFolder(parent, true, settings, Map.of(LISTENER, "SSL"));
            client.putAll(tls.clientConfig(""));
            client.put("bootstrap.servers", folder.address(LISTENER));
        }
        if (isKafka) {
            folder.formatByKafka();
        }
        process = isKafka ? folder.serveByKafka() : folder.serveByOurs();
        fill();
    }

    private void fill() throws Exception {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("batch.size", "500000");
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            byte[] value = new byte[RECORD_BYTES];
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), value));
            }
            producer.flush();
        }
    }

    /**
     * One measurement.
     *
     * @param megabytesPerSecond how fast the consumer has read the records
     * @param cpuMs the CPU time that the broker has used for 100 MB. Other work of the machine hardly changes it
     */
    record Fetched(double megabytesPerSecond, double cpuMs) {}

    Fetched fetchAll() {
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            int first = consumer.poll(POLL).count();
            int read = first;
            long startCpuMs = process.cpuTime().toMillis();
            long startNanos = System.nanoTime();
            while (read < RECORDS) {
                read += consumer.poll(POLL).count();
            }
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            double megabytes = (read - first) * (double) RECORD_BYTES / 1e6;
            return new Fetched(megabytes / seconds, (process.cpuTime().toMillis() - startCpuMs) * 100 / megabytes);
        }
    }

    @Override
    public void close() throws IOException {
        process.close();
        folder.close();
        try (Stream<Path> files = Files.walk(parent)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
