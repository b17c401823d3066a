package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.internal.explain.causes.LastVerdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests the evidence that a failed test leaves: the suppressed exception and the files. */
class FailureEvidenceIT {
    @TempDir
    private Path folder;

    @Test
    void aFailedTestLeavesAPageAndTellsItsPath() throws Exception {
        Throwable failure = InnerRun.withEvidenceIn(folder, Failing.class).failure();

        assertThat(failure).hasMessageContaining("Expecting ISR of orders-0");
        Path page = folder.resolve("io.tidemark.junit5.FailureEvidenceIT.Failing.fails")
                .resolve("cluster.html");
        assertThat(failure.getSuppressed())
                .singleElement()
                .asString()
                .contains(
                        "java -jar tidemark.jar --open",
                        "io.tidemark:tidemark-standalone with the classifier all",
                        "(seed 77)",
                        "orders-0: leader 2",
                        "What happened last:",
                        "Broker 1 was killed.",
                        "LEADER orders-0: leader 2, leader epoch 1, ISR [2]",
                        "More in " + page.toUri())
                .doesNotContain("FAULT Broker 1");
        assertThat(Files.readString(page))
                .contains("Failing.fails", "Expecting ISR of orders-0", "Broker 1 was killed.", "<svg", "out of sync")
                .doesNotContain("http-equiv", "<script", "src=");
        assertThat(Files.readString(page.resolveSibling("cluster.txt")))
                .contains("TOPIC orders: created", "0 (epoch 0) order-3=<30> & more", "BROKER broker 1: fenced");
        ClusterRecording recording = ClusterRecording.read(page.resolveSibling("cluster.zip"));
        try (Cluster opened = recording.open(recording.length())) {
            assertThat(opened.partition("orders", 0)).hasLeader(2).hasHighWatermark(1);
        }
    }

