package io.tidemark.internal.content.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.ClusterSecrets;
import io.tidemark.errors.ClusterException;
import io.tidemark.evidence.Evidence;
import io.tidemark.security.Security;
import io.tidemark.state.TimelineEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives a cluster a secret in each place that has configs, and looks for it in the files of a failed test. */
class UploadedFilesIT {
    private static final String OF_APPLICATION = "{\"properties\":{\"password\":\"of the application\"}}";

    @TempDir
    private Path folder;

    @Test
    void noFileHasASecretAndTheRecordingOpens() throws Exception {
        ClusterRecording recording;
        try (Cluster cluster = Cluster.builder()
                .security(Security.SCRAM_SHA_256)
                .user("shop", "canary-of-user")
                .config("rsm.config.storage.secret.access.key", "canary-of-store")
                .config("rsm.config.storage.s3.bucket.name", "old-orders")
                .config("rlmm.config.anything", "shop/canary-of-user")
                .config("tidemark.plugin.anything", "canary")
                .config("delegation.token.secret.key", "canary")
                .config("num.partitions", "2")
                .start()) {
            administer(cluster);
            writeAsConnect(cluster);
            cluster.warn("plugin", "has tried canary-of-user, canary-of-store and canary-of-vault");

            Evidence.of(cluster, "url=db://a:canary@b", new AssertionError("canary-in-url is wrong"))
                    .writeTo(folder);
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }

        assertThat(Files.readString(folder.resolve("cluster.html")))
                .contains("has tried hidden")
                .doesNotContain("canary");
        assertThat(List.of(Files.readString(folder.resolve("cluster.txt")), unpacked()))
                .allSatisfy(text ->
                        assertThat(text).contains("LedgerSink", "vault.login").doesNotContain("canary"));
        assertThat(unpacked()).contains(OF_APPLICATION);
        assertThat(Files.readString(folder.resolve("cluster.txt")))
                .contains(OF_APPLICATION.replace("of the application", "hidden"));
        try (Cluster opened = recording.open(recording.length())) {
            assertThat(opened.topic("state").committedRecords())
                    .hasSize(7)
                    .noneMatch(record -> record.toString().contains("canary"));
            assertThat(warningsOf(opened))
                    .satisfiesExactly(
                            text -> assertThat(text)
                                    .startsWith("cluster lacks the configs"
                                            + " [rlmm.config.anything, rsm.config.storage.secret.access.key]"),
                            text -> assertThat(text).startsWith("connector ledger lacks the settings [pwd, url]"));
        }
        assertThat(unpacked())
                .contains("format=1", "config.num.partitions=2", "config.rsm.config.storage.s3.bucket.name=old-orders");
    }

    @Test
    void aSecretOfARecordOrOfAClientIsHiddenWhereItHasNoName() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Producer<String, String> producer = cluster.clients()
                    .producer(String.class, String.class, Map.of("ssl.key.password", "canary-of-client"));
            ProducerRecord<String, String> order =
                    new ProducerRecord<>("orders", "customer-17", "got canary-of-header");
            order.headers().add("X-Api-Key", "canary-of-header".getBytes(ISO_8859_1));
            producer.send(order).get();

