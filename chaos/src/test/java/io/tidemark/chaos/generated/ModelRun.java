package io.tidemark.chaos.generated;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.generated.Application.Work;
import io.tidemark.chaos.judge.effects.Accounting;
import io.tidemark.chaos.judge.effects.Allowances;
import io.tidemark.chaos.judge.effects.Assessment;
import io.tidemark.chaos.judge.effects.Checker;
import io.tidemark.chaos.judge.effects.Deviation;
import io.tidemark.chaos.judge.effects.History;
import io.tidemark.chaos.judge.effects.Model;
import io.tidemark.chaos.judge.effects.Preconditions;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.record.Confirmation;
import io.tidemark.chaos.judge.record.Recorder;
import io.tidemark.chaos.judge.record.SecondDelivery;
import io.tidemark.chaos.judge.record.Subject;
import io.tidemark.chaos.judge.recover.Decision;
import io.tidemark.chaos.judge.recover.Diagnosis;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.recover.Precedents;
import io.tidemark.chaos.judge.recover.Recovery;
import io.tidemark.chaos.judge.recover.Timeouts;
import io.tidemark.chaos.judge.recover.Uncommitted;
import io.tidemark.chaos.judge.report.Coverage;
import io.tidemark.chaos.judge.report.Policy;
import io.tidemark.chaos.judge.report.Question;
import io.tidemark.chaos.judge.report.Report;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * One strict verdict on a model. The judge's own code records, waits, restarts, checks and accounts. This class stands in for
 * {@code judge.drive}, and calls that code in the same order.
 */
final class ModelRun {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Checking a whole history once more takes a third of the time of its run. */
    private static final int ONE_CHECKED_ANEW_IN = 4;

    private final Design design;
    private final Application application;
    private final ModelSubject subject;
    private final Allowances allowances;
    private final Policy policy;
    private final Coverage coverage;
    private final Recorder recorder;
    private final Confirmation confirmation;
    private final Precedents precedents = new Precedents();
    private final SplittableRandom random;
    private Duration latency = Duration.ZERO;
    private String fault = "";
    private int faults;
    private boolean hasRestartedInDoubt;
    private boolean hasGivenUp;
    private boolean isSingle;
    private Optional<Snapshot> assessed = Optional.empty();
    private Assessment assessment = Assessment.NONE;

    private ModelRun(Design design, Application application, Set<String> allowed) {
        this.design = design;
        this.application = application;
        this.subject = new ModelSubject(application, design.seed());
        this.allowances =
                new Allowances(Set.of(), application.repeatableTopics(), false, application.flush() == Flush.WINDOW);
        this.policy = new Policy(true, allowed);
        this.coverage = new Coverage(policy);
        this.recorder = new Recorder(subject, allowances, policy, PATIENCE);
        this.confirmation = new Confirmation(recorder, Runnable::run);
        this.random = new SplittableRandom(design.seed());
    }

    static Judgement verify(Design design, Application form, Set<String> allowed) {
        ModelRun run = new ModelRun(design, form, allowed);
        return run.finish(run.learn() && run.runTrials());
    }

    private boolean learn() {
        if (!recorder.warmUp(() -> {})) {
            return giveUp("no effect was seen");
        }
        recorder.learn();
        Preconditions preconditions = new Preconditions(recorder.model().orElseThrow());
        if (!preconditions.whyNothingIsCompared(policy).isEmpty()) {
            return giveUp(preconditions.whyNothingIsCompared(policy));
        }
        if (!preconditions.questions().stream().allMatch(one -> policy.allows(one.difference()))) {
            return giveUp("no fault was tried");
        }
        long sentMs = subject.nowMs();
        subject.send(Rounds.SIZE);
        awaitEffects();
        latency = Duration.ofMillis(subject.nowMs() - sentMs);
        return endTrial();
    }

    private boolean giveUp(String why) {
        hasGivenUp = true;
        coverage.notShown(why);
        return false;
    }

    /** Returns false if the trials have ended early. */
    private boolean runTrials() {
        ModelNetwork network = subject.backend.network;
        for (ModelNetwork.Fault next : network.faults(design.faults(), application.flush() != Flush.AT_ONCE)) {
            fault = next.toString();
            faults++;
            if (next.kind() != ClientFault.KILL) {
                subject.beginErrors();
            }
            Model model = recorder.model().orElseThrow();
            if ((!model.hasOnlyLastValues() && !runTrial(next, false))
                    || (model.hasLastValues() && !runTrial(next, true))) {
                return false;
            }
        }
        SecondDelivery second = new SecondDelivery(recorder);
        if (second.isNeeded() && design.faults().contains(ClientFault.KILL)) {
            fault = "a second delivery";
            faults += second.run();
            subject.closeWindows();
            return endTrial();
        }
        return true;
    }

    private boolean runTrial(ModelNetwork.Fault next, boolean withSingleInput) {
        ModelNetwork network = subject.backend.network;
        isSingle = withSingleInput;
        boolean isOfAPoll = application.booksTogether() || next.step().peer() == ModelNetwork.Peer.GROUP;
        int requests = application.flush() == Flush.AT_ONCE ? (isOfAPoll ? 2 : Rounds.SIZE) : (isOfAPoll ? 1 : 3);
        network.arm(next, isSingle ? 0 : random.nextInt(requests));
        subject.send(isSingle ? 1 : Rounds.SIZE);
        subject.await(PATIENCE, () -> !network.isArmed() || subject.commits() == Subject.Commits.ALL);
        network.disarm();
        if (next.kind() != ClientFault.KILL && random.nextBoolean()) {
            sendMore();
        }
        subject.closeWindows();
        return endTrial();
    }

