package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A plain test pays nothing for the features that it does not use. It runs in a new JVM, which logs its classes. */
class UnusedFeaturesTest {
    private static List<String> classes;
    private static List<String> threads;

    /** Writes a record and kills its leader. It injects no fault of a request, and does not read the topic. */
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
    static class LeaderIsKilled {
        @Test
        void anotherBrokerTakesOver(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", 0, "order-3", "{\"amt\":30}"))
                    .get();

            chaos.kill(cluster.partition("orders", 0).leader());

            assertThat(cluster.partition("orders", 0))
                    .eventually()
                    .hasHighWatermark(1)
                    .hasLeaderEpoch(1)
                    .hasIsr(2, 3);
        }
    }

    /** Runs {@link LeaderIsKilled}, and prints the names of the new threads that run at the end of its method. */
    static final class PlainTest {
        private PlainTest() {}

        public static void main(String[] arguments) {
            Set<Thread> ofJvm = Thread.getAllStackTraces().keySet();
            SummaryGeneratingListener summary = new SummaryGeneratingListener();
            TestExecutionListener printThreads = new TestExecutionListener() {
                @Override
                public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                    if (test.isTest()) {
                        Thread.getAllStackTraces().keySet().stream()
                                .filter(thread -> !ofJvm.contains(thread))
                                .forEach(thread -> System.out.println(thread.getName()));
                    }
                }
            };
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(LeaderIsKilled.class))
                                    .build(),
                            summary,
                            printThreads);
            summary.getSummary()
                    .getFailures()
                    .forEach(failure -> failure.getException().printStackTrace());
            System.exit(summary.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
        }
    }

    @BeforeAll
    static void runAPlainTest(@TempDir Path folder) throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load:file=classes:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PlainTest.class.getName())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("threads").toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        try {
            assertThat(jvm.waitFor(2, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
            assertThat(jvm.exitValue())
                    .as(Files.readString(folder.resolve("errors")))
                    .isZero();
        } finally {
            jvm.destroyForcibly();
        }
        classes = Files.readAllLines(folder.resolve("classes")).stream()
                .map(line -> line.split(" ")[0])
                .toList();
        threads = Files.readAllLines(folder.resolve("threads"));
        assertThat(classes).contains(Cluster.class.getName());
    }

    /** @param prefix a package or a class that is on the class path */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.tidemark.ClusterHabits",
                "io.tidemark.ClusterPage",
                "io.tidemark.TieredStorage",
                "io.tidemark.internal.nodes.backends.apache",
                "io.tidemark.internal.nodes.backends.existing",
                "io.tidemark.internal.nodes.backends.process",
                "io.tidemark.broker.api.share.ShareHandlers",
                "io.tidemark.broker.api.transaction.EndTxnHandler",
                "io.tidemark.broker.log.remote",
                "io.tidemark.broker.protocol.message.CreateAclsRequest",
                "io.tidemark.broker.share.deadletter",
                "io.tidemark.broker.text.JsonReader",
                "io.tidemark.broker.text.JsonValue",
                "io.tidemark.broker.tiering",
                "io.tidemark.chaos.exactlyonce",
                "io.tidemark.chaos.internal.proxy",
                "io.tidemark.internal.clients.calls",
                "io.tidemark.internal.clients.time",
                "io.tidemark.connect",
                "io.tidemark.internal.explain.causes",
                "io.tidemark.internal.explain.evidence",
                "io.tidemark.chaos.internal.suite.effects",
                "io.tidemark.internal.audit",
                "io.tidemark.evidence",
                "io.tidemark.internal.support.html",
                "io.tidemark.internal.support.http",
                "io.tidemark.internal.support.json",
                "io.tidemark.junit5.internal.bytecode",
                "io.tidemark.chaos.internal.suite.report.ReportOutput",
                "io.tidemark.chaos.internal.suite.report.RunReport",
                "io.tidemark.chaos.internal.suite.habits",
                "io.tidemark.chaos.internal.suite.incidents",
                "io.tidemark.chaos.internal.suite.repeat",
                "io.tidemark.chaos.internal.suite.nearmiss",
                "io.tidemark.internal.explain.livepage",
                "io.tidemark.internal.observe.quiet",
                "io.tidemark.internal.observe.recording",
                "io.tidemark.registry",
                "io.tidemark.internal.content.secrets",
                "io.tidemark.chaos.internal.engine",
                "io.tidemark.internal.content.fields",
                "org.apache.avro"
            })
    void noClassOfAFeatureIsLoadedExceptTheProviderOfItsParameters(String prefix) {
        String path = "/" + prefix.replace('.', '/');
        assertThat(Stream.of(path, path + ".class")).anyMatch(name -> getClass().getResource(name) != null);

        assertThat(classes.stream().filter(name -> name.startsWith(prefix) && !name.endsWith("Parameters")))
                .isEmpty();
    }

    @Test
    void theReportOfAFailureOnlyNotesWhichTestRuns() {
        assertThat(loadedFrom("io.tidemark.internal.explain.failure."))
                .containsOnly("EvidenceName", "FailureEvidence", "ParallelTests", "ParallelTests$Run");
    }

    /** A chain of {@code instanceof} would load each class that it tries. */
    @Test
    void recordingAProducerLoadsNoMessageOfGroupsOrTransactions() {
        assertThat(loadedFrom("io.tidemark.broker.protocol.message."))
                .contains("ProduceRequest")
                .noneMatch(name -> name.matches("\\w*(Group|Txn|Offset|Coordinator)\\w*"));
    }

    private static List<String> loadedFrom(String prefix) {
        return classes.stream()
                .filter(name -> name.startsWith(prefix) && !name.contains("$$Lambda"))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    /** The package of jose4j depends on whether the broker's jar is relocated. */
    @Test
    void theLibraryForOauthTokensIsNotLoaded() {
        assertThat(classes).noneMatch(name -> name.contains(".jose4j."));
    }

    @Test
    void noWebServerIsLoaded() {
        assertThat(classes).noneMatch(name -> name.contains("sun.net.httpserver"));
    }

    @Test
    void onlyTheNodesHaveThreads() {
        assertThat(threads)
                .contains("tidemark-controller-1001")
                .filteredOn(name -> !name.startsWith("ForkJoinPool"))
                .allMatch(name -> name.matches("tidemark-(broker|controller)-\\d+(-beside-\\d+)?"));
    }

    /**
     * The limit is just above what was measured. Raise it only for something that every test needs. Lambdas do not
     * count, because each thread that races to link one defines a class for it. Neither do the classes that map an index: on a
     * busy machine, the metadata log grows to its first entry.
     */
    @Test
    void theNumberOfClassesDoesNotGrow() {
        assertThat(classes.stream()
                        .filter(name -> name.startsWith("io.tidemark.") && !name.contains("$$Lambda"))
                        .filter(name -> !name.matches(".*\\.(Mapping|TrackedMapping|\\w+MappedFile|TimestampOffset)"))
                        .count())
                .isLessThan(1_117);
    }
}
