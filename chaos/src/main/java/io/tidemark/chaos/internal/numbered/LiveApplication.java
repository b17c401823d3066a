package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LoggedExceptions;
import io.tidemark.chaos.internal.engine.instances.SourceCalls;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.waiting.Fact;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.numbered.described.LongTransactions;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.internal.time.Time;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Real instances behind their gateways, with the input of a run. */
final class LiveApplication implements ApplicationUnderTest {
    final Description test;
    final Traffic traffic;
    final Instances instances;
    final InstanceEnds ends;
    final SeededInput input;
    final InputFates fates;
    private final Premises premises;
    private final Time time;
    private final RunOutput output;
    private final LoggedExceptions log;

    LiveApplication(
            Description test,
            Traffic traffic,
            Instances instances,
            SeededInput input,
            InputFates fates,
            Time time,
            RunOutput output,
            LoggedExceptions log) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.ends = new InstanceEnds(test, traffic, instances, output);
        this.input = input;
        this.fates = fates;
        this.premises = new Premises(test, traffic, input);
        this.time = time;
        this.output = output;
        this.log = log;
    }

    @Override
    public Time time() {
        return time;
    }

    @Override
    public List<Input> inputs() {
        return fates.now();
    }

    @Override
    public void beginTrial(String name) {
        beginLog(name);
        input.beginTrial(name);
    }

    /** Lets what the application logs from now on belong to a trial. */
    void beginLog(String trial) {
        output.beginLog(trial);
        log.beginTrial();
    }

    /** Returns the exception that the application has printed in this trial, if there is one. */
    List<String> printed() {
        return output.printedException().stream().toList();
    }

    /** Returns true if the run has had trials, or a fault of its script has hit the application at work. */
    boolean mayHaveMetFaults(Coverage coverage) {
        return test.selection().hasTrials() || instances.killsAtWork() > 0 || coverage.hasFaultAtWork();
    }

    @Override
    public void beginErrors() {
        fates.beginErrors();
    }

    @Override
    public void sendBatch() {
        input.sendBatch();
    }

    @Override
    public void sendBehind(List<String> keys) {
        input.sendBehind(keys);
    }

    @Override
    public void completeRound() {
        input.completeRound();
    }

    @Override
    public boolean isDelivered() {
        return input.source()
                .map(SourceCalls::isIdle)
                .orElseGet(() -> traffic.journal().hasDelivered(input.endOffsets()));
    }

    @Override
    public boolean isAtRest() {
        return traffic.isAtRest();
    }

    @Override
    public Commits commits() {
        if (test.source() != null) {
            return Commits.NOT_NEEDED;
        }
        if (input.commits.haveReached(input.endOffsets())) {
            return Commits.ALL;
        }
        return input.commits.committed().isEmpty() ? Commits.NONE : Commits.SOME;
    }

    @Override
    public boolean isBusy() {
        return instances.running().stream()
                .map(started -> traffic.of(started.instance()))
                .anyMatch(instance -> instance.hasFetched()
                        && !instance.group().isPolling()
                        && !instance.group().isJoining());
    }

    @Override
    public boolean areGroupsStable(boolean isPatient) {
        return traffic.groups().areStable(instances::isAway, isPatient);
    }

    @Override
    public long progress() {
        return traffic.journal().progressUpTo(input.endOffsets());
    }

    @Override
    public int deliveries() {
        return traffic.fetches();
    }

    @Override
    public int starts() {
        return instances.starts();
    }

    @Override
    public boolean holdsOnlyMemoryAndFiles() {
        return instances.stages() == 1
                && instances.canKill(0)
                && !instances.isProcess(0)
                && LongTransactions.isNothingOpen(test.cluster(), test.outputTopics());
    }

    @Override
    public List<WorkCycle> cycles() {
        return IntStream.range(0, instances.stages()).mapToObj(premises::cycle).toList();
    }

    @Override
    public Optional<Violation.Trait> endOf(long number) {
        return premises.endOf(number);
    }

    @Override
    public List<String> logged() {
        return log.quotes();
    }

    @Override
    public Optional<String> lastError() {
        return ends.lastError();
    }

    @Override
    public Set<Fact> diagnose() {
        return new Diagnostics(this).diagnose();
    }

    @Override
    public void restart(RecoveryDecision how) {
        if (how == RecoveryDecision.RESTART_FINISHED) {
            ends.restartClosed(time);
        } else {
            instances.restartDisturbed();
        }
    }

    @Override
    public void restartCleanly() {
        instances.leave(0);
        instances.start(0);
    }
}
