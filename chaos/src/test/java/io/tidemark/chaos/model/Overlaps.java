package io.tidemark.chaos.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/** Draws faults for the time of a call, under which the cluster can still do what the call asks for. */
final class Overlaps {

    static final IntPredicate ANY_NODE = id -> true;

    /** For a call whose result depends on the brokers that run. */
    static final IntPredicate SEPARATE_CONTROLLERS = id -> id > 1000;

    private static final int PERCENT = Integer.getInteger("io.tidemark.model.during", 75);

    private Overlaps() {}

    static boolean areOn() {
        return PERCENT > 0;
    }

    /** @param mayEnd tells the nodes that the fault may end */
    static Optional<Overlap> draw(Trial trial, SplittableRandom random, IntPredicate mayEnd) {
        Model model = trial.model;
        if (!model.isCalm() || random.nextInt(100) >= PERCENT) {
            return Optional.empty();
        }
        boolean isForwarded = model.voters.size() > 1 || trial.shape.has(Shape.Option.COMBINED);
        if (isForwarded && random.nextInt(3) == 0) {
            return Optional.of(new Overlap(Overlap.Type.LOST_ANSWER, Model.NO_NODE, 0));
        }
        // Requests go to the active controller and the first broker.
        List<Integer> victims = new ArrayList<>(model.nodes.keySet());
        int active = trial.cluster.controller().id();
        victims.addAll(List.of(active, active, model.brokers().get(0)));
        victims.removeIf(id -> !mayEnd.test(id)
                || (trial.shape.brokers() == 1 && model.brokers().contains(id)));
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        int victim = victims.get(random.nextInt(victims.size()));
        List<Overlap.Type> types =
                new ArrayList<>(List.of(Overlap.Type.KILL_AND_RESTART, Overlap.Type.STOP_AND_RESTART));
        boolean isSpare = (!model.voters.contains(victim) || (model.voters.size() > 2 && !trial.hasChangedVoters))
                && (!model.brokers().contains(victim) || trial.shape.brokers() > 2);
        types.add(isSpare ? Overlap.Type.KILL : Overlap.Type.KILL_AND_RESTART);
        return Optional.of(new Overlap(
                types.get(random.nextInt(types.size())), victim, random.nextInt(1 << random.nextInt(8, 17))));
    }
}
