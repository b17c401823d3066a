package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.described.OutputFormat;
import io.tidemark.chaos.internal.numbered.recording.Confirmation;
import io.tidemark.chaos.internal.numbered.recording.Recorder;
import io.tidemark.chaos.internal.numbered.recording.Subject;
import io.tidemark.chaos.internal.numbered.twins.Accounting;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Assessment;
import io.tidemark.chaos.internal.numbered.twins.Deviation;
import io.tidemark.chaos.internal.numbered.twins.History;
import io.tidemark.chaos.internal.numbered.twins.Model;
import io.tidemark.chaos.internal.numbered.twins.Preconditions;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import io.tidemark.internal.support.text.RecordText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Lets a run without a description of the output record a history, and reports what the checker concludes from it. */
public class TwinCheck implements OutputCheck {
    protected final Recorder recorder;
    protected final RunState run;
    private final Subject subject;
    private final Confirmation confirmation;
    private Assessment assessment = Assessment.NONE;

    /** The findings of the inputs that are written off. They stay if the run gives up later. */
    private List<Deviation> writtenOff = List.of();

    /** True if the trials could show nothing. */
    private boolean hasGivenUp;

    public TwinCheck(RunState run, Subject subject, Allowances allowances) {
        this.run = run;
        this.subject = subject;
        this.recorder = new Recorder(subject, allowances, run.terms.policy(), run.terms.patience());
        this.confirmation = new Confirmation(recorder, this::learnAgain);
    }

    /** Records the baseline, before the script and the trials. */
    @Override
    public void open() {
        if (!warmUp()) {
            giveUp(whyNoEffect());
            return;
        }
        learn();
        onLearned();
        tellQuestions();
    }

    /** Sends the first round. Returns false if it has no effect. */
    protected boolean warmUp() {
        return recorder.warmUp(() -> {});
    }

    protected void learn() {
        recorder.learn();
    }

    protected String whyNoEffect() {
        return "no effect was seen: the application has changed no topic, table or"
                + " service that the test can read. Check that it accepts the input, and"
                + " that it reaches its services through the proxy";
    }

    /** Returns sentences that may explain why the first inputs have not had usual effects. */
    protected Stream<String> suspicions() {
        return Stream.empty();
    }

    /** Prints the questions that the baseline raises, so that nobody has to wait for the trials to answer them. */
    private void tellQuestions() {
        Policy policy = run.terms.policy();
        if (model().isPresent()) {
            Coverage soFar = new Coverage(policy);
            new Accounting(model().get(), recorder.history(subject.last()), Assessment.NONE, soFar).report();
            soFar.report("", 0, 0, List.of())
                    .questions()
                    .forEach(one ->
                            run.tell("open so far: " + one.seen() + ". " + one.text() + " If so, add " + one.line()));
        }
    }

    private void refuse(String why) {
        giveUp(why);
        String evidence = suspicions().collect(Collectors.joining(" "));
        if (!evidence.isEmpty()) {
            run.coverage.notShown(evidence);
        }
    }

    private void learnAgain(Runnable learn) {
        boolean hadTotals = run.hasFaults() && model().filter(Model::hasTotals).isPresent();
        subject.learnAgain(learn);
        onLearned();
        if (hadTotals) {
            run.coverage.ask(new Question(
                    "totals that were learned again after a fault",
                    "some effects of the first input came only after a fault, so the totals of the trials up to then were not compared",
                    "To compare them, shorten the application's timers in the test. May they go unchecked?"));
        }
    }

    private void onLearned() {
        Model model = recorder.model().orElseThrow();
        subject.onLearned(model);
        Policy policy = run.terms.policy();
        Preconditions preconditions = new Preconditions(model);
        if (subject.isUndecodable()) {
            giveUp("no fault was tried, because the test cannot decode some values");
        } else if (!preconditions.whyNothingIsCompared(policy).isEmpty()) {
            refuse(preconditions.whyNothingIsCompared(policy));
        } else if (!preconditions.questions().stream().allMatch(one -> policy.allows(one.difference()))) {
            refuse("no fault was tried, because the undisturbed input may not show the usual work of the application");
        }
        run.backlog.compare();
    }

    private void giveUp(String why) {
        hasGivenUp = true;
        assessment = Assessment.NONE;
        run.giveUp(why);
    }

    protected final Optional<Model> model() {
        return recorder.model().filter(known -> !hasGivenUp);
    }

    @Override
    public boolean runOwnTrials() {
        return model().isEmpty() || new RedeliveryTrial(run).run(recorder);
    }

