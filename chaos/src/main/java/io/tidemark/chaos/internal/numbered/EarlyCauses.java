package io.tidemark.chaos.internal.numbered;

import io.tidemark.ClusterAccount;
import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Symptoms;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.internal.nodes.account.Seek;
import java.util.List;

/** Says why a described output is wrong before any fault. That is often a mistake in the test. */
record EarlyCauses(LiveApplication live, RunState run) {
    /** Returns the cause of a violation that no trial has caused. */
    Cause of(Violation violation) {
        if (violation.damage() == Damage.ABORTED_VISIBLE || run.hasFaults() || live.test.effects() != null) {
            return run.causes.withoutTrial(violation);
        }
        if (violation.damage() == Damage.DUPLICATED && wasDeliveredAgain(violation.number())) {
            Symptoms seen = run.causes.symptomsOf(violation);
            return Cause.withoutTrial(
                    "appeared before the first fault, when Kafka delivered the record again, as it does in a rebalance while instances start",
                    // A run that has ended before the steps were learned cannot choose a cure.
                    seen.cycle().steps().isEmpty() ? "" : StepFaults.newMember().cure(seen));
        }
        return Cause.withoutTrial(
                "appeared without any fault, so the test may expect an output that the application is not meant to write",
                switch (violation.damage()) {
                    case LOST, UNPROCESSED -> cureOfMissing(violation.number());
                    case DUPLICATED ->
                        "if the application writes several outputs for one record, say so with outputs(...)";
                    case REORDERED -> Cure.ONE_AT_A_TIME.text("", false);
                    case WRONG_VALUE ->
                        live.input.acknowledged().stream().anyMatch(one -> one.fate() == InputFate.ABORTED)
                                ? run.causes.cureOfAbortedInput()
                                : "";
                    default -> "";
                });
    }

    private boolean wasDeliveredAgain(long number) {
        return live.input.traceOf(number, "").stream()
                        .filter(one -> one.kind() == Moment.Kind.DELIVERED)
                        .count()
                > 1;
    }

    private String cureOfMissing(long number) {
        if (live.test.source() != null || !live.traffic.gateways().isUsed()) {
            return "";
        }
        if (!live.input.traceOf(number, "").isEmpty()) {
            return run.backlog.any(OutputCheck::hasOutput)
                    ? "if the application drops such records on purpose, say so with outputs(...)"
                    : "";
        }
        if (live.test.inputs().stream().noneMatch(live.traffic.topics()::isRead)) {
            return "the application has never fetched from " + live.test.inputs()
                    + ". Pass the topic that it reads to from(...)";
        }
        return "the record was never delivered to the application. "
                + (mayHaveBegunAtTheEnd()
                        ? "Set auto.offset.reset=earliest, so that a new group reads the records that were sent before it joined"
                        : "Look for a partition that stays paused, or a consumer that has stopped polling");
    }

    private boolean mayHaveBegunAtTheEnd() {
        List<Seek.Origin> starts = ClusterAccount.of(live.test.cluster()).seeks().stream()
                .filter(seek -> live.test.inputs().contains(seek.partition().topic()))
                .map(Seek::origin)
                .toList();
        return starts.isEmpty() || starts.contains(Seek.Origin.LATEST);
    }
}
