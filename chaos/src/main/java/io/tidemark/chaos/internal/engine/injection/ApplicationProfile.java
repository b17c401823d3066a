package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One application under test, with all that decides which faults apply to it.
 *
 * @param instances the numbers of its instances
 * @param hasHiddenWrites true if it writes to its sink without a gateway
 * @param replicated the topics that have a partition with two replicas in sync
 */
public record ApplicationProfile(
        WorkCycle cycle, List<Integer> instances, boolean hasHiddenWrites, Set<String> replicated) {
    /** Returns the same application on a cluster on which each topic of its steps has two replicas in sync. */
    public ApplicationProfile withReplicas() {
        return new ApplicationProfile(
                cycle,
                instances,
                hasHiddenWrites,
                cycle.steps().stream().map(Step::target).collect(Collectors.toSet()));
    }

    boolean hasPeers() {
        return instances.size() > 1;
    }

    boolean isInGroup() {
        return cycle.membership() != Membership.NONE;
    }
}