    @KafkaCluster(seed = 77, brokers = 2, topics = @Topic(name = "orders"))
    static class Failing {
        @Test
        void fails(Cluster cluster, Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "order-3", "<30> & more"))
                    .get();
            cluster.broker(1).kill();
            assertThat(cluster.partition("orders", 0)).eventually().hasLeader(2);
            assertThat(cluster.partition("orders", 0))
                    .eventually(Duration.ofMillis(50))
                    .hasIsr(1, 2);
        }
    }

    @Test
    void noTestOverwritesTheEvidenceOfAnother() throws IOException {
        InnerRun.withEvidenceIn(folder, One.Same.class, Another.Same.class).ended(0, 12, 0);

        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left.map(path -> path.getFileName().toString()))
                    .hasSize(12)
                    .contains(
                            "io.tidemark.junit5.FailureEvidenceIT.One.Same.Inherited.fails",
                            "io.tidemark.junit5.FailureEvidenceIT.Another.Same.Inherited.fails");
        }
    }

    /** A base class whose nested class runs once in each subclass. */
    @KafkaCluster(shared = true)
    abstract static class Base {
        @Test
        void fails(Cluster cluster) {
            assertThat(cluster.isClosed()).isTrue();
        }

        @ParameterizedTest
        @ValueSource(strings = {"ä", "ö"})
        void fails(String letter, Cluster cluster) {
            assertThat(letter).isEqualTo(cluster.clusterId());
        }

        @ParameterizedTest(name = "{0}")
        @ValueSource(strings = {"注文", "請求"})
        void named(String word, Cluster cluster) {
            assertThat(word).isEqualTo(cluster.clusterId());
        }

        @Nested
        class Inherited {
            @Test
            void fails(Cluster cluster) {
                assertThat(cluster.isClosed()).isTrue();
            }
        }
    }

    static class One {
        static class Same extends Base {}
    }

    static class Another {
        static class Same extends Base {}
    }

    @Test
    void theFaultsOfAFailedVerdictAreNoFindings() {
        Throwable failure = InnerRun.withEvidenceIn(folder, AfterVerdict.class).failure();

        assertThat(failure.getSuppressed())
                .singleElement()
                .asString()
                .contains("on purpose", "file:/verdict.html")
                .doesNotContain("What stands out", "Broker 1 was killed.");
    }

    @KafkaCluster(brokers = 2)
    static class AfterVerdict {
        @Test
        void fails(Cluster cluster) {
            cluster.broker(1).kill();
            LastVerdict.ended(cluster, false, "file:/verdict.html");
            assertThat(cluster.isClosed()).isTrue();
        }
    }

    @Test
    void aTestThatPassesLeavesNothing() throws IOException {
        InnerRun.withEvidenceIn(folder, Passing.class).passed(1);

        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }

    @KafkaCluster
    static class Passing {
        @Test
        void passes(Cluster cluster) {
            assertThat(cluster.isClosed()).isFalse();
        }
    }

    @Test
    void aRerunKeepsTheEarlierFiles() throws IOException {
        InnerRun.withEvidenceIn(folder, Quick.class).ended(0, 1, 0);
        Path files = folder.resolve("io.tidemark.junit5.FailureEvidenceIT.Quick.fails");
        String first = Files.readString(files.resolve("cluster.html"));
        Files.writeString(files.resolve("cluster.earlier-4.html"), "older");
        Files.writeString(files.resolve("cluster.earlier-5.html"), "oldest");

        assertThat(InnerRun.withEvidenceIn(folder, Quick.class).failure())
                .hasStackTraceContaining("cluster.earlier-1.html");

        assertThat(Files.readString(files.resolve("cluster.earlier-1.html"))).isEqualTo(first);
        assertThat(files.resolve("cluster.earlier-5.html")).hasContent("older");
        assertThat(files.toFile().list())
                .hasSize(7)
                .contains("cluster.html", "cluster.earlier-1.txt", "cluster.earlier-1.zip");
    }

    @Test
    void thePageIsAttachedToTheReport(@TempDir Path reports) {
        // The listener of a session would also give the folder to the tests that run beside this one.
        LauncherFactory.create(LauncherConfig.builder()
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(Quick.class))
                        .enableImplicitConfigurationParameters(false)
                        .configurationParameter("tidemark.evidence.directory", folder.toString())
                        .configurationParameter("junit.platform.reporting.output.dir", reports.toString())
                        .build());

        assertThat(reports).isDirectoryRecursivelyContaining("glob:**cluster.html");
    }

    @Test
    void aSecretThatMessagesRepeatIsHidden() throws IOException {
        Throwable failure = InnerRun.withEvidenceIn(folder, Talkative.class).failure();

        Path files = folder.resolve("io.tidemark.junit5.FailureEvidenceIT.Talkative.fails");
        assertThat(List.of(
                        failure.getSuppressed()[0].getMessage(),
                        Files.readString(files.resolve("cluster.html")),
                        Files.readString(files.resolve("cluster.txt"))))
                .allSatisfy(text -> assertThat(text).contains("refuses hidden").doesNotContain("canary"));
    }

    @KafkaCluster(config = "rsm.config.secret.key=canary-of-store")
    static class Talkative {
        @Test
        void fails(Cluster cluster) {
            cluster.warn("store", "refuses canary-of-store");
            throw new AssertionError("no login with canary-of-store");
        }
    }

    @Test
    void aRecordingWithASecretIsSavedOutsideTheEvidence() throws IOException {
        InnerRun.withEvidenceIn(folder, SendsSecrets.class).ended(0, 4, 0);

        String prefix = "io.tidemark.junit5.FailureEvidenceIT.SendsSecrets.";
        for (String test : List.of("inAnOldRecord", "inAHeader", "withoutItsName")) {
            assertThat(folder.resolve(prefix + test).toFile().list()).containsOnly("cluster.html", "cluster.txt");
            Path file = Path.of("target", "tidemark-private", prefix + test, "cluster.zip");
            assertThat(ClusterRecording.read(file).length()).isPositive();
            Files.delete(file);
        }
        assertThat(folder.resolve(prefix + "nowhere").resolve("cluster.zip")).exists();
    }

    static class SendsSecrets {
        @Test
        @KafkaCluster(topics = @Topic(name = "logins"))
        void inAnOldRecord(Producer<String, String> producer) {
            producer.send(new ProducerRecord<>("logins", "{\"password\":\"abc\"}"));
            IntStream.range(0, 2_000).forEach(number -> producer.send(new ProducerRecord<>("logins", "ok")));
            failAfter(new ProducerRecord<>("logins", "ok"), producer);
        }

        @Test
        @KafkaCluster(topics = @Topic(name = "logins"))
        void inAHeader(Producer<String, String> producer) {
            ProducerRecord<String, String> login = new ProducerRecord<>("logins", "ok");
            login.headers().add("X-Api-Key", "canary-of-header".getBytes(StandardCharsets.UTF_8));
            failAfter(login, producer);
        }

        @Test
        @KafkaCluster(topics = @Topic(name = "logins"), config = "rsm.config.secret.key=canary-of-config")
        void withoutItsName(Producer<String, String> producer) {
            failAfter(new ProducerRecord<>("logins", "tried canary-of-config"), producer);
        }

        @Test
        @KafkaCluster(topics = @Topic(name = "logins"), config = "rsm.config.secret.key=canary-of-config")
        void nowhere(Producer<String, String> producer) {
            failAfter(new ProducerRecord<>("logins", "{\"user\":\"erika\"}"), producer);
        }

        private static void failAfter(ProducerRecord<String, String> record, Producer<String, String> producer) {
            producer.send(record);
            producer.flush();
            throw new AssertionError("no login");
        }
    }

    @Test
    void itCanBeTurnedOff() {
        Throwable failure = InnerRun.withEvidenceIn(Path.of("off"), Quick.class).failure();

        assertThat(failure.getSuppressed())
                .singleElement()
                .asString()
                .contains("What happened last:")
                .doesNotContain("More in");
    }

    @KafkaCluster
    static class Quick {
        @Test
        void fails(Cluster cluster) {
            assertThat(cluster.isClosed()).isTrue();
        }
    }
}
