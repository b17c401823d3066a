package io.tidemark.connect;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.connect.ConnectorAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.chaos.Chaos;
import io.tidemark.evidence.Evidence;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.security.Security;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controls connectors on one worker, which all tests share. Its clients must log in. */
@KafkaCluster(security = Security.PLAIN, topics = @Topic(name = "orders"))
class ConnectorIT {
    private final long startNanos = System.nanoTime();
    private Cluster cluster;

    @KafkaConnect(
            plugins = {LineSink.class, LineSource.class, FailingLookup.class},
            config = "task.shutdown.graceful.timeout.ms=1000")
    private ConnectHandle connect;

    private Producer<String, String> producer;
    private String topic;
    private Lines lines;
    private Lines attempts;

    @BeforeEach
    void prepare(Cluster cluster, Producer<String, String> producer, @TempDir Path folder) {
        this.cluster = cluster;
        this.producer = producer;
        topic = cluster.createTopic(settings -> settings.partitions(1));
        lines = new Lines(folder.resolve("lines"));
        attempts = new Lines(folder.resolve("attempts"));
    }

    @AfterEach
    void deleteConnectors() {
        connect.connectors().forEach(name -> connect.connector(name).delete());
        assertThat(connect.connectors()).isEmpty();
        assertThat(cluster.services().all()).containsExactly(connect);
    }

    @Test
    void methodsOfAssertJWaitAfterEventually() {
        ConnectorHandle sink =
                connect.create("copy", LineSink.class, Map.of("topics", topic, "file", lines.toString()));
        AtomicInteger looks = new AtomicInteger();

        assertThat(sink).eventually().matches(same -> looks.incrementAndGet() == 3);
        assertThatThrownBy(
                        () -> assertThat(sink).eventually(Duration.ofMillis(1)).matches(same -> false, "never true"))
                .hasMessageContaining("never true");
    }

    @Test
    void sinkReadsAgainFromAnAlteredOffset() {
        send("orders", "a", "b", "c");
        String file = lines.toString();

        ConnectorHandle sink = connect.create("copy", LineSink.class, Map.of("topics", "orders", "file", file));
        assertThat(sink).eventually().hasRunningTasks(1).hasOffset("orders", 0, 3);

        sink.stop().alterOffsets(ConnectorOffset.ofSink("orders", 0, 1)).resume();
        assertThat(sink).eventually().hasOffset("orders", 0, 3).hasNoErrors();

        assertThat(lines.all()).containsExactly("a", "b", "c", "b", "c");
        assertThat(cluster.describe()).contains("Kafka Connect: connector copy is RUNNING on worker 0");
    }

    @Test
    void healthyConnectorsAreNotBlamedForAFailureOfTheTest() {
        Lines copies = attempts;
        lines.add("a");
        source(Map.of());
        ConnectorHandle sink =
                connect.create("sink-" + topic, LineSink.class, Map.of("topics", topic, "file", copies.toString()));
        assertThat(sink).eventually().hasOffset(topic, 0, 1);

        assertThat(Stream.of(
                        new AssertionError("expected: <70> but was: <60>"),
                        new AssertionError("expected: <60> but was: <70>"),
                        new AssertionError("expected: <Paid> but was: <New>"),
                        new ConditionTimeoutException("not fulfilled within 6 seconds"),
                        new NullPointerException()))
                .allSatisfy(failure -> assertThat(findingsOf(failure)).isEmpty());
    }

    private String findingsOf(Throwable failure) {
        return Evidence.of(cluster, "test", failure, Duration.ofNanos(System.nanoTime() - startNanos))
                .findings();
    }

