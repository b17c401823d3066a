package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.TopicTraffic;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.stream.Stream;

/** The partitions that the application uses get other leaders in the middle of a batch. */
final class LeaderMove extends StepFault {
    private static final int MOST_PARTITIONS_OF_A_TOPIC = 3;

    LeaderMove() {
        super(
                ClientFault.MOVE_LEADER,
                "a leader change before",
                "needs topics with 2 replicas in sync",
                step -> step.role() != Role.OTHER);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return profile.replicated().isEmpty() ? Stream.empty() : profile.cycle().atWork();
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.gateway().pause();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        TopicTraffic topics = nemesis.traffic.topics();
        List<PartitionState> moved = Leaders.movable(nemesis.cluster).stream()
                .filter(one -> topics.isRead(one.topic()) || topics.written().containsKey(one.topic()))
                .filter(one -> one.partition() < MOST_PARTITIONS_OF_A_TOPIC)
                .toList();
        if (moved.isEmpty()) {
            throw new CannotInject(needs());
        }
        for (PartitionState partition : moved) {
            nemesis.attempt(() -> nemesis.cluster.leadership().move(partition.topic(), partition.partition()));
            nemesis.leaders.remember(partition);
        }
        return "saw the leaders change for "
                + moved.stream().map(PartitionState::name).toList() + " " + hit.point();
    }
}
