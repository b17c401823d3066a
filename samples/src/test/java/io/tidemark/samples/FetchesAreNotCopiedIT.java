package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.settings.BackendType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A broker need not copy records through its own memory to send them, because a batch has the same bytes on disk and on
 * the network. With the system call {@code sendfile}, the kernel moves them from the page cache straight to the socket.
 * For clients that use TLS, a broker has to copy the records in order to encrypt them, as Kafka does.
 *
 * <p>The JDK's Flight Recorder counts the bytes that the consumer reads from its sockets, and the bytes that the broker
 * writes to them. It does not see {@code sendfile}. So the consumer seems to receive more than the broker has written,
 * and the difference is exactly the size of the log: 100 batches of 1,070 bytes each.
 *
 * <p>To see the system calls themselves on Linux, put {@code strace -f -e trace=sendfile} before the Maven command.
 */
@Isolated // records the sockets of the whole JVM
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java has no sendfile there")
class FetchesAreNotCopiedIT {
    private static final String READ = "jdk.SocketRead";
    private static final String WRITE = "jdk.SocketWrite";

    /** Shared clusters of other samples may still run, and their threads have the same names. */
    private final Set<Long> earlierThreads = threadIds();

    private final Cluster cluster =
            Cluster.builder().backend(BackendType.IN_JVM).topic("orders").start();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void everyFetchedByteIsSentFromTheFile(@TempDir Path folder) throws Exception {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (int order = 0; order < 100; order++) {
                producer.send(new ProducerRecord<>("orders", "x".repeat(1_000))).get();
            }
        }

        assertThat(cluster.partition("orders", 0).segments(1)).hasSize(107_000);
        assertThat(bytesReceivedButNeverWritten(folder)).isEqualTo(107_000);
    }

    @Test
    void everyReplicatedByteIsSentFromTheFile(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("sockets.jfr");
        try (Cluster replicated = Cluster.builder()
                        .backend(BackendType.IN_JVM)
                        .brokers(3)
                        .topic("orders")
                        .start();
                Recording recording = new Recording()) {
            ClusterNode leader =
                    replicated.broker(replicated.partition("orders", 0).leader());
            Producer<String, String> producer = replicated.clients().producer(String.class, String.class);
            start(recording);
            for (int order = 0; order < 100; order++) {
                producer.send(new ProducerRecord<>("orders", "x".repeat(10_000)))
                        .get();
            }
            recording.stop();
            recording.dump(file);

            List<RecordedEvent> events = RecordingFile.readAllEvents(file);
            assertThat(bytesReadFrom(leader, events))
                    .as("bytes that reach two followers")
                    .isGreaterThan(2 * 100 * 10_000);
            assertThat(writesOf(leader, events).map(event -> event.getLong("bytesWritten")))
                    .as("writes of the leader, of which none has room for a record")
                    .isNotEmpty()
                    .allMatch(bytes -> bytes < 10_000);
        }
    }

    private static void start(Recording recording) {
        for (String event : List.of(READ, WRITE)) {
            recording.enable(event).withoutThreshold().withoutStackTrace().with("throttle", "off");
        }
        recording.start();
    }

    /** Returns how many bytes more a consumer of all records has read from its sockets than the broker wrote to them. */
    private long bytesReceivedButNeverWritten(Path folder) throws Exception {
        Path file = folder.resolve("sockets.jfr");
        // Without a group and with a fetch that waits, no response is on its way when the recording ends.
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "auto.offset.reset",
                "earliest",
                "enable.metrics.push",
                false,
                "fetch.max.wait.ms",
                25_000);
        try (Recording recording = new Recording();
                Consumer<String, String> consumer =
                        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            start(recording);
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            assertThat(consumer.poll(Duration.ofSeconds(30)).count()).isEqualTo(100);
            // This runs on the broker's thread, and therefore after its last write is recorded.
            cluster.broker(1).snapshot();
            recording.stop();
            recording.dump(file);
            // The consumer would wait for that fetch when it closes.
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "last"))
                    .get();
        }
        List<RecordedEvent> events = RecordingFile.readAllEvents(file);
        return bytesReadFrom(cluster.broker(1), events) - bytesWrittenToClients(events);
    }

    private static long bytesReadFrom(ClusterNode broker, List<RecordedEvent> events) {
        return events.stream()
                .filter(event -> event.getEventType().getName().equals(READ) && hasPeer(event, broker))
                .mapToLong(event -> event.getLong("bytesRead"))
                .sum();
    }

    private long bytesWrittenToClients(List<RecordedEvent> events) {
        ClusterNode controller = cluster.controller();
        return writesOf(cluster.broker(1), events)
                .filter(event -> !hasPeer(event, controller))
                .mapToLong(event -> event.getLong("bytesWritten"))
                .sum();
    }

    private Stream<RecordedEvent> writesOf(ClusterNode broker, List<RecordedEvent> events) {
        return events.stream()
                .filter(event -> event.getEventType().getName().equals(WRITE))
                .filter(event -> ("tidemark-broker-" + broker.id())
                        .equals(event.getThread().getJavaName()))
                .filter(event -> !earlierThreads.contains(event.getThread().getJavaThreadId()));
    }

    private static boolean hasPeer(RecordedEvent event, ClusterNode node) {
        return node.address().endsWith(":" + event.getInt("port"));
    }

    private static Set<Long> threadIds() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::threadId)
                .collect(Collectors.toSet());
    }
}
