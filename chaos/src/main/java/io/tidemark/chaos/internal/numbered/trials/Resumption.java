package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.chaos.internal.engine.report.ReportText;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.numbered.described.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a run go on after a finding. It writes off the input so far, and checks that further input without a fault comes out
 * right. So each later finding belongs to its own trial.
 */
public final class Resumption {
    private static final String STOP = "tidemark.verdict.fail.fast";
    private static final String ENDED = "the run had already ended";

    private final RunState run;
    private final boolean stopsBySetting = BooleanSetting.parse(STOP, System.getProperty(STOP, "false"));
    private final List<Harm> harms = new ArrayList<>();
    private final Set<String> told = new HashSet<>();
    private Set<Long> writtenOff = Set.of();
    private String whyEnded = "";

    /**
     * What one trial has done.
     *
     * @param rest for how long its missing output may still come
     */
    private record Harm(List<Violation> violations, long sinceMs, Duration rest) {
        Stream<Violation> lacking() {
            return violations.stream().filter(one -> one.isOfOneInput() && one.isLack());
        }
    }

    Resumption(RunState run) {
        this.run = run;
    }

    /**
     * Called after each trial. Returns false if output stays missing and is not written off.
     *
     * @param isComplete false if output is missing
     */
    public boolean goOn(boolean isComplete) {
        if (!run.isBroken() || !whyEnded.isEmpty()) {
            return isComplete;
        }
        List<Violation> found = run.backlog.violations().stream()
                .flatMap(one -> run.coverage.causeOf(one).map(cause -> one.explained(cause, List.of())).stream())
                .toList();
        keep(found);
        whyEnded = obstacle(found);
        if (!whyEnded.isEmpty()) {
            return isComplete;
        }
        found.stream()
                .sorted(Comparator.comparing(one -> !one.isOfOneInput()))
                .filter(one -> told.add(one.cause().mistake()))
                .forEach(this::tell);
        run.progress.doing("checking that the application works again after "
                + run.coverage.trials().size() + " trials, of which " + (harms.size() + 1)
                + " had findings");
        found.stream().filter(one -> !one.isOfOneInput()).forEach(run.coverage::forget);
        Duration rest = writeOff() ? run.terms.patience() : Duration.ZERO;
        harms.add(new Harm(found, run.application.time().nowMs(), rest));
        run.resume();
        // Checks twice, because the first records may still show what the fault has made the application forget.
        if (works() || (run.backlog.isPastInput() && worksAfterRestart())) {
            return true;
        }
        run.markBroken();
        whyEnded = "after the last finding, the output was wrong without a fault too";
        return false;
    }

    private void keep(List<Violation> found) {
        List<Violation> all = Stream.concat(harms.stream().flatMap(harm -> harm.violations().stream()), found.stream())
                .toList();
        if (!all.isEmpty()) {
            run.output.keep(run.coverage.soFar(all));
        }
    }

    private String obstacle(List<Violation> found) {
        if (run.terms.selection().stopsAtFinding()) {
            return "the test has set stopAtFirstFinding()";
        }
        if (stopsBySetting) {
            return STOP + " is set";
        }
        if (run.hasGivenUp() || found.isEmpty()) {
            return ENDED;
        }
        if (!run.hasFaults()
                && found.stream().anyMatch(one -> one.cause().trial().isEmpty())) {
            return "the output is wrong without a fault";
        }
        if (run.backlog.any(check -> !check.canWriteOff())) {
            return "the final values of an aggregation stay wrong after a finding";
        }
        return found.stream().anyMatch(one -> one.damage() == Damage.UNPROCESSED) && !run.backlog.isPastInput()
                ? "the application does not get past the records of the last finding"
                : "";
    }

    private boolean writeOff() {
        boolean wasCutShort = run.backlog.writeOff();
        writtenOff =
                run.backlog.inputs().stream().map(Observation.Input::number).collect(Collectors.toSet());
        return wasCutShort;
    }

    /** The fault may have left an instance in a state that only a restart ends. The run has failed already, so that hides nothing. */
    private boolean worksAfterRestart() {
        run.application.restart(RecoveryDecision.RESTART_IN_DOUBT);
        return works();
    }

    private boolean works() {
        run.application.sendBatch();
        boolean isRight = run.backlog.awaitEmpty() && run.backlog.violations().isEmpty();
        run.supervisor.conclude(false);
        if (!isRight) {
            writeOff();
        }
        return isRight;
    }

    /** Prints a finding with its cause and its cure at once. */
    private void tell(Violation one) {
        Cause cause = one.cause();
        run.tell(ReportText.sentence(one) + "."
                + (cause.when().isEmpty() ? "" : " It " + cause.when() + ".")
                + (cause.cure().isEmpty() ? "" : " Usual cure: " + cause.cure() + ".")
                + " The run goes on.");
    }

    /** Returns why the remaining trials were left out. */
    public String whyEnded() {
        return run.hasResumed() && run.hasGivenUp() ? run.whyGivenUp() : whyEnded.isEmpty() ? ENDED : whyEnded;
    }

    /**
     * Waits for the last output, and for what has been written off.
     *
     * @param isComplete false if output has stayed missing already
     * @return false if output stays missing
     */
    public boolean awaitEnd(boolean isComplete) {
        boolean hasAll = run.backlog.awaitEnd(isComplete);
        awaitLateOutput();
        return hasAll;
    }

    /** Waits until each cause has a violation that no patience could mend, or has none left. */
    private void awaitLateOutput() {
        if (!harms.isEmpty()) {
            run.progress.doing("giving missing output the rest of its patience(...)");
            run.application.time().until(this::isEachCauseProven);
        }
    }

    private boolean isEachCauseProven() {
        Set<Long> lacking = run.backlog.stillLacking();
        Map<String, Boolean> proven = new HashMap<>();
        for (Harm harm : harms) {
            harm.lacking()
                    .filter(one -> lacking.contains(one.number()))
                    .forEach(one -> proven.merge(
                            one.cause().mistake(),
                            run.application.time().hasPassed(harm.rest(), harm.sinceMs()),
                            Boolean::logicalOr));
        }
        return !proven.containsValue(false);
    }

    /**
     * Returns the violations of the whole run.
     *
     * @param last those that the output has at the end, without the totals that were written off
     */
    public List<Violation> all(List<Violation> last) {
        // Leaves out what went wrong while the application recovered from a finding, and has no cause of its own.
        List<Violation> all = new ArrayList<>(last.stream()
                .filter(one -> !writtenOff.contains(one.number())
                        || run.coverage.causeOf(one).isPresent())
                .toList());
        Set<Long> wrong = all.stream().map(Violation::number).collect(Collectors.toSet());
        // Keeps only the totals from before the first late output, which was missing in one trial and too much in
        // another.
        List<Harm> timely = harms.stream()
                .takeWhile(harm -> harm.lacking().allMatch(one -> wrong.contains(one.number())))
                .toList();
        if (timely.size() < harms.size()) {
            all.removeIf(one -> !one.isOfOneInput());
        }
        timely.forEach(harm ->
                harm.violations().stream().filter(one -> !one.isOfOneInput()).forEach(all::add));
        harms.stream()
                .skip(timely.size())
                .filter(harm ->
                        harm.violations().stream().noneMatch(one -> one.isOfOneInput() && wrong.contains(one.number())))
                .forEach(harm -> run.coverage.cameLate(
                        harm.violations().getFirst().cause().trial()));
        return all;
    }
}
