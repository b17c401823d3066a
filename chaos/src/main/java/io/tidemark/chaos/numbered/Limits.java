package io.tidemark.chaos.numbered;

import io.tidemark.chaos.engine.instances.Bypasses;
import io.tidemark.chaos.engine.instances.Session;
import io.tidemark.chaos.engine.traffic.TopicTraffic;
import io.tidemark.chaos.engine.traffic.WorkCycle;
import io.tidemark.chaos.judge.report.Coverage;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.numbered.described.UndescribedWrites;
import io.tidemark.chaos.numbered.trials.Backlog;
import java.util.List;
import java.util.Optional;

/** Reports the limits of a verdict that apply to its application. */
record Limits(Description test, Session session, SeededInput input, InputFates fates, Backlog backlog) {
    private static final int MOST_NAMES = 5;

    void report(List<DescribedOutput> described) {
        Coverage coverage = backlog.run.coverage;
        // The stages share one scope.
        test.stages().get(0).factory().report(coverage);
        if (test.policy().has(Option.FINDS_SERVICES) && test.source() != null && !session.instances.isProcess(0)) {
            coverage.notChecked(
                    Bypasses.SUBJECT, "they are not seen while the test's own thread runs code of the application");
        }
        if (backlog.application.cycles().stream().anyMatch(cycle -> cycle.has(WorkCycle.Trait.TOO_MANY_STEPS))) {
            coverage.notShown("the application sends too many different requests to try a fault at each. If it uses"
                    + " TLS for a service, switch that off, so that the proxy can recognize repeated statements");
        }
        if (test.selection().hasTrials() || session.instances.killsAtWork() > 0) {
            test.chain().stream()
                    .filter(topic -> !session.traffic.topics().written().containsKey(topic))
                    .forEach(backlog.run::reportBypass);
        }
        if (!described.isEmpty()) {
            askAboutTopics(described);
            askAboutServices(described);
        }
        if (session.instances.kills() > 0 && !session.instances.isProcess(0)) {
            coverage.notChecked(
                    "static fields and files",
                    "they survive a kill, because the application runs in the JVM of the"
                            + " test. To kill a real process, use Pipeline.process(...)");
        }
        input.source().ifPresent(source -> source.failedAfterWrite().forEach((number, step) -> {
            if (described.size() == 1 && !described.get(0).numbers().contains(number)) {
                coverage.unknown("the call for [" + number + "] failed after its " + step.name()
                        + " had taken effect, and it has no output."
                        + " If every stored row must have an output, pass the rows to"
                        + " toSink(...), so that the test checks both");
            }
        }));
        List<String> left = session.instances.leftThreads().stream()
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

    private void askAboutTopics(List<DescribedOutput> described) {
        TopicTraffic topics = session.traffic.topics();
        topics.written().keySet().stream()
                .filter(topic -> described.stream().noneMatch(output -> output.covers(topic))
                        && !test.chain().contains(topic)
                        && !fates.deadLetters.isForDeadLetters(topic)
                        && !topics.isWrittenOnlyAtStart(topic))
                .sorted()
                .forEach(topic -> {
                    if (topics.isInternal(topic)) {
                        backlog.run.coverage.internalTopic(topic);
                    } else {
                        backlog.run.coverage.ask(UndescribedWrites.ofTopic(topic, topics.isRead(topic)));
                    }
                });
    }

    private void askAboutServices(List<DescribedOutput> described) {
        List<Optional<String>> sinks = described.stream()
                .map(DescribedOutput::evidence)
                .filter(OutputEvidence::comesFromService)
                .map(OutputEvidence::service)
                .toList();
        UndescribedWrites.ofServices(session.traffic.services().writes(), sinks).forEach(backlog.run.coverage::ask);
    }
}
