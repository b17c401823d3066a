package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.injection.Cure.Framework;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Symptoms;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Action;
import io.tidemark.chaos.internal.engine.traffic.Aftermath;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.requests.ClientFault;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the {@link Cure} that a replay prints. Each has conditions that the proxy must have seen, and harm that meets none gets no cure.
 *
 * @param text follows "Usual cure: "
 */
public record ReplayCure(Cure cure, String text) {
    /** @param seen what the proxy has seen, if the cure does not say that itself */
    private static ReplayCure of(String seen, Cure cure, Framework framework) {
        String text = cure.text("", framework, false) + ".";
        return new ReplayCure(
                cure, seen.isEmpty() ? text : seen + ". " + Character.toUpperCase(text.charAt(0)) + text.substring(1));
    }

    static Optional<ReplayCure> of(Difference harm, BurstFaults.Injected injected) {
        return switch (harm.form()) {
            case MISSING -> harm.guarantee() == Guarantee.LOST ? ofLoss(injected) : Optional.empty();
            case REPEATED -> ofRepeat(harm.target(), injected.cycle(), injected.aftermath());
            case OTHER_VALUE -> ofSum(harm.target(), injected.cycle(), injected.aftermath());
            default -> Optional.empty();
        };
    }

    private static Optional<ReplayCure> ofLoss(BurstFaults.Injected injected) {
        StepFault fault = injected.trial().fault();
        Step step = injected.trial().step();
        Aftermath seen = injected.aftermath();
        Framework framework = Framework.of(injected.cycle());
        if (fault.kind() == ClientFault.SERVICE_OUTAGE && seen.failures() > 1) {
            // Spring's error handlers seek back. Without that, the listener has made the attempts itself.
            return Optional.of(of(
                    "the application went on after several failed attempts",
                    Cure.UNLIMITED_RETRIES,
                    seen.isRedone() ? framework : Framework.NONE));
        }
        if (injected.trial().isKill() && fault.has(StepFault.Trait.AT_RESPONSE)) {
            return Optional.of(of(
                            "the record came again, and the application skipped the rest of its work",
                            Cure.COMMIT_LAST,
                            framework))
                    .filter(cure -> seen.isRedone() && step.role() == Step.Role.SERVICE);
        }
        if (injected.trial().isKill()) {
            return Optional.of(
                            step.isSend()
                                    ? of(
                                            "the application did not wait for the send, as send(...).get() does",
                                            Cure.CHECK_SENDS,
                                            framework)
                                    : of(
                                            "the application did not wait until the write had succeeded",
                                            Cure.COMMIT_LAST,
                                            framework))
                    .filter(cure -> seen.isPassed() && step.isOutput() && !step.isInTransaction());
        }
        boolean isFailedSend = fault.kind() == ClientFault.FAILED_SEND && step.isSend();
        return Optional.of(of(
                        "the application went on without another attempt",
                        isFailedSend ? Cure.CHECK_SENDS : Cure.RETRY_AFTER_ERROR,
                        framework))
                .filter(cure -> (isFailedSend || fault.kind() == ClientFault.SERVICE_ERROR)
                        && seen.isPassed()
                        && !injected.isRetried());
    }

    /** Returns the cure that a verdict chooses for a repeat, if it is certain. */
    private static Optional<ReplayCure> ofRepeat(Target place, WorkCycle cycle, Aftermath seen) {
        boolean isTopic = place.kind() == Target.Kind.TOPIC;
        Set<Violation.Trait> traits =
                place.kind() == Target.Kind.REQUESTS ? Set.of(Violation.Trait.OF_REQUEST) : Set.of();
        Cure cure = new Symptoms(Damage.DUPLICATED, isTopic ? place.name() : "", cycle, traits).cureOfRepeat();
        boolean isInGroup = cycle.membership() != WorkCycle.Membership.SHARE;
        boolean isCertain = switch (cure) {
            case UNIQUE_KEY -> hasWrite(cycle.steps(), place, statement -> statement.hasVerb("INSERT"));
            // A Kafka transaction beside a database can turn the repeat into a loss.
            case ONE_TRANSACTION ->
                isInGroup
                        && cycle.steps().stream().noneMatch(step -> step.isToService() || step.isInTransaction())
                        && !(cycle.has(WorkCycle.Trait.STREAMS) && cycle.has(WorkCycle.Trait.SPRING));
            case OFFSETS_IN_TRANSACTION -> isInGroup && cycle.outputs().anyMatch(step -> step.writes(place.name()));
            default -> cure == Cure.IDEMPOTENCY_HEADER || cure == Cure.READ_COMMITTED_LATER;
        };
        // A later stage may commit its own offsets before the input comes again.
        boolean hasComeAgain = cure == Cure.READ_COMMITTED_LATER ? !seen.isPassed() : seen.isRedone();
        return Optional.of(of("", cure, Framework.of(cycle))).filter(any -> isCertain && hasComeAgain);
    }

    /** Returns the cure for a value that the application has computed twice from the stored one. */
    private static Optional<ReplayCure> ofSum(Target place, WorkCycle cycle, Aftermath seen) {
        if (place.kind() != Target.Kind.TABLE) {
            return Optional.empty();
        }
        if (hasWrite(seen.rewrites(), place, Action.Statement::adds)) {
            return Optional.of(of("", Cure.UNIQUE_KEY, Framework.NONE));
        }
        List<Step> afterRead = cycle.steps().stream()
                .dropWhile(step -> !step.reads(place.name()))
                .filter(seen.rewrites()::contains)
                .toList();
        String twice =
                "the record came again, and the application read the value and wrote it back once more, which no lock or version prevents";
        return Optional.of(of(twice, Cure.UNIQUE_KEY, Framework.NONE))
                .filter(cure -> hasWrite(afterRead, place, any -> true));
    }

    private static boolean hasWrite(Collection<Step> steps, Target place, Predicate<Action.Statement> matches) {
        return steps.stream()
                .anyMatch(step -> step.writes(place.name())
                        && step.action() instanceof Action.Statement statement
                        && matches.test(statement));
    }
}
