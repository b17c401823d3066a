package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.Bypasses;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.numbered.described.UndescribedWrites;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reports the limits of a verdict that apply to its application. */
record Limits(LiveApplication live, RunState run) {
    private static final int MOST_NAMES = 5;

    void report(List<DescribedOutput> described) {
        List<WorkCycle> cycles = live.cycles();
        Coverage coverage = run.coverage;
        // The stages share one scope.
        live.test.stages().getFirst().factory().report(coverage);
        if (live.test.source() != null && !live.instances.isProcess(0)) {
            coverage.notChecked(
                    Bypasses.SUBJECT, "they are not seen while the test's own thread runs code of the application");
        }
        if (cycles.stream().anyMatch(cycle -> cycle.has(WorkCycle.Trait.TOO_MANY_STEPS))) {
            coverage.notShown("the application sends too many different requests to try a fault at each. If it uses"
                    + " TLS for a service, switch that off, so that the proxy can recognize repeated statements");
        }
        if (live.mayHaveMetFaults(coverage)) {
            live.test.chain().stream()
                    .filter(topic -> !live.traffic.topics().written().containsKey(topic))
                    .forEach(topic -> coverage.notShown("no record came to [" + topic
                            + "] through instance.bootstrapServers(), so no fault could be injected into its writes."
                            + " Connect the producer of that topic to this address"));
        }
        if (described.isEmpty()) {
            askAboutIsolation(cycles);
        } else {
            askAboutTopics(described);
            askAboutServices(described);
        }
        if (live.instances.kills() > 0 && !live.instances.isProcess(0)) {
            coverage.notChecked(
                    "static fields and files",
                    "they survive a kill, because the application runs in the JVM of the"
                            + " test. To kill a real process, use Pipeline.process(...)");
        }
        live.input
                .source()
                .ifPresent(source -> source.failedAfterWrite().forEach((number, step) -> {
                    if (described.size() == 1 && !described.getFirst().numbers().contains(number)) {
                        coverage.unknown("the call for [" + number + "] failed after its " + step.shortName()
                                + " had taken effect, and it has no output."
                                + " If every stored row must have an output, pass the rows to"
                                + " toSink(...), so that the test checks both");
                    }
                }));
        List<String> left = live.instances.leftThreads().stream()
                .map(Thread::getName)
                .distinct()
                .sorted()
                .toList();
        if (!left.isEmpty()) {
            coverage.notChecked(
                    "the threads " + left.stream().limit(MOST_NAMES).toList()
                            + (left.size() > MOST_NAMES ? " and more" : ""),
                    "they use Kafka and outlive the close() of their instance, so they may disturb later tests");
        }
    }

    /** Asks about each stage that writes in transactions and reads aborted input, because no trial has sent it any. */
    private void askAboutIsolation(List<WorkCycle> cycles) {
        if (!live.test.hasAbortedInput() || live.test.selection().namesAbortedInput()) {
            return;
        }
        IntStream.range(0, cycles.size())
                .filter(stage ->
                        cycles.get(stage).has(Role.END) && cycles.get(stage).has(WorkCycle.Trait.READS_UNCOMMITTED))
                .mapToObj(stage -> stage == 0
                        ? live.test.inputs()
                        : List.of(live.test.chain().get(stage - 1)))
                .flatMap(List::stream)
                .filter(live.traffic.topics()::isReadUncommitted)
                .forEach(topic -> run.coverage.ask(new Question(
                        "uncommitted reads of " + topic,
                        "the application writes in transactions, but reads " + topic
                                + " with isolation.level=read_uncommitted, so it also processes records of aborted transactions",
                        "To skip them, set isolation.level=read_committed. Is it certain that no producer of " + topic
                                + " uses transactions?")));
    }

    private void askAboutTopics(List<DescribedOutput> described) {
        TopicTraffic topics = live.traffic.topics();
        topics.written().keySet().stream()
                .filter(topic -> described.stream().noneMatch(output -> output.covers(topic))
                        && !live.test.chain().contains(topic)
                        && !live.fates.deadLetters.isForDeadLetters(topic)
                        && !topics.isWrittenOnlyAtStart(topic))
                .sorted()
                .forEach(topic -> {
                    if (topics.isInternal(topic)) {
                        run.coverage.internalTopic(topic);
                    } else {
                        run.coverage.ask(UndescribedWrites.ofTopic(topic, topics.isRead(topic)));
                    }
                });
    }

    private void askAboutServices(List<DescribedOutput> described) {
        List<Optional<String>> sinks = described.stream()
                .map(output -> output.evidence)
                .filter(OutputEvidence::comesFromService)
                .map(OutputEvidence::service)
                .toList();
        UndescribedWrites.ofServices(live.traffic.services().writes(), sinks).forEach(run.coverage::ask);
    }
}
