package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.waiting.Fact;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the evidence on an application whose output has stopped. */
record Diagnostics(LiveApplication live) {
    Set<Fact> diagnose() {
        return Map.of(
                        Fact.DISTURBED, live.instances.hasDisturbed(),
                        Fact.FINISHED, live.ends.mayHaveEnded(),
                        Fact.UNRESPONSIVE, isUnresponsive())
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private boolean isUnresponsive() {
        return live.test.source() == null
                && IntStream.range(0, live.instances.stages())
                        // An application in this JVM that has never connected has a wrong address.
                        .filter(stage -> live.instances.isProcess(stage)
                                || live.traffic.gateways().isUsed())
                        .anyMatch(this::isUnresponsive);
    }

    private boolean isUnresponsive(int stage) {
        List<StartedInstance> alive = live.instances.running().stream()
                .filter(started -> live.instances.instancesOf(stage).contains(started.instance()))
                .filter(started -> !live.instances.hasLostItsConsumers(started))
                .toList();
        return !alive.isEmpty()
                && alive.stream()
                        .noneMatch(started ->
                                live.traffic.of(started.instance()).group().isResponsive(Timeouts.RESPONSIVE))
                && !live.input.commits.haveReached(live.input.endOffsets());
    }
}
