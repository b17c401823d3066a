package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.numbered.described.SinkProbe;
import io.tidemark.chaos.internal.numbered.trials.Backlog;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.time.Time;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes sure that the own writes of one output pass a gateway. Otherwise no fault meets them, and a verdict shows nothing. */
final class OutputEvidence {
    private final Description test;
    private final Traffic traffic;
    private final Instances instances;
    private final SeededInput input;
    private final RunState run;
    private final Backlog backlog;
    private final Description.Target target;
    private final Supplier<List<Output>> contents;
    /** The step that writes the sink, or from which a relay outside of the test publishes to the topic. */
    private Optional<Step> write = Optional.empty();

    OutputEvidence(
            Description test,
            Traffic traffic,
            Instances instances,
            SeededInput input,
            RunState run,
            Backlog backlog,
            Description.Target target,
            Supplier<List<Output>> contents) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.input = input;
        this.run = run;
        this.backlog = backlog;
        this.target = target;
        this.contents = contents;
    }

    /** Returns true if the way to the output has to be found by holding requests. */
    boolean needsProbe() {
        return target.sink() != null
                || (!target.isImplied()
                        && target.topics().stream().noneMatch(traffic.topics().written()::containsKey)
                        && !traffic.answeredOutputs().isEmpty());
    }

    /** @param send sends a few records; is called twice at most */
    void probe(Time time, Runnable send) {
        boolean isSink = target.sink() != null;
        if (needsProbe() && (!isSink || traffic.changesServices(instances.stages() - 1))) {
            // A call of the test would wait for a request that the probe holds.
            input.source().ifPresent(source -> source.expectFaults(true));
            write = new SinkProbe(traffic, time, contents, !isSink)
                    .find(send, () -> backlog.size() == 0, test.patience(), backlog.latency());
        }
        if (isSink && write.isEmpty()) {
            instances.sinkIsHidden();
        }
    }

    /** Returns true for a sink, and for a topic that a relay outside of the test publishes from a service. */
    boolean comesFromService() {
        return target.sink() != null || service().isPresent();
    }

    /** Returns the service whose request the probe has seen to write the output. */
    Optional<String> service() {
        return write.filter(Step::isToService).map(Step::target);
    }

    boolean writesOutput(Step step) {
        return write.equals(Optional.of(step))
                || (step.role() == Role.PRODUCE && target.topics().contains(step.target()));
    }

    /** Reports the writes that were out of reach. */
    void report(List<Output> visible) {
        int last = instances.stages() - 1;
        if (target.sink() != null
                && write.isEmpty()
                && (instances.hasHiddenWrites(last) || !traffic.changesServices(last))) {
            String why = "the application does not write its sink through instance.jdbcUrl() or instance.addressOf()";
            if (instances.isProcess(last)) {
                run.coverage.notTried("faults at each write to " + target.name(), why);
            } else {
                run.coverage.notShown(why
                        + ", so no fault can be injected into these writes. Connect every data source through one"
                        + " of these methods, or run the application with Pipeline.process(...)");
            }
        }
        countSends(visible);
        if (visible.isEmpty()) {
            run.coverage.notShown("no record came out" + (test.outputs().size() > 1 ? " in " + target.name() : ""));
        }
    }

    /** Compares the records that have passed the gateways with the output. Faults add refused and aborted ones. */
    void countSends(List<Output> visible) {
        if (write.isPresent() && target.sink() == null) {
            run.coverage.notChecked(
                    "faults of the relay that publishes " + target.name(),
                    "the test does not start that relay, so it cannot kill or disturb it");
        } else {
            bypassed(visible).forEach(run::reportBypass);
        }
    }

    boolean passesGateway(List<Output> visible) {
        return bypassed(visible).isEmpty();
    }

    private List<String> bypassed(List<Output> visible) {
        Map<String, Long> written = traffic.topics().written();
        // An aggregation cannot tell the records of this run from others.
        return target.topics().stream()
                .filter(topic -> written.getOrDefault(topic, 0L)
                        < (target.promise().isAggregation()
                                ? 1
                                : visible.stream()
                                        .filter(output ->
                                                output.content().topic().equals(topic))
                                        .map(Output::place)
                                        .distinct()
                                        .count()))
                .toList();
    }
}
