package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.report.Progress;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.described.Observation.Background;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.numbered.trials.Trials;
import io.tidemark.chaos.internal.numbered.trials.TwinCheck;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Checker;
import io.tidemark.chaos.internal.numbered.twins.History;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** One verdict on a model. It connects the judge's own loop, trials and checker to an application in virtual time. */
final class ModelRun {
    private static final Pattern LINE = Pattern.compile("\\.allowing\\(\"([^\"]*)\"\\)");

    /** Checking a whole history once more takes a third of the time of its run, and so does going on after a finding. */
    private static final int ONE_IN = 4;

    private final Design design;
    private final ModelSubject subject;
    private final Allowances allowances;
    private final RunState run;
    private final OutputCheck check;

    private ModelRun(Design design, Application form, boolean isDescribed, Policy policy, Progress progress) {
        FaultSelection selection =
                new FaultSelection(design.faults(), OptionalInt.empty(), "", "", design.seed() % ONE_IN != 1);
        List<OutputCheck> checks = new ArrayList<>();
        this.design = design;
        this.subject = new ModelSubject(form, design.seed(), Rounds.ofSeed(design.seed()), isDescribed);
        this.allowances = new Allowances(Set.of(), form.repeatableTopics(), false, form.flush() == Flush.WINDOW);
        this.run = new RunState(
                new RunState.Terms(
                        policy, selection, Timeouts.DEFAULT_PATIENCE, design.seed(), isDescribed, false, false),
                subject,
                checks,
                progress,
                RunOutput.withoutLogs(() -> Secrets.UNKNOWN));
        this.check = isDescribed ? new ModelOutput(run, new ModelDescription(form, subject.backend)) : new Check();
        checks.add(check);
    }

    static Judgement judge(Call call, Design design, Application form, Set<String> allowed, Tally tally) {
        try (Progress silent = new Progress("ExactlyOnce", List::of, line -> {})) {
            ModelRun run = new ModelRun(design, form, call == Call.DESCRIBED, new Policy(allowed), silent);
            Judgement judgement = run.judgementOf(run.verify());
            int faults = run.subject.backend.network.triggered();
            if (judgement.passes() && faults == 0) {
                throw new IllegalStateException("The verdict passes, but no fault has met the model");
            }
            tally.add(Tally.Count.TRIGGERED_FAULTS, faults);
            return judgement;
        }
    }

    private Report verify() {
        check.open();
        boolean isComplete = !run.isBroken();
        if (isComplete) {
            subject.sendBatch();
            isComplete = run.backlog.measureLatency() && run.backlog.awaitEmpty();
        }

        run.causes.blame(run.causes::withoutTrial);
        Trials trials = new Trials(run, new ModelInjector(subject, run.backlog, design.seed()));
        isComplete =
                run.resumption.goOn(isComplete || run.backlog.hasCaughtUp()) && trials.run() && check.runOwnTrials();
        run.resumption.awaitEnd(isComplete);
        subject.stop();
        run.backlog.size();
        List<Violation> last = check.finish(run.backlog.inputs(), Background.NONE).stream()
                .filter(run.supervisor::isProven)
                .toList();
        if (design.seed() % ONE_IN == 0 && check instanceof Check twins) {
            twins.requireSameResultFromHistory();
        }
        return run.coverage.report("", subject.kills(), subject.kills(), run.resumption.all(last));
    }

    private Judgement judgementOf(Report report) {
        Set<String> lines = new TreeSet<>();
        report.questions().forEach(question -> lines.add(question.difference()));
        report.violations().stream()
                .flatMap(one -> one.places().stream())
                .flatMap(line -> LINE.matcher(line).results())
                .forEach(line -> lines.add(line.group(1)));
        String text = report.conclusion() + " after " + subject.nowMs() / 1000 + " s"
                + "\n    trials: "
                + report.trials().stream()
                        .map(one -> one.name() + ": " + one.outcome() + " after "
                                + one.time().toSeconds() + " s")
                        .toList()
                + "\n    findings: "
                + report.violations().stream()
                        .limit(5)
                        .map(one -> one.number() + " " + one.what())
                        .toList()
                + "\n    lines: " + lines
                + "\n    compared: " + report.compared()
                + "\n    gaps: "
                + report.gaps().stream()
                        .map(gap -> gap.what() + ": " + gap.why())
                        .toList();
        return new Judgement(
                report.conclusion(),
                lines,
                !run.isBroken() && report.violations().isEmpty(),
                text,
                subject.oracle.harm(report.passes()));
    }

    private final class Check extends TwinCheck {
        Check() {
            super(ModelRun.this.run, ModelRun.this.subject, allowances);
        }

        void requireSameResultFromHistory() {
            if (recorder.model().isPresent()) {
                History history = recorder.history(subject.last());
                if (!recorder.assessAll(subject.last())
                        .equals(new Checker(history.baseline(), allowances, run.coverage.policy()).check(history))) {
                    throw new IllegalStateException(
                            "The history alone gives another result than the checker that has followed the run");
                }
            }
        }
    }
}
