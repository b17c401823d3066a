package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that many clusters, several at a time, leave no thread, socket or folder behind. */
@Isolated
class ManyClustersAtOnceIT {
    private static final int TESTS = 24;
    private static final int AT_ONCE = 6;

    @Test
    void leaveNothing() throws IOException {
        // A first run, so that threads and files which the JVM and the libraries open only once are not counted.
        InnerRun.inParallel(AT_ONCE, One.class).passed(1);
        Orders.FOLDERS.clear();
        Set<String> threads = threads();
        Set<String> sockets = sockets();

        InnerRun.inParallel(AT_ONCE, Orders.class).passed(TESTS);

        assertThat(Set.copyOf(Orders.FOLDERS))
                .as("each test has its own folder")
                .hasSize(TESTS);
        assertThat(Orders.FOLDERS).allSatisfy(folder -> assertThat(folder).doesNotExist());
        Awaitility.await("no more threads than before")
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(threads()).isSubsetOf(threads));
        // A leaked port shows as an open socket. Binding the port would fail if another process uses it now.
        assertThat(sockets()).as("open sockets").isSubsetOf(sockets);
    }

    static class Orders {
        static final Queue<Path> FOLDERS = new ConcurrentLinkedQueue<>();

        @RepeatedTest(TESTS)
        @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
        void areKept(Cluster cluster, Producer<String, String> producer) throws Exception {
            FOLDERS.add(cluster.directory());
            producer.send(new ProducerRecord<>("orders", "order")).get();
            assertThat(cluster.partition("orders", 0))
                    .eventually()
                    .hasHighWatermark(1)
                    .hasIsr(1, 2, 3);
        }
    }

    static class One {
        @Test
        @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
        void warmsUp(Cluster cluster, Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "order")).get();
        }
    }

    static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(Thread::isAlive)
                // JUnit runs the tests in such a pool, which starts another thread when a test blocks one.
                .filter(thread -> !(thread instanceof ForkJoinWorkerThread))
                // The JDK renames the thread that waits for a process when that ends, and an earlier test may have one.
                .map(thread -> thread.getName().replaceFirst(" \\(pid \\d+\\)$", "") + " #" + thread.threadId())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the open sockets of this process; empty if the system does not provide them. */
    static Set<String> sockets() throws IOException {
        Path descriptors = Path.of("/proc/self/fd");
        if (!Files.isDirectory(descriptors)) {
            return Set.of();
        }
        try (Stream<Path> open = Files.list(descriptors)) {
            return open.map(ManyClustersAtOnceIT::targetOf)
                    .filter(target -> target.startsWith("socket:") || target.startsWith("anon_inode:"))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static String targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            // The file was closed after it was listed.
            return "";
        }
    }
}