    @Override
    public Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        return Stream.of(record.value(), record.key())
                .flatMap(content -> OutputFormat.allNumbers(RecordText.shown(content)).stream());
    }

    @Override
    public boolean read() {
        return subject.read();
    }

    @Override
    public Set<Long> numbers() {
        return model().map(known -> known.numbers(subject.last())).orElse(Set.of());
    }

    @Override
    public Set<Long> allowedRepeats() {
        return model().map(known -> known.allowedRepeats(subject.last())).orElse(Set.of());
    }

    @Override
    public boolean isLearning() {
        return recorder.model().isEmpty() && !hasGivenUp;
    }

    @Override
    public int setAside() {
        return assessment.setAside().size();
    }

    @Override
    public int compare(List<Input> inputs) {
        subject.onInput(inputs);
        if (model().isEmpty()) {
            return run.isBroken() || count(false) > 0 ? 0 : 1;
        }
        take(recorder.assessAll(subject.last()));
        return assessment.outstanding();
    }

    private void take(Assessment all) {
        assessment = recorder.withoutWrittenOff(all);
        if (all.end().isEmpty()) {
            writtenOff = all.findings().stream().filter(recorder::isWrittenOff).toList();
        }
    }

    @Override
    public boolean canWriteOff() {
        return model().isPresent();
    }

    @Override
    public void writeOff() {
        confirmation.writeOff();
    }

    @Override
    public Set<Long> stillLacking() {
        return writtenOff.stream()
                .filter(one -> one.isUnfinished() && one.input() != null)
                .map(Deviation::number)
                .collect(Collectors.toSet());
    }

    @Override
    public Exhibit exhibit(Violation violation) {
        return subject.last().samples().stream()
                .filter(sample ->
                        sample.input().number() == violation.number() && violation.damage() != Damage.ABORTED_VISIBLE)
                .flatMap(sample -> Stream.concat(writtenOff.stream(), assessment.findings().stream())
                        .filter(one ->
                                one.number() == violation.number() && one.what().equals(violation.what()))
                        .map(one -> recorder.model().orElseThrow().exhibit(one.place(), sample)))
                .findFirst()
                .orElse(Exhibit.NONE);
    }

    private EffectViolations translation(Observation.Background background) {
        List<String> written = subject.last().places().values().stream()
                .filter(place -> !place.effects().isEmpty())
                .map(Place::name)
                .toList();
        return new EffectViolations(
                subject.last(), background, written.size() == 1 ? written.getFirst() : "", run.terms.policy());
    }

    private boolean isDisturbed() {
        return run.hasFaults()
                || (subject.application().readsUncommitted()
                        && run.backlog.inputs().stream().anyMatch(input -> input.fate() == InputFate.ABORTED));
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        return model().isPresent() && (subject.isUndecodable() || confirmation.isDue(isDisturbed()));
    }

    @Override
    public void confirm() {
        if (model().isPresent() && subject.isUndecodable()) {
            giveUp("the trials have ended early, because the test cannot decode some values");
        }
        if (model().isPresent()) {
            confirmation.endTrial(isDisturbed(), () -> {
                run.backlog.compare();
                run.backlog.awaitEmpty();
            });
            run.backlog.compare();
            assessment.doubted().stream()
                    .filter(one -> run.hasFaults())
                    .forEach(one -> Optional.ofNullable(one.doubt())
                            .ifPresent(doubt -> run.coverage.notice(doubt.nameIn(run.terms.policy()), one.number())));
            if (!assessment.end().isEmpty()) {
                giveUp(assessment.end());
            }
        }
    }

    @Override
    public boolean writesOutput(Step step) {
        return step.isOutput();
    }

    /** Returns true if no table has a trace of a missing input, and no total could. */
    @Override
    public boolean leavesNoTrace() {
        Model known = model().orElse(null);
        if (known == null || known.hasTotals()) {
            return false;
        }
        Snapshot now = subject.last();
        Set<Long> traces = now.places().values().stream()
                .filter(place -> place.kind() == Place.Kind.TABLE)
                .flatMap(table -> known.numbersIn(table, now).stream())
                .collect(Collectors.toSet());
        return assessment.findings().stream().allMatch(one -> one.input() != null && !traces.contains(one.number()));
    }

    @Override
    public List<Violation> violations() {
        return violations(Observation.Background.NONE);
    }

    private List<Violation> violations(Observation.Background background) {
        return assessment.findings().stream()
                // What is only missing proves nothing if the application has not had its turn.
                .filter(one -> one.isFinal() || !run.supervisor.isUnproven())
                .map(translation(background)::of)
                .toList();
    }

    @Override
    public boolean isAggregation() {
        return model().filter(Model::isAggregation).isPresent();
    }

    @Override
    public boolean laterRecordsCover() {
        return model().filter(Model::isAllOverwritten).isPresent();
    }

    @Override
    public boolean laterRecordsCoverAPart() {
        return model().filter(Model::isPartlyOverwritten).isPresent();
    }

    @Override
    public List<Violation> finish(List<Input> inputs, Observation.Background background) {
        subject.onInput(inputs);
        // Other questions about undecoded values would offer waivers that hide too much.
        recorder.model().filter(known -> !subject.isUndecodable()).ifPresent(model -> {
            History history = recorder.history(subject.last());
            Assessment last = recorder.assessAll(subject.last());
            last.doubted().stream()
                    .filter(one ->
                            one.damage() == Damage.DUPLICATED && one.place().kind() == Place.Kind.REQUESTS)
                    .flatMap(one -> Stream.ofNullable(one.doubt()))
                    .forEach(doubt -> run.coverage.advise(
                            doubt.nameIn(run.terms.policy()), Cure.IDEMPOTENCY_HEADER.text("", false)));
            new Accounting(model, history, last, run.coverage).report();
            model.reportPlaces(run.coverage);
            if (!hasGivenUp) {
                take(last);
            }
        });
        reportLimits();
        run.coverage.notChecked(
                "mistakes that happen without a fault too, and the order of effects",
                "the effects are only compared with those of input without a fault. To check content and"
                        + " order, describe the output with to(...), toSink(...) or expect(...)");
        return Stream.concat(writtenOff.stream().map(translation(background)::of), violations(background).stream())
                .toList();
    }

    /** Reports what could not be read. */
    protected void reportLimits() {}

    @Override
    public int count(boolean ofAborted) {
        Snapshot now = subject.last();
        return ofAborted
                ? 0
                : recorder.model()
                        .map(model -> model.countOfEffects(now))
                        .orElseGet(() -> now.places().values().stream()
                                .mapToInt(place -> place.effects().size())
                                .sum());
    }
}
