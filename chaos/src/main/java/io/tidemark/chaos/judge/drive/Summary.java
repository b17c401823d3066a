package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.Observation;
import io.tidemark.chaos.judge.check.Observation.Event;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.Observation.InputFate;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Report;
import io.tidemark.chaos.judge.report.Violation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes the report of a run with numbered input, when its application has stopped. */
record Summary(
        Harness harness, Causes causes, Backlog backlog, List<OutputCheck> checks, List<DescribedOutput> described) {
    Report of(List<Input> inputs) {
        List<Event> events = harness.session().events();
        Observation.Background background = new Observation.Background(
                List.of(), harness.commits().ofRun(), harness.commits().committed(), events);
        Set<Damage> drawn = new HashSet<>();
        List<Violation> violations = checks.stream()
                .flatMap(check -> check.finish(inputs, background).stream())
                .filter(backlog.supervisor()::isProven)
                .distinct()
                .sorted(Comparator.comparing(Violation::damage).thenComparing(Violation::number))
                .toList()
                .stream()
                .map(one -> explained(one, drawn.add(one.damage())))
                .toList();
        Limits.report(harness, backlog, described);
        inputs.stream().filter(input -> input.fate() == InputFate.UNKNOWN).forEach(input -> harness.coverage()
                .unknown(
                        "outcome of sending input [" + input.number() + "] unknown, and it is not in the input topic"));
        String title = "seed " + harness.test().seed() + ", " + count(inputs, InputFate.THERE)
                + " records to process and "
                + count(inputs, InputFate.ABORTED) + " aborted ones, "
                + (harness.test().effects() != null
                        ? outputs(false) + " effects, "
                        : outputs(false) + " records came out and " + outputs(true) + " were aborted on the way, ")
                + events.size() + " faults and other events"
                + (harness.input().ofOthers() == 0
                        ? ""
                        : ", " + harness.input().ofOthers() + " records of others in the input");
        return harness.coverage()
                .report(title, harness.instances().kills(), harness.instances().killsAtWork(), violations);
    }

    private Violation explained(Violation one, boolean isDrawn) {
        Cause cause = harness.coverage().causeOf(one).orElseGet(() -> causes.withoutTrial(one));

        return one.explained(
                cause,
                isDrawn
                        ? harness.traceOf(one.damage() == Damage.WRONG_VALUE ? -1 : one.number(), cause.trial())
                        : List.of());
    }

    private static long count(List<Input> inputs, InputFate fate) {
        return inputs.stream().filter(input -> input.fate() == fate).count();
    }

    private int outputs(boolean ofAborted) {
        return checks.stream().mapToInt(check -> check.count(ofAborted)).sum();
    }
}
