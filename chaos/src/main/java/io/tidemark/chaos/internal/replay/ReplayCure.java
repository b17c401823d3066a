package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.traffic.Aftermath;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.ClientFault;
import java.util.Optional;

/**
 * The cures that a replay prints. Each has conditions that the proxy must have seen, and harm that meets none gets no cure. For each
 * constant, the gallery has a test that applies it to a wrong application.
 */
public enum ReplayCure {
    FINISH_FIRST("wait until the write has succeeded before you commit the offset or mark the work as done."),
    AWAIT_SEND(
            "wait for the result of the send, with send(...).get(), before you commit the offset or mark the work as done."),
    FINISH_ON_REDELIVERY(
            "the record came again, and the application skipped the rest of its work. Mark a record as done only"
                    + " together with its last write, or after it."),
    RETRY(
            "the application went on without another attempt. Check the result of the request, and process the record again"
                    + " after an error."),
    UNLIMITED_RETRIES(
            "the application went on after several failed attempts. Retry without a limit, and commit afterwards."),
    UNLIMITED_RETRIES_IN_SPRING(
            "the application went on after several failed attempts. Give Spring's DefaultErrorHandler a back-off"
                    + " with FixedBackOff.UNLIMITED_ATTEMPTS."),
    UNIQUE_KEY(
            "insert an id from the record under a unique key, in the same database transaction as the other changes. If the"
                    + " key is refused, skip only that transaction."),
    IDEMPOTENCY_KEY(
            "send an id from the record in the header Idempotency-Key, the same in each attempt, and let the service drop a"
                    + " request whose key it has seen."),
    KAFKA_TRANSACTION("write the output and the offsets in one Kafka transaction."),
    STREAMS_GUARANTEE("set processing.guarantee=exactly_once_v2.");

    private final String text;

    ReplayCure(String text) {
        this.text = text;
    }

    /** Returns what follows "Usual cure: ". */
    public String text() {
        return text;
    }

    static Optional<ReplayCure> of(Difference harm, BurstFaults.Injected trial) {
        if (harm.guarantee() == Guarantee.LOST && harm.form() == Difference.Form.MISSING) {
            return ofLoss(trial);
        }
        return harm.form() == Difference.Form.REPEATED && trial.aftermath().isRedone()
                ? ofRepeat(harm.target(), trial.cycle())
                : Optional.empty();
    }

    private static Optional<ReplayCure> ofLoss(BurstFaults.Injected injected) {
        StepFault fault = injected.trial().fault();
        Step step = injected.trial().step();
        WorkCycle cycle = injected.cycle();
        Aftermath seen = injected.aftermath();
        if (fault.kind() == ClientFault.SERVICE_OUTAGE && seen.failures() > 1) {
            // Spring's error handler seeks back, and the container of a transaction has another one.
            boolean isOfHandler = cycle.has(WorkCycle.Trait.SPRING) && seen.isRedone() && !cycle.has(Step.Role.END);
            return Optional.of(isOfHandler ? UNLIMITED_RETRIES_IN_SPRING : UNLIMITED_RETRIES);
        }
        if (injected.trial().isKill() && fault.has(StepFault.Trait.AT_RESPONSE)) {
            return Optional.of(FINISH_ON_REDELIVERY)
                    .filter(cure -> seen.isRedone() && step.role() == Step.Role.SERVICE);
        }
        if (injected.trial().isKill()) {
            return Optional.of(step.isSend() ? AWAIT_SEND : FINISH_FIRST)
                    .filter(cure -> seen.isPassed() && step.isOutput() && !step.isInTransaction());
        }
        boolean isOneError =
                fault.kind() == ClientFault.SERVICE_ERROR || (fault.kind() == ClientFault.FAILED_SEND && step.isSend());
        return Optional.of(RETRY).filter(cure -> isOneError && seen.isPassed() && !injected.isRetried());
    }

    private static Optional<ReplayCure> ofRepeat(Target place, WorkCycle cycle) {
        return switch (place.kind()) {
            case TABLE -> Optional.of(UNIQUE_KEY).filter(cure -> isInserted(place, cycle));
            case REQUESTS -> Optional.of(IDEMPOTENCY_KEY);
            case TOPIC -> ofRepeatedRecord(cycle);
            case OTHER -> Optional.empty();
        };
    }

    private static boolean isInserted(Target table, WorkCycle cycle) {
        StepNames names = new StepNames(cycle.steps());
        return cycle.with(Step.Role.SERVICE).map(names::of).anyMatch(("INSERT " + table.name())::equalsIgnoreCase);
    }

    /** A Kafka transaction beside a database can turn the repeat into a loss, so the application must use only Kafka. */
    private static Optional<ReplayCure> ofRepeatedRecord(WorkCycle cycle) {
        boolean isStreams = cycle.has(WorkCycle.Trait.STREAMS);
        return Optional.of(isStreams ? STREAMS_GUARANTEE : KAFKA_TRANSACTION)
                .filter(cure -> cycle.steps().stream().noneMatch(step -> step.isToService() || step.isInTransaction())
                        && cycle.membership() != WorkCycle.Membership.SHARE
                        && !(isStreams && cycle.has(WorkCycle.Trait.SPRING)));
    }
}