            Evidence.of(cluster, "test", new AssertionError("tried canary-of-header and canary-of-client"))
                    .writeTo(folder);
        }

        assertThat(folder.resolve("cluster.html"))
                .content()
                .contains("tried hidden and hidden")
                .doesNotContain("canary");
        assertThat(folder.resolve("cluster.txt"))
                .content()
                .contains("customer-17=got hidden")
                .doesNotContain("canary");
    }

    @Test
    void aSecretIsKnownByTheKeyOfItsRecordAndAfterItsTopicIsDeleted() throws Exception {
        try (Cluster cluster =
                Cluster.builder().topic("settings").topic("logins").start()) {
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            producer.send(new ProducerRecord<>("settings", "smtp.password", "canary-of-key"));
            producer.send(new ProducerRecord<>("settings", "token-17", "ordinary-value"))
                    .get();
            producer.send(new ProducerRecord<>("logins", "pwd=canary-of-deleted"))
                    .get();
            cluster.clients().admin().deleteTopics(List.of("logins")).all().get();

            Evidence.of(cluster, "test", new AssertionError("got canary-of-key, canary-of-deleted, ordinary-value"))
                    .writeTo(folder);
        }

        assertThat(folder.resolve("cluster.html"))
                .content()
                .contains("got hidden, hidden, ordinary-value")
                .doesNotContain("canary");
    }

    @Test
    void aRecordingIsPrivateIfTheMetadataOfACommitHasASecret() {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class);

            assertThat(Stream.of("AgAAAYxzT2kA", "api_key=canary-of-commit").map(metadata -> {
                        consumer.commitSync(
                                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0, metadata)));
                        Path file = folder.resolve(metadata.length() + ".zip");
                        ClusterRecording.save(cluster, file);
                        return ClusterSecrets.mayBeInRecording(cluster, file);
                    }))
                    .containsExactly(false, true);
        }
    }

    @Test
    void aSecretOfANodeIsNamedUntilItIsGivenAgain() {
        ClusterRecording recording;
        try (Cluster cluster =
                Cluster.builder().config("rsm.config.token", "canary").start()) {
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }

        assertThatThrownBy(() -> recording.open(recording.length(), builder -> {
                    throw new ClusterException("The store refuses the login");
                }))
                .hasMessageContainingAll("The store refuses the login", "lacks the configs [rsm.config.token]");
        try (Cluster opened = recording.open(
                recording.length(),
                builder -> builder.config("rsm.config.token", "canary").start())) {
            assertThat(warningsOf(opened)).isEmpty();
        }
    }

    private static List<String> warningsOf(Cluster cluster) {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == TimelineEvent.Kind.WARNING)
                .map(event -> event.subject() + " " + event.text())
                .toList();
    }

    private static void administer(Cluster cluster) throws Exception {
        try (Admin admin = Admin.create(new HashMap<String, Object>(cluster.adminConfig()))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, "1"),
                            List.of(set("vault.login", "canary"), set("vault.token", "canary-of-vault"))))
                    .all()
                    .get();
            byte[] salt = "canary".getBytes(ISO_8859_1);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "bank", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), salt, salt)))
                    .all()
                    .get();
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private static void writeAsConnect(Cluster cluster) throws Exception {
        cluster.createTopic("state", topic -> topic.partitions(1).config("cleanup.policy", "compact"));
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, cluster.adminConfig());
        for (String line : """
                connector-ledger {"properties":{"connector.class":"LedgerSink","url":"db://a:canary-in-url@b","pwd":"canary\\"quoted"}}
                status-task-ledger-0 {"state":"FAILED","trace":"refused:\\ncanary\\"quoted","worker_id":"a"}
                session-key {"key":"canary","algorithm":"HmacSHA256","creation-timestamp":1}
                ["ledger",{"from":"db://a:canary@b"}] {"line":1}
                """.lines().toList()) {
            String[] parts = line.split(" ", 2);
            producer.send(new ProducerRecord<>("state", parts[0], parts[1])).get();
        }
        producer.send(new ProducerRecord<>("state", "task-1", OF_APPLICATION)).get();
        ProducerRecord<String, String> deadLetter = new ProducerRecord<>("state", "order-1", "placed");
        deadLetter.headers().add("__connect.errors.exception.message", "canary-in-url".getBytes(ISO_8859_1));
        producer.send(deadLetter).get();

        Map<String, String> compressing = new HashMap<>(cluster.adminConfig());
        compressing.put("compression.type", "gzip");
        cluster.clients()
                .producer(String.class, String.class, compressing)
                .send(new ProducerRecord<>(
                        "state", "task-ledger-0", "{\"properties\":{\"task.class\":\"T\",\"x\":\"canary-in-url\"}}"))
                .get();
    }

    private String unpacked() throws IOException {
        StringBuilder all = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(folder.resolve("cluster.zip")))) {
            while (zip.getNextEntry() != null) {
                all.append(new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return all.toString();
    }
}