    @Test
    void evidenceAndRecordingHaveNoSecretOfAConnector(@TempDir Path folder) throws IOException {
        assertThat(source(Map.of("connection.password", "canary-1", "webhook", "canary-2", "word", "canary")))
                .eventually()
                .hasRunningTasks(1);

        Evidence.of(cluster, "test", null).writeTo(folder);
        ClusterRecording.save(cluster, folder.resolve("cluster.zip"));

        StringBuilder recorded = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(folder.resolve("cluster.zip")))) {
            while (zip.getNextEntry() != null) {
                recorded.append(new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(List.of(recorded.toString(), Files.readString(folder.resolve("cluster.txt"))))
                .allSatisfy(text -> assertThat(text)
                        .contains("\"connection.password\":\"hidden\"", "{\"key\":\"hidden\"")
                        .doesNotContain("canary"));
    }

    @Test
    void pausedSourceReadsNothingUntilItIsResumed() {
        lines.add("a");
        ConnectorHandle source = source(Map.of());
        assertThat(source).eventually().isRunning().hasOffset(LineSource.offset(1));

        source.pause();
        lines.add("b");

        assertThat(source).isPaused();
        List<UnaryOperator<ConnectorAssert>> untrue = List.of(
                ConnectorAssert::isRunning,
                ConnectorAssert::isStopped,
                ConnectorAssert::hasNoOffsets,
                that -> that.hasRunningTasks(1),
                that -> that.hasFailedWith(""),
                that -> that.eventually(Duration.ofMillis(400)).hasOffset(LineSource.offset(2)));
        untrue.forEach(check -> assertThatThrownBy(() -> check.apply(assertThat(source)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("task 0 is PAUSED on worker 0"));
        assertThat(cluster.topic(topic)).hasValues("a");
        assertThat(source.resume()).isRunning().eventually().hasOffset(LineSource.offset(2));
        assertThat(source.stop().resetOffsets()).isStopped().hasNoOffsets();
    }

    /** KAFKA-15917: the old task would overwrite the new offsets. */
    @Test
    void offsetsCannotChangeUntilTheOldTaskHasLeftItsGroup() {
        ConnectorHandle sink = connect.create(topic, LineSink.class, Map.of("topics", topic, "file", lines.toString()));
        send(topic, "a", "block");
        await("the task hangs").atMost(Polling.TIMEOUT).until(() -> lines.all().contains("block"));
        ConnectorOffset start = ConnectorOffset.ofSink(topic, 0, 0);
        sink.stop();

        RestResponse refusal = connect.request("PATCH", Rest.pathOf(topic) + "/offsets", Rest.bodyOf(start));

        assertThat(refusal.status()).isEqualTo(500);
        assertThat(refusal.body()).contains("zombie sink tasks");
        lines.add("go");
        assertThat(sink.alterOffsets(start)).hasOffset(start);
        assertThat(cluster.group("connect-" + topic)).hasMembers(0);
    }

    @Test
    void sourceRetriesARecordAfterARetriableErrorOfATransformation() {
        ConnectorHandle source = sourceWithFailingLookup(-1);
        await("a retry").atMost(Polling.TIMEOUT).until(() -> attempts.all().size() > 1);
        assertThat(source).hasNoOffsets();

        attempts.add("up");

        assertThat(source).eventually().hasOffset(LineSource.offset(2)).hasNoErrors();
        assertThat(cluster.topic(topic)).hasValues("a", "b");
    }

    /** KAFKA-18073: the record was dropped when the retries were used up. */
    @Test
    void sourceFailsInsteadOfDroppingARecordAndSendsItAfterARestart() {
        ConnectorHandle source = sourceWithFailingLookup(50);
        assertThat(source).eventually().hasFailedWith("the lookup is down").hasNoOffsets();
        assertThatThrownBy(() -> assertThat(source).hasNoErrors()).hasMessageContaining("the lookup is down");
        assertThat(findingsOf(new AssertionError("expected: <2> but was: <0>"))
                        .lines()
                        .findFirst())
                .get()
                .asString()
                .contains("A task of connector [" + topic + "] has failed: ", "the lookup is down");
        attempts.add("up");

        source.restart();

        assertThat(source).eventually().isRunning().hasOffset(LineSource.offset(2));
        assertThat(cluster.topic(topic)).hasValues("a", "b");
    }

    @Test
    void mistakesAreRefusedWithTheirReasons(Chaos chaos) {
        source(Map.of());

        assertThatThrownBy(() -> source(Map.of())).hasMessageContaining("exists already");
        assertThatThrownBy(() -> connect.create("a b", LineSink.class, Map.of()))
                .isInstanceOf(ConnectRequestException.class)
                .hasMessageContaining("topics.regex");
        assertThatThrownBy(() -> connect.create("a", Map.of("connector.class", "Missing")))
                .hasMessageContaining("Name the class in plugins");
        assertThatThrownBy(() -> connect.connector(topic).resetOffsets()).hasMessageContaining("STOPPED");
        assertThatThrownBy(() -> assertThat(connect.connector("missing")).hasNoErrors())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("404");
        assertThatThrownBy(() -> chaos.service(connect).kill(1)).hasMessageContaining("[1]; expected one of [0]");
    }

    private ConnectorHandle sourceWithFailingLookup(int retryTimeoutMs) {
        lines.add("a");
        lines.add("b");
        return source(Map.of(
                "transforms",
                "lookup",
                "transforms.lookup.type",
                FailingLookup.class.getName(),
                "transforms.lookup.file",
                attempts.toString(),
                "errors.retry.timeout",
                Integer.toString(retryTimeoutMs),
                "errors.retry.delay.max.ms",
                "20"));
    }

    private ConnectorHandle source(Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("topic", topic);
        config.put("file", lines.toString());
        return connect.create(topic, LineSource.class, config);
    }

    private void send(String to, String... values) {
        Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>(to, value)));
        producer.flush();
    }
}
