package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.report.Coverage;
import java.util.List;
import java.util.stream.IntStream;

/** Reports the limits of a verdict that apply to its application. */
final class Limits {
    private static final int MOST_NAMES = 5;

    private Limits() {}

    static void report(Harness harness, List<DescribedOutput> described) {
        Coverage coverage = harness.coverage();
        List<Cycle> cycles = IntStream.range(0, harness.instances().stages())
                .mapToObj(harness.traffic()::cycle)
                .toList();
        if (cycles.stream().anyMatch(cycle -> cycle.has(Cycle.Trait.TOO_MANY_STEPS))) {
            coverage.notShown("the application sends too many different requests to try a fault at each. If it uses"
                    + " TLS for a service, switch that off, so that the proxy can recognize repeated statements");
        }
        if (harness.test().hasTrials() || harness.instances().killsAtWork() > 0) {
            harness.test().chain().stream()
                    .filter(topic -> !harness.traffic().topics().written().containsKey(topic))
                    .forEach(harness::reportBypass);
        }
        // What the application reads again is no output, but a step on the way to it.
        cycles.stream()
                .flatMap(Cycle::outputs)
                .filter(step -> step.role() == Role.PRODUCE
                        ? !harness.test().writtenTopics().contains(step.target())
                                && !harness.traffic().topics().isRead(step.target())
                                && !step.target().endsWith("-changelog")
                        : !harness.test().setup().hasSink())
                .filter(step -> !described.isEmpty())
                .map(Step::target)
                .distinct()
                .forEach(target ->
                        coverage.notChecked("what it writes to " + target, "the test does not describe that output"));
        if (harness.instances().kills() > 0 && !harness.instances().isProcess(0)) {
            coverage.notChecked(
                    "static fields and files",
                    "they survive a kill, because the application runs in the JVM of the"
                            + " test. To kill a real process, use Pipeline.process(...)");
        }
        harness.input().source().ifPresent(source -> source.failedAfterWrite().forEach((number, step) -> {
            if (described.size() == 1 && !described.get(0).numbers().contains(number)) {
                coverage.unknown("the call for [" + number + "] failed after its " + step.name()
                        + " had taken effect, and it has no output."
                        + " If every stored row must have an output, pass the rows to"
                        + " toSink(...), so that the test checks both");
            }
        }));
        List<String> left = harness.instances().leftThreads().stream()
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
}
