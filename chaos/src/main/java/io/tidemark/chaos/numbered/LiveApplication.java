package io.tidemark.chaos.numbered;

import io.tidemark.chaos.engine.instances.LoggedExceptions;
import io.tidemark.chaos.engine.instances.Session;
import io.tidemark.chaos.engine.instances.SourceCalls;
import io.tidemark.chaos.engine.report.RunOutput;
import io.tidemark.chaos.engine.traffic.WorkCycle;
import io.tidemark.chaos.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.engine.waiting.StallDiagnosis.Fact;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.numbered.described.Observation.Input;
import io.tidemark.chaos.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Real instances behind their gateways, with the input of a run. */
record LiveApplication(
        Description test,
        Session session,
        SeededInput input,
        InputFates fates,
        Time time,
        RunOutput output,
        LoggedExceptions log)
        implements ApplicationUnderTest {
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
        if (test.policy().has(Option.KEEPS_LOGS)) {
            output.beginLog(trial);
            log.beginTrial();
        }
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
                .orElseGet(() -> session.traffic.journal().hasDelivered(input.endOffsets()));
    }

    @Override
    public boolean isAtRest() {
        return session.traffic.isAtRest();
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
        return session.instances.running().stream()
                .map(started -> session.traffic.of(started.instance()))
                .anyMatch(instance -> instance.hasFetched()
                        && !instance.group().isPolling()
                        && !instance.group().isJoining());
    }

    @Override
    public boolean areGroupsStable(boolean isPatient) {
        return session.traffic.groups().areStable(session.instances::isAway, isPatient);
    }

    @Override
    public long progress() {
        return session.traffic.journal().progressUpTo(input.endOffsets());
    }

    @Override
    public int deliveries() {
        return session.traffic.fetches();
    }

    @Override
    public long serviceRequests() {
        return session.traffic.services().exchanges();
    }

    @Override
    public int starts() {
        return session.instances.starts();
    }

    @Override
    public boolean isDisturbed() {
        return session.instances.hasDisturbed();
    }

    @Override
    public boolean holdsOnlyMemoryAndFiles() {
        return session.instances.stages() == 1
                && session.instances.canKill(0)
                && !session.instances.isProcess(0)
                && session.isNothingOpen(test.outputTopics());
    }

    @Override
    public List<WorkCycle> cycles() {
        return IntStream.range(0, session.instances.stages())
                .mapToObj(session.traffic::cycle)
                .toList();
    }

    @Override
    public List<String> logged() {
        return log.quotes();
    }

    @Override
    public Set<Fact> diagnose(Duration silence) {
        return new Diagnostics(test, session, input).diagnose(silence);
    }

    @Override
    public void restart(RecoveryDecision how) {
        switch (how) {
            case RESTART_ALL -> session.instances.restartAll();
            case RESTART_FINISHED -> session.instances.restartFinished();
            default -> session.instances.restartDisturbed();
        }
    }

    @Override
    public void restartCleanly() {
        session.instances.leave(0);
        session.instances.start(0);
    }
}