    private void sendMore() {
        if (!isSingle && !recorder.model().orElseThrow().isAllOverwritten() && application.work() != Work.OVERWRITE) {
            subject.send(Rounds.SIZE);
        }
    }

    /** Returns false if no further trial can follow. */
    private boolean endTrial() {
        if (awaitEffects()) {
            subject.await(
                    Timing.REBALANCE.plus(latency.multipliedBy(2)), () -> subject.commits() == Subject.Commits.ALL);
            awaitEffects();
        }
        confirmation.endTrial(faults > 0, () -> {
            assessed = Optional.empty();
            awaitEffects();
        });
        assessed = Optional.empty();
        if (!assess().end().isEmpty()) {
            return giveUp(assessment.end());
        }
        if (hasRestartedInDoubt && assessment.findings().isEmpty()) {
            coverage.ask(new Question(
                    "a restart after " + fault, "the output came when the test restarted the application", ""));
        }
        hasRestartedInDoubt = false;
        return assessment.findings().isEmpty();
    }

    private Assessment assess() {
        Snapshot now = subject.look();
        if (assessed.filter(last -> last == now).isEmpty()) {
            assessed = Optional.of(now);
            assessment = recorder.assess(now);
        }
        return assessment;
    }

    /** Returns false if effects stay missing. */
    private boolean awaitEffects() {
        // A look at an application that is sending requests would only cost time.
        subject.await(Timeouts.QUIET, subject::isConsumed);
        Recovery recovery = new Recovery(new Timeouts(PATIENCE, latency, false, true), fault, precedents, nowNanos());
        subject.await(Duration.ofDays(1), () -> {
            boolean hasChanged = assessed.filter(last -> last == subject.look()).isEmpty();
            int missing = assess().outstanding();
            return missing == 0
                    || isInVain(recovery, new Look(missing, subject.backend.network.requests(), hasChanged));
        });
        return assessment.outstanding() == 0;
    }

    private boolean isInVain(Recovery recovery, Look look) {
        Decision decision = recovery.onLook(look, nowNanos());
        if (decision == Decision.DIAGNOSE) {
            decision = recovery.onDiagnosis(diagnose());
        }
        switch (decision) {
            case WAIT, DIAGNOSE -> {}
            case EXAMINE -> {
                return confirmation.isDue(faults > 0);
            }
            case SEND_MORE -> sendMore();
            case RESTART, RESTART_IN_DOUBT, RESTART_ALL, RESTART_FINISHED -> {
                hasRestartedInDoubt |= decision == Decision.RESTART_IN_DOUBT;
                subject.restart();
            }
            case GIVE_UP, GIVE_UP_UNPROVEN -> {
                return true;
            }
        }
        return false;
    }

    private Diagnosis diagnose() {
        Set<Diagnosis.Fact> facts = EnumSet.noneOf(Diagnosis.Fact.class);
        if (subject.isDisturbed()) {
            facts.add(Diagnosis.Fact.DISTURBED);
        }
        if (subject.isAtRest()) {
            facts.add(Diagnosis.Fact.AT_REST);
        }
        ModelBackend kafka = subject.backend;
        if (kafka.committed == kafka.position
                || !new Uncommitted(kafka.committed, false, -1, false, false).mayBeDropped()) {
            facts.add(Diagnosis.Fact.RESTART_HIDES_NOTHING);
        }
        return new Diagnosis(facts);
    }

    private long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(subject.nowMs());
    }

    private Judgement finish(boolean hasTriedAll) {
        subject.stop();
        List<Deviation> findings = recorder.model()
                .map(this::account)
                .filter(last -> !hasGivenUp)
                .map(Assessment::findings)
                .orElse(List.of());
        Report report = coverage.report("", subject.kills(), subject.kills(), List.of());
        Conclusion conclusion = report.conclusion(!findings.isEmpty(), faults > 0);
        Set<String> lines = new TreeSet<>();
        report.questions().forEach(question -> lines.add(question.difference()));
        findings.stream()
                .map(Deviation::doubt)
                .filter(Objects::nonNull)
                .forEach(doubt -> lines.add(doubt.difference()));
        String text = conclusion + " after " + faults + " faults, the last being " + fault
                + "\n    findings: "
                + findings.stream().limit(5).map(Deviation::sentence).toList()
                + "\n    lines: " + lines
                + "\n    compared: " + report.compared()
                + "\n    gaps: "
                + report.gaps().stream()
                        .map(gap -> gap.what() + ": " + gap.why())
                        .toList();
        return new Judgement(conclusion, lines, hasTriedAll, text, subject.oracle.harm(Judgement.passes(conclusion)));
    }

    private Assessment account(Model model) {
        Snapshot now = subject.lookClosely();
        History history = recorder.history(now);
        Assessment last = recorder.assess(now);
        if (design.seed() % ONE_CHECKED_ANEW_IN == 0 && !last.equals(Checker.check(history, allowances, policy))) {
            throw new IllegalStateException(
                    "The history alone gives another result than the checker that has followed the run, for "
                            + application);
        }
        new Accounting(model, history, last, coverage).report();
        return last;
    }
}
