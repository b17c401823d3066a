package io.tidemark.chaos.judge.inject;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.TopicTraffic;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that give partitions other leaders, or groups another coordinator. */
final class LeaderFaults {
    private static final int MOST_PARTITIONS_OF_A_TOPIC = 3;
    private static final String MOVE_NEEDS = "needs topics with 2 replicas in sync";
    private static final String CRASH_NEEDS = "needs a send to a topic with 2 replicas in sync";

    private LeaderFaults() {}

    /** The groups of the instance get another coordinator while a request is on its way. */
    static StepFault coordinatorMove() {
        return new StepFault(ClientFault.MOVE_COORDINATOR, "a new coordinator before", Zombie.NEEDS, Step::changesKafka)
                .at((profile, possible) -> profile.isInGroup() ? profile.cycle().with(Role.COMMIT) : Stream.empty())
                .ending(LeaderFaults::moveCoordinators);
    }

    private static String moveCoordinators(Hit hit, Nemesis nemesis) {
        nemesis.attempt(() -> nemesis.groupsOf(hit)
                .forEach(group -> nemesis.chaos.group(group).moveCoordinator()));
        return "got a new group coordinator " + hit.point();
    }

    /** The partitions that the application uses get other leaders in the middle of a batch. */
    static StepFault move() {
        Predicate<Step> isWork = step -> step.role() != Role.OTHER;
        return new StepFault(ClientFault.MOVE_LEADER, "a leader change before", MOVE_NEEDS, isWork)
                .at((profile, possible) -> profile.cycle().atWork().filter(step -> !profile.replicated()
                        .isEmpty()))
                .beginning((hit, nemesis) -> hit.gateway().pause())
                .ending(LeaderFaults::moveLeaders);
    }

    private static String moveLeaders(Hit hit, Nemesis nemesis) {
        TopicTraffic topics = nemesis.traffic.topics();
        List<PartitionState> moved = Leaders.movable(nemesis.cluster).stream()
                .filter(one -> topics.isRead(one.topic()) || topics.written().containsKey(one.topic()))
                .filter(one -> one.partition() < MOST_PARTITIONS_OF_A_TOPIC)
                .toList();
        if (moved.isEmpty()) {
            throw new CannotInject(MOVE_NEEDS);
        }
        for (PartitionState partition : moved) {
            nemesis.attempt(() -> nemesis.cluster.leadership().move(partition.topic(), partition.partition()));
            nemesis.leaders.remember(partition);
        }
        return "saw the leaders change for "
                + moved.stream().map(PartitionState::name).toList() + " " + hit.point();
    }

    /** A leader crashes with records that its followers do not have yet, in a cluster that survives the loss of a broker. */
    static StepFault crash() {
        return new StepFault(ClientFault.LEADER_CRASH, "a leader crash after", CRASH_NEEDS, Step::isSend)
                .at((profile, sends) ->
                        sends.filter(step -> profile.replicated().contains(step.target())))
                .ending(LeaderFaults::crashLeader)
                .curing((seen, usual) -> {
                    boolean isRepeated = !seen.isLoss() && seen.cycle().has(Cycle.Trait.NO_IDEMPOTENCE);
                    return isRepeated || seen.cycle().has(Cycle.Trait.WEAK_ACKS) ? Cure.ACKS_ALL : usual;
                });
    }

    private static String crashLeader(Hit hit, Nemesis nemesis) {
        List<PartitionState> movable = Leaders.movable(nemesis.cluster);
        Gateways gateways = nemesis.traffic.gateways();
        int index = gateways.call(() -> partitionOf(hit, gateways));
        PartitionState partition = movable.stream()
                .filter(one -> one.topic().equals(hit.step().target()) && one.partition() == index)
                .findFirst()
                .orElseThrow(() -> new CannotInject(CRASH_NEEDS));
        int leader = partition.leader().getAsInt();
        requireSpare(nemesis.cluster, leader);
        PartitionHandle log = nemesis.cluster.partition(partition.topic(), index);
        nemesis.attempt(() -> {
            nemesis.chaos.holdHighWatermark(partition.topic(), index);
            long end = log.logEndOffset(leader);
            nemesis.traffic.healAll();
            boolean isAhead = Wait.upTo(Timing.REBALANCE, "the leader")
                    .every(Duration.ofMillis(5))
                    .until(() -> log.logEndOffset(leader) > end);
            if (!isAhead) {
                throw new CannotInject("the leader did not append the records");
            }
        });
        nemesis.waits.pause(Timing.REACTION.plus(nemesis.workload.latency()));
        nemesis.attempt(() -> nemesis.chaos.kill(leader));
        movable.stream().filter(one -> one.leader().getAsInt() == leader).forEach(nemesis.leaders::remember);
        return "lost the leader of " + partition.name() + " before the followers had its " + hit.request();
    }

    private static int partitionOf(Hit hit, Gateways gateways) {
        return hit.message() instanceof ProduceRequest produce
                ? produce.topicData().stream()
                        .filter(topic -> gateways.topicName(topic.name(), topic.topicId())
                                .equals(hit.step().target()))
                        .flatMap(topic -> topic.partitionData().stream())
                        .mapToInt(partition -> partition.index())
                        .findFirst()
                        .orElse(-1)
                : -1;
    }

    private static void requireSpare(Cluster cluster, int broker) {
        if (cluster.nodes().stream().anyMatch(node -> node.state() != NodeState.RUNNING)) {
            throw new CannotInject("another node is down or paused");
        }
        List<ClusterNode> controllers = cluster.controllers();
        if (controllers.size() < 3 && controllers.stream().anyMatch(node -> node.id() == broker)) {
            throw new CannotInject("the leader is a controller that the quorum needs");
        }
    }
}
