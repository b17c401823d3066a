package io.tidemark.gallery;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.report.Row;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The replay of an ordinary test, which starts one instance, sends its records at once, and waits for their output. */
record Replayed(TestResult result, Duration duration) {
    /** Enough for a small application. Each loss costs a part of it. */
    static final Duration SHORT_PATIENCE = Duration.ofSeconds(12);

    /** It has what the report of a replay asks for: two records with one key, two keys in one partition, and two partitions. */
    static final List<ProducerRecord<String, String>> ORDERS = List.of(
            new ProducerRecord<>("orders", 0, "customer-1", "0"),
            new ProducerRecord<>("orders", 0, "customer-1", "1"),
            new ProducerRecord<>("orders", 0, "customer-2", "2"),
            new ProducerRecord<>("orders", 1, "customer-3", "3"),
            new ProducerRecord<>("orders", 1, "customer-4", "4"));

    /** @param isDone tells the test that all output is there */
    static Replayed of(
            String name,
            Cluster cluster,
            Duration patience,
            Pipeline.Factory pipeline,
            List<ProducerRecord<String, String>> input,
            Callable<Boolean> isDone)
            throws Exception {
        ReplayRequest test =
                new ReplayRequest(name, name, List.of(cluster), Optional.empty(), Map.of(), List.of(), patience);
        try (TestRecording recording = new TestReplays().record(test);
                TestedApplication application = TestedApplication.on(cluster)) {
            application.startPipeline(pipeline);
            send(cluster, input);
            Accident.until("the output of " + name, isDone);
            long startNanos = System.nanoTime();
            TestResult result = recording.result();
            return new Replayed(result, Duration.ofNanos(System.nanoTime() - startNanos));
        }
    }

    /** The producer lingers until the flush, so that the records are one burst on a busy machine too. */
    private static void send(Cluster cluster, List<ProducerRecord<String, String>> input) throws Exception {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "10000"));
        List<Future<?>> results = new ArrayList<>();
        input.forEach(record -> results.add(producer.send(record)));
        producer.flush();
        for (Future<?> result : results) {
            result.get();
        }
    }

    /** Returns the worst result of each place, for example of {@code topic bills}. */
    Map<String, Guarantee> guarantees() {
        Map<String, Guarantee> worst = new TreeMap<>();
        result.runs().stream()
                .flatMap(run -> Row.allOf(run, Redaction.MESSAGE))
                .forEach(row -> worst.merge(row.place().toString(), row.guarantee(), Guarantee::or));
        return worst;
    }

    long faults() {
        return result.bursts().stream().mapToLong(BurstResult::faults).sum();
    }

    List<Finding> findings() {
        return result.bursts().stream()
                .flatMap(burst -> burst.guarantees().findings().values().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Prints one line, and keeps the findings and the trials in a file. */
    Replayed reported() throws IOException {
        Path reports = Files.createDirectories(Path.of("target", "replays"));
        List<String> lines = new ArrayList<>(List.of(toString()));
        for (BurstResult burst : result.bursts()) {
            lines.add(burst.input());
            burst.trials()
                    .forEach(trial -> lines.add("  " + trial.name() + ": "
                            + (trial.wasInjected() ? "" : "not injected, ") + trial.story()));
        }
        Files.write(reports.resolve(result.name() + ".txt"), lines);
        System.out.println(summary());
        return this;
    }

    private String summary() {
        return "%s: %s after %d faults and %d s %s"
                .formatted(result.name(), guarantees(), faults(), duration.toSeconds(), result.obstacle())
                .strip();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(summary());
        findings()
                .forEach(finding -> text.append("\n  %s: %s [%s]: %s"
                        .formatted(
                                finding.difference().target(),
                                finding.guarantee().text(),
                                finding.trial(),
                                finding.difference().text())));
        return text.toString();
    }
}
