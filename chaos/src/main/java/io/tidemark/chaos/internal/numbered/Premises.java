package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the premises of cures that the gateways do not see: the settings of frameworks, and what share groups have done. */
final class Premises {
    private final Description test;
    private final Traffic traffic;
    private final SeededInput input;
    private final ShareGroups shares;

    Premises(Description test, Traffic traffic, SeededInput input) {
        this.test = test;
        this.traffic = traffic;
        this.input = input;
        this.shares = new ShareGroups(test.cluster(), traffic.topics());
    }

    WorkCycle cycle(int stage) {
        WorkCycle seen = traffic.cycle(stage);
        Set<Trait> traits = new HashSet<>(seen.traits());
        List<String> inputs = stage == 0 ? test.inputs() : List.of(test.chain().get(stage - 1));
        if (inputs.stream().anyMatch(shares::isReadUncommitted)) {
            traits.add(Trait.SHARES_UNCOMMITTED);
        }
        if (seen.outputs().anyMatch(step -> step.isInTransaction() && shares.isReadUncommitted(step.target()))) {
            traits.addAll(List.of(Trait.OUTPUT_READ_UNCOMMITTED, Trait.OUTPUT_SHARED_UNCOMMITTED));
        }
        if (test.stages().get(stage).factory().asksBootForTransactions()) {
            traits.add(Trait.BOOT_TRANSACTIONS);
        }
        return seen.with(traits);
    }

    /** Returns how a member of a share group has given an input up, if it has. */
    Optional<Violation.Trait> endOf(long number) {
        return input.acknowledged().stream()
                .filter(one -> one.number() == number && one.partition() != null && test.source() == null)
                .findFirst()
                .flatMap(one -> shares.endOf(String.valueOf(one.partition()), one.offset()));
    }
}
