package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether the input since the end of a fault has reached each consumer that has lived through that fault. */
final class NewInput {
    private final LiveApplication live;
    private final Map<String, Long> endOffsets;
    private final boolean wasStable;
    private final int rebalances;

    /** Call it at the end of the fault. */
    NewInput(LiveApplication live) {
        this.live = live;
        this.endOffsets = live.input.endOffsets();
        this.rebalances = live.traffic.groups().rebalances().size();
        this.wasStable = live.areGroupsStable(false);
    }

    /** Call it when the output is complete. An application that reads no topic gets no input through partitions. */
    boolean hasReachedEachConsumer() {
        Map<String, Long> now = live.input.endOffsets();
        Set<String> grown = now.entrySet().stream()
                .filter(end -> !end.getValue().equals(endOffsets.get(end.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        // After a rebalance, the input may have gone to a peer that had the partition for a while.
        boolean haveSameOwners = wasStable && live.traffic.groups().rebalances().size() == rebalances;
        return live.test.source() != null
                || live.instances.running().stream()
                        .filter(live.instances::isDisturbed)
                        .allMatch(started ->
                                live.instances.peersOf(started.instance()).isEmpty()
                                        ? !grown.isEmpty()
                                        : haveSameOwners
                                                && (grown.size() == now.size() || hasGotOneOf(grown, started)));
    }

    private boolean hasGotOneOf(Set<String> partitions, StartedInstance started) {
        return live.traffic.deliveries().last().stream()
                .anyMatch(last -> last.gateway() == started.gateway() && partitions.contains(last.partition()));
    }
}
