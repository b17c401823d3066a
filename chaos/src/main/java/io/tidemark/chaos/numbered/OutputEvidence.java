package io.tidemark.chaos.numbered;

import io.tidemark.chaos.engine.instances.Session;
import io.tidemark.chaos.engine.traffic.Step;
import io.tidemark.chaos.engine.traffic.Step.Role;
import io.tidemark.chaos.numbered.described.Observation.Output;
import io.tidemark.chaos.numbered.described.SinkProbe;
import io.tidemark.chaos.numbered.trials.Backlog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes sure that the own writes of one output pass a gateway. Otherwise no fault meets them, and a verdict shows nothing. */
final class OutputEvidence {
    private final Description test;
    private final Session session;
    private final SeededInput input;
    private final Backlog backlog;
    private final Description.Target target;
    private final Supplier<List<Output>> contents;
    /** The step that writes the sink, or from which a relay outside of the test publishes to the topic. */
    private Optional<Step> write = Optional.empty();

    OutputEvidence(
            Description test,
            Session session,
            SeededInput input,
            Backlog backlog,
            Description.Target target,
            Supplier<List<Output>> contents) {
        this.test = test;
        this.session = session;
        this.input = input;
        this.backlog = backlog;
        this.target = target;
        this.contents = contents;
    }

    /** Returns true if the way to the output has to be found by holding requests. */
    boolean needsProbe() {
        return target.sink() != null
                || (!target.isImplied()
                        && target.topics().stream()
                                .noneMatch(session.traffic.topics().written()::containsKey)
                        && !session.traffic.answeredOutputs().isEmpty());
    }

    /** @param send sends a few records; is called twice at most */
    void probe(Runnable send) {
        boolean isSink = target.sink() != null;
        if (needsProbe() && (!isSink || session.traffic.changesServices(session.instances.stages() - 1))) {
            // A call of the test would wait for a request that the probe holds.
            input.source().ifPresent(source -> source.expectFaults(true));
            write = new SinkProbe(session.traffic, backlog.application.time(), contents, !isSink)
                    .find(send, () -> backlog.size() == 0, test.patience(), backlog.latency());
        }
        if (isSink && write.isEmpty()) {
            session.instances.sinkIsHidden();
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
        int last = session.instances.stages() - 1;
        if (target.sink() != null
                && write.isEmpty()
                && (session.instances.hasHiddenWrites(last) || !session.traffic.changesServices(last))) {
            String why = "the application does not write its sink through instance.jdbcUrl() or instance.addressOf()";
            if (session.instances.isProcess(last)) {
                backlog.run.coverage.notTried("faults at each write to " + target.name(), why);
            } else {
                backlog.run.coverage.notShown(why
                        + ", so no fault can be injected into these writes. Connect every data source through one"
                        + " of these methods, or run the application with Pipeline.process(...)");
            }
        }
        countSends(visible);
        if (visible.isEmpty()) {
            backlog.run.coverage.notShown(
                    "no record came out" + (test.outputs().size() > 1 ? " in " + target.name() : ""));
        }
    }

    /** Compares the records that have passed the gateways with the output. Faults add refused and aborted ones. */
    void countSends(List<Output> visible) {
        if (write.isPresent() && target.sink() == null) {
            backlog.run.coverage.notChecked(
                    "faults of the relay that publishes " + target.name(),
                    "the test does not start that relay, so it cannot kill or disturb it");
        } else {
            bypassed(visible).forEach(backlog.run::reportBypass);
        }
    }

    boolean passesGateway(List<Output> visible) {
        return bypassed(visible).isEmpty();
    }

    private List<String> bypassed(List<Output> visible) {
        Map<String, Long> written = session.traffic.topics().written();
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
