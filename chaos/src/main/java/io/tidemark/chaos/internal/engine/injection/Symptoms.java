package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What is known about an application and its damage, from which a cure is chosen.
 *
 * @param topic the topic whose records are wrong; empty for a sink
 * @param traits those of the violation
 */
public record Symptoms(Damage damage, String topic, WorkCycle cycle, Set<Violation.Trait> traits) {
    public static Symptoms of(Violation violation, WorkCycle cycle) {
        return new Symptoms(violation.damage(), violation.topic(), cycle, violation.traits());
    }

    public Symptoms with(Violation.Trait trait) {
        Set<Violation.Trait> all = new HashSet<>(traits);
        all.add(trait);
        return new Symptoms(damage, topic, cycle, all);
    }

    /** Returns true if the output and the offsets are in a transaction, and the consumer commits by itself too, which Spring turns off. */
    private boolean commitsBesideTransaction() {
        return cycle.with(Role.PRODUCE)
                        .anyMatch(
                                step -> step.isInTransaction() && step.target().equals(topic))
                && cycle.with(Role.COMMIT).anyMatch(Step::isInTransaction)
                && cycle.has(WorkCycle.Trait.PLAIN_COMMITS)
                && !cycle.has(WorkCycle.Trait.SPRING);
    }

    /** Returns true if a later stage sees what this one aborts, and this one commits its offsets and any write to the place together. */
    private boolean isOfAbortedOutput() {
        return cycle.has(WorkCycle.Trait.OUTPUT_READ_UNCOMMITTED)
                && cycle.has(Role.COMMIT)
                && !commitsApartFromOutput()
                && cycle.suspects().stream()
                        .noneMatch(step -> topic.isEmpty() ? step.isToService() : step.writes(topic));
    }

    /** Returns true if the offsets are in no transaction, or in a later one than the output. */
    private boolean commitsApartFromOutput() {
        List<Role> roles = cycle.steps().stream().map(Step::role).toList();
        return cycle.with(Role.COMMIT).anyMatch(step -> !step.isInTransaction())
                || (cycle.has(Role.END) && roles.indexOf(Role.END) < roles.indexOf(Role.COMMIT));
    }

    boolean isOfRequest() {
        return traits.contains(Violation.Trait.OF_REQUEST);
    }

    boolean isLoss() {
        return damage == Damage.LOST || damage == Damage.UNPROCESSED;
    }

    /** Returns the cure that fits most faults. */
    Cure usualCure(Cure ofLoss) {
        return switch (damage) {
            case LOST, UNPROCESSED -> commitsBesideTransaction() ? Cure.NO_AUTO_COMMIT : ofLoss;
            case DUPLICATED -> cureOfRepeat();
            case REORDERED -> Cure.ONE_AT_A_TIME;
            case WRONG_VALUE -> isOfAbortedOutput() ? Cure.READ_COMMITTED_LATER : cureOfWrongValue();
            case ABORTED_VISIBLE -> Cure.READ_COMMITTED;
            case UNEXPECTED, FAILED_TEST ->
                isOfAbortedOutput()
                        ? Cure.READ_COMMITTED_LATER
                        : isOfRequest() ? Cure.IDEMPOTENCY_HEADER : Cure.SAME_RESULT;
        };
    }

    Cure cureOfLoss() {
        if (!topic.isEmpty() && cycle.has(Role.END) && cycle.has(Role.SERVICE)) {
            return Cure.SEND_DESPITE_ROW;
        }
        return cycle.isAtomic() ? Cure.SEEK_AFTER_ABORT : Cure.COMMIT_LAST;
    }

    private Cure cureOfWrongValue() {
        return cycle.with(Role.PRODUCE)
                        .anyMatch(step -> step.isPlainSend() && step.target().endsWith("-changelog"))
                ? Cure.STREAMS_GUARANTEE
                : Cure.VALUE_WITH_ID;
    }

    /** Returns the cure for an output that comes twice. */
    public Cure cureOfRepeat() {
        if (isOfAbortedOutput()) {
            return Cure.READ_COMMITTED_LATER;
        }
        if (topic.isEmpty()) {
            return isOfRequest() ? Cure.IDEMPOTENCY_HEADER : Cure.UNIQUE_KEY;
        }
        List<Step> sends = cycle.with(Role.PRODUCE)
                .filter(step -> step.target().equals(topic))
                .toList();
        if (!cycle.has(Role.FETCH)) {
            return Cure.ALLOW_REPEATS;
        }
        if (!cycle.has(Role.END)) {
            return Cure.ONE_TRANSACTION;
        }
        if (sends.stream().anyMatch(Step::isPlainSend)) {
            return Cure.SEND_IN_TRANSACTION;
        }
        return commitsApartFromOutput() ? Cure.OFFSETS_IN_TRANSACTION : Cure.NEXT_OFFSET;
    }
}
