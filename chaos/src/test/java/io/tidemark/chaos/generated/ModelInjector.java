package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.generated.Application.Work;
import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.numbered.trials.Backlog;
import io.tidemark.chaos.internal.numbered.trials.Injector;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Injects the trials of the judge's plan into the network of a model. */
final class ModelInjector implements Injector {
    private final ModelSubject subject;
    private final ModelNetwork network;
    private final Application form;
    private final Backlog backlog;
    private final SplittableRandom random;
    private Trial trial;
    private boolean holdsBack;
    private boolean isSingle;
    private int requestsBefore;

    ModelInjector(ModelSubject subject, Backlog backlog, long seed) {
        this.subject = subject;
        this.network = subject.backend.network;
        this.form = subject.form;
        this.backlog = backlog;
        this.random = new SplittableRandom(seed);
        subject.endLearning();
    }

    @Override
    public List<ApplicationProfile> profiles() {
        return List.of(new ApplicationProfile(subject.cycles().get(0), List.of(0), false, Set.of()));
    }

    @Override
    public List<?> running() {
        return List.of(subject.starts());
    }

    @Override
    public void arm(Trial next, boolean withoutFurtherRecords) {
        Step step = next.step();
        trial = next;
        holdsBack = withoutFurtherRecords;
        subject.beginTrial(next.name());
        isSingle = subject.needsSingleInput(holdsBack);
        boolean isOfAPoll = form.booksTogether() || step.role() == Role.COMMIT;
        int requests = form.flush() == Flush.AT_ONCE ? (isOfAPoll ? 2 : Rounds.SIZE) : (isOfAPoll ? 1 : 3);
        // A send in a transaction takes effect only with its end.
        boolean takesEffect = next.fault().has(StepFault.Trait.AT_RESPONSE) && !step.isInTransaction();
        requestsBefore = isSingle ? 0 : random.nextInt(requests);
        network.arm(new ModelNetwork.Fault(next.fault().kind(), subject.requestOf(step), takesEffect), requestsBefore);
    }

    @Override
    public void send(boolean isFirst) {
        subject.send(isSingle && isFirst ? 1 : Rounds.SIZE);
        // A real fault begins at the first or the second request of its step.
        subject.until(Timing.MOMENT.plusMillis(requestsBefore * form.around().workMs()), this::isDue);
    }

    @Override
    public void sendMore() {
        if (!holdsBack && !backlog.any(OutputCheck::laterRecordsCover) && form.work() != Work.OVERWRITE) {
            subject.send(Rounds.SIZE);
        }
    }

    @Override
    public boolean allowsReplayOrder() {
        return false;
    }

    @Override
    public boolean isDue() {
        return !network.isArmed();
    }

    @Override
    public TrialResult endFault(boolean isAtOutput) {
        boolean hasBegun = isDue();
        network.disarm();
        if (!hasBegun) {
            return trial.missed(isAtOutput);
        }
        if (!trial.isKill()) {
            subject.disturb();
            if (random.nextBoolean()) {
                sendMore();
            }
        }
        return trial.result(isAtOutput, Outcome.SURVIVED, trial.name());
    }

    @Override
    public void awaitSource() {}

    @Override
    public boolean restartEnded() {
        return false;
    }

    @Override
    public boolean needsNewInput() {
        return false;
    }

    @Override
    public Ended close() {
        return new Ended(List.of(), List.of(), false);
    }

    @Override
    public boolean hasStuckProducer() {
        return false;
    }

    @Override
    public Optional<String> overlap(boolean isRepetition) {
        return Optional.empty();
    }
}
