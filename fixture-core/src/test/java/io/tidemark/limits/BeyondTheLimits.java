package io.tidemark.limits;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.security.Security;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A program that gives one cluster input beyond its limits, by each route. {@link SmallHeapIT} runs it. */
final class BeyondTheLimits {
    static final String DONE = "All input was refused, and the cluster serves on";

    private static final List<String> PATTERNS =
            List.of("((a{1000}){1000}){1000}", "(".repeat(10_000) + "a" + ")".repeat(10_000), "a?".repeat(16_370));

    private final Cluster cluster;
    private final Admin admin;
    private final Path folder = Path.of(System.getProperty("java.io.tmpdir"));

    private BeyondTheLimits(Cluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.clients().admin();
    }

    public static void main(String[] arguments) throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            BeyondTheLimits input = new BeyondTheLimits(cluster);
            input.patterns();
            input.patternWithExponentialBacktracking();
            input.counts();
            input.requests();
            input.recordings();
            input.files();
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "still served"))
                    .get();
            assertThat(cluster.topic("orders")).hasValues("still served");
        }
        System.out.println(DONE);
    }

    private void patterns() {
        for (String pattern : PATTERNS) {
            try (Consumer<String, String> consumer = cluster.clients()
                    .consumer(
                            String.class, String.class, Map.of("group.id", "billing", "group.protocol", "consumer"))) {
                consumer.subscribe(new SubscriptionPattern(pattern));
                assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
                        .isInstanceOf(InvalidRegularExpression.class)
                        .hasMessageContaining("which is the limit");
            }
            assertThatThrownBy(() -> admin.listTransactions(
                                    new ListTransactionsOptions().filterOnTransactionalIdPattern(pattern))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidRegularExpression.class);
            assertRefused(() -> subscribeToMetrics(pattern), "which is the limit");
            assertRefused(() -> cluster.metrics().samples("up{instance=~\"" + pattern + "\"}"), "which is the limit");
            assertRefused(
                    () -> Cluster.builder()
                            .security(Security.MUTUAL_TLS)
                            .config("ssl.principal.mapping.rules", "RULE:" + pattern + "/a/")
                            .start(),
                    "which is the limit");
        }
    }

    private void patternWithExponentialBacktracking() throws Exception {
        subscribeToMetrics("(.*a){25}");
        Map<String, String> config = Map.of("client.id", "a".repeat(60) + "b", "enable.metrics.push", "true");

        assertThat(cluster.clients()
                        .producer(String.class, String.class, config)
                        .clientInstanceId(Duration.ofMinutes(1)))
                .isNotNull();
    }

    private void subscribeToMetrics(String pattern) throws Exception {
        AlterConfigOp match =
                new AlterConfigOp(new ConfigEntry("match", "client_id=" + pattern), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all"), List.of(match)))
                .all()
                .get();
    }

    private void counts() {
        for (int count : new int[] {10_001, Integer.MAX_VALUE}) {
            assertRefused(
                    () -> admin.createTopics(List.of(new NewTopic("wide", count, (short) 1)))
                            .all()
                            .get(),
                    "10000");
            assertRefused(
                    () -> admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(Math.max(count, 10_002))))
                            .all()
                            .get(),
                    "10000");
            assertRefused(() -> cluster.createTopic("wide", topic -> topic.partitions(count)), "10000");
            assertRefused(
                    () -> Cluster.builder()
                            .topic("wide", topic -> topic.partitions(count))
                            .start(),
                    "10000");
        }
        assertRefused(() -> Cluster.builder().brokers(Integer.MAX_VALUE).start(), "100");
        assertRefused(() -> Cluster.builder().controllers(Integer.MAX_VALUE).start(), "9");
    }

    private void requests() throws IOException {
        assertClosed(Integer.MAX_VALUE, new byte[0], 0);
        // Each further topic has an empty name, which is two zero bytes.
        int topics = 10_000_000;
        byte[] start = RequestFrames.toBytes(ApiKey.METADATA, (short) 1, 1, "wide", new MetadataRequest());
        ByteBuffer.wrap(start).putInt(start.length - Integer.BYTES, topics);
        assertClosed(start.length + 2 * topics, start, 2 * topics);
    }

    private void assertClosed(int length, byte[] start, int zeros) throws IOException {
        URI broker = URI.create("tcp://" + cluster.bootstrapServers());
        try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(length);
            out.write(start);
            out.write(new byte[zeros]);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private void recordings() throws IOException {
        Path saved = folder.resolve("saved.zip");
        ClusterRecording.save(cluster, saved);
        assertRefused(() -> open(withHugeEntry(saved, "recording.properties", 60)), "the limit is 4194304");
        assertRefused(() -> open(withHugeEntry(saved, "metadata.log", 50)), "[metadata.log] is damaged");
        assertRefused(() -> open(withHugeEntry(saved, "metadata.log", 70)), "with this JVM's heap");
        assertRefused(() -> open(withHugeEntry(saved, "checksums", 50)), "[checksums] has");
    }

    private static void open(Path file) {
        ClusterRecording recording = ClusterRecording.read(file);
        recording.open(recording.length()).close();
    }

    private Path withHugeEntry(Path saved, String name, int mebibytes) throws IOException {
        byte[] letters = new byte[1 << 20];
        Arrays.fill(letters, (byte) 'a');
        Path file = folder.resolve("huge.zip");
        try (ZipFile in = new ZipFile(saved.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.setLevel(1);
            for (ZipEntry entry : Collections.list(in.entries())) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                in.getInputStream(entry).transferTo(out);
                for (int i = 0; entry.getName().equals(name) && i < mebibytes; i++) {
                    out.write(letters);
                }
            }
        }
        return file;
    }

    private void files() throws IOException {
        Path huge = folder.resolve("huge");
        try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(300_000_000);
        }
        for (String type : List.of("PEM", "PKCS12")) {
            Map<String, String> config = Map.of(
                    "security.protocol",
                    "SSL",
                    "ssl.truststore.type",
                    type,
                    "ssl.truststore.location",
                    huge.toString());
            assertRefused(
                    () -> new ExistingClusterBackend(cluster.bootstrapServers(), config).existing(), "4194304 bytes");
        }
        assertRefused(
                () -> Cluster.builder()
                        .security(Security.OAUTHBEARER_SIGNED)
                        .config(
                                "sasl.oauthbearer.jwks.endpoint.url",
                                huge.toUri().toString())
                        .start(),
                "4194304 bytes");
        System.setProperty(ExistingClusterBackend.CLIENT_CONFIG_PROPERTY, huge.toString());
        assertRefused(() -> new ExistingClusterBackend(cluster.bootstrapServers()), "4194304 bytes");
    }

    private static void assertRefused(ThrowingCallable input, String limit) {
        assertThatThrownBy(input).isInstanceOf(Exception.class).hasMessageContaining(limit);
    }
}
