package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.requests.ClientFault;
import java.util.stream.Stream;

/** The groups of the instance get another coordinator while a request is on its way. */
final class CoordinatorMove extends StepFault {
    CoordinatorMove() {
        super(ClientFault.MOVE_COORDINATOR, "a new coordinator before", Zombie.NEEDS, Step::changesKafka);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return profile.isInGroup() ? profile.cycle().with(Role.COMMIT) : Stream.empty();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.attempt(() -> nemesis.groupsOf(hit)
                .forEach(group -> nemesis.chaos.group(group).moveCoordinator()));
        return "got a new group coordinator " + hit.point();
    }
}
