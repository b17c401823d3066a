package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the faults that leave the same durable state as another, because both meet one open transaction. */
final class EqualFaults {
    /** The statements after which a kill has left the stores unchanged. A proxy cannot tell in each protocol where a transaction begins. */
    private final Set<Step> rolledBack = new HashSet<>();

    /** Returns the writes that directly follow each other up to a commit, if the step is among them. */
    private static List<Step> transactionOf(Step step, WorkCycle cycle) {
        List<Step> group = new ArrayList<>();
        for (Step next : cycle.steps()) {
            if (next.role() == Step.Role.QUERY) {
                continue;
            }
            boolean continues = !group.isEmpty()
                    && (group.getFirst().isInTransaction()
                            ? next.isInTransaction() || next.role() == Step.Role.END
                            : next.role() == Step.Role.SERVICE
                                    && next.target().equals(group.getFirst().target()));
            boolean isCommit = next.isCommitOfService() || next.role() == Step.Role.END;
            if (continues && isCommit && group.contains(step)) {
                return group;
            }
            if (!continues || isCommit) {
                group.clear();
            }
            if (!isCommit && (next.isInTransaction() || next.role() == Step.Role.SERVICE)) {
                group.add(next);
            }
        }
        return List.of();
    }

    /** Returns true for the kill that shows whether the statements before a commit are in its transaction. It must come first. */
    static boolean showsTransaction(Trial trial, WorkCycle cycle) {
        List<Step> group = transactionOf(trial.step(), cycle);
        return trial.fault() == StepFaults.kill(true)
                && trial.step().isToService()
                && !group.isEmpty()
                && trial.step().equals(group.getLast());
    }

    void onRolledBack(Step last, WorkCycle cycle) {
        rolledBack.addAll(transactionOf(last, cycle));
    }

    /**
     * Returns the name of the fault that stands for this one.
     *
     * @param isSingle false if a slow statement can let the work on another record overtake it
     */
    Optional<String> equalOf(Trial trial, WorkCycle cycle, boolean isSingle) {
        Step step = trial.step();
        List<Step> group = transactionOf(step, cycle);
        if (group.isEmpty() || !(step.isInTransaction() || rolledBack.contains(step))) {
            return Optional.empty();
        }
        ClientFault kind = trial.fault().kind();
        if (kind == ClientFault.BROKEN_CONNECTION) {
            return Optional.of("a lost answer to " + step.fullName());
        }
        Step other = step;
        if (trial.fault() == StepFaults.kill(true)) {
            other = group.getLast();
        } else if (step.isToService()
                && (kind == ClientFault.ORDERLY_STOP || (kind == ClientFault.SLOW_REQUEST && isSingle))) {
            other = group.getFirst();
        }
        return other.equals(step) ? Optional.empty() : Optional.of(trial.fault().nameAt(other));
    }
}
