package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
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
        FaultName name = new FaultName("a new coordinator", Link.BEFORE);
        return new StepFault(ClientFault.MOVE_COORDINATOR, name, Zombie.NEEDS, Step::changesKafka)
                .at((profile, possible) -> profile.isInGroup() ? profile.cycle().with(Role.COMMIT) : Stream.empty())
                .ending(LeaderFaults::moveCoordinators);
    }

    private static String moveCoordinators(TriggeredRequest hit, FaultInjector injector) {
        injector.attempt(() -> injector.groupsOf(hit)
                .forEach(group -> injector.chaos.group(group).moveCoordinator()));
        return "got a new group coordinator " + hit.point();
    }

    /** The partitions that the application uses get other leaders in the middle of a batch. */
    static StepFault move() {
        Predicate<Step> isWork = step -> step.role() != Role.OTHER;
        FaultName name = new FaultName(
                "a leader change", "leader change", Link.BEFORE, "partitions get other leaders before the %s");
        return new StepFault(ClientFault.MOVE_LEADER, name, MOVE_NEEDS, isWork)
                .at((profile, possible) -> profile.cycle()
                        .atWork()
                        .filter(step -> !profile.replicated().isEmpty()))
                .beginning((hit, injector) -> hit.gateway().pause())
                .ending(LeaderFaults::moveLeaders);
    }

    private static String moveLeaders(TriggeredRequest hit, FaultInjector injector) {
        TopicTraffic topics = injector.traffic.topics();
        List<PartitionState> moved = Leaders.movable(injector.cluster).stream()
                .filter(one -> topics.isRead(one.topic()) || topics.written().containsKey(one.topic()))
                .filter(one -> one.partition() < MOST_PARTITIONS_OF_A_TOPIC)
                .toList();
        if (moved.isEmpty()) {
            throw new CannotInject(MOVE_NEEDS);
        }
        for (PartitionState partition : moved) {
            injector.attempt(() -> injector.cluster.leadership().move(partition.topic(), partition.partition()));
            injector.leaders.remember(partition);
        }
        return "saw the leaders change for "
                + moved.stream().map(PartitionState::name).toList() + " " + hit.point();
    }

    /** A leader crashes with records that its followers do not have yet, in a cluster that survives the loss of a broker. */
    static StepFault crash() {
        FaultName name = new FaultName(
                "a leader crash", "leader crash", Link.AFTER, "the leader of a partition crashes after the %s");
        return new StepFault(ClientFault.LEADER_CRASH, name, CRASH_NEEDS, Step::isSend)
                .at((profile, sends) ->
                        sends.filter(step -> profile.replicated().contains(step.target())))
                .ending(LeaderFaults::crashLeader)
                .curing((seen, usual) -> {
                    boolean isRepeated = !seen.isLoss() && seen.cycle().has(WorkCycle.Trait.NO_IDEMPOTENCE);
                    return isRepeated || seen.cycle().has(WorkCycle.Trait.WEAK_ACKS) ? Cure.ACKS_ALL : usual;
                });
    }

    private static String crashLeader(TriggeredRequest hit, FaultInjector injector) {
        List<PartitionState> movable = Leaders.movable(injector.cluster);
        Gateways gateways = injector.traffic.gateways();
        int index = gateways.call(() -> partitionOf(hit, gateways));
        PartitionState partition = movable.stream()
                .filter(one -> one.topic().equals(hit.step().target()) && one.partition() == index)
                .findFirst()
                .orElseThrow(() -> new CannotInject(CRASH_NEEDS));
        int leader = partition.leader().getAsInt();
        requireSpare(injector.cluster, leader);
        PartitionHandle log = injector.cluster.partition(partition.topic(), index);
        injector.attempt(() -> {
            injector.chaos.holdHighWatermark(partition.topic(), index);
            long end = log.logEndOffset(leader);
            injector.traffic.healAll();
            boolean isAhead = Wait.upTo(Timing.REBALANCE, "the leader")
                    .every(Duration.ofMillis(5))
                    .until(() -> log.logEndOffset(leader) > end);
            if (!isAhead) {
                throw new CannotInject("the leader did not append the records");
            }
        });
        injector.waits.pause(Timing.REACTION.plus(injector.workload.latency()));
        injector.attempt(() -> injector.chaos.kill(leader));
        movable.stream().filter(one -> one.leader().getAsInt() == leader).forEach(injector.leaders::remember);
        return "lost the leader of " + partition.name() + " before the followers had its " + hit.request();
    }

    private static int partitionOf(TriggeredRequest hit, Gateways gateways) {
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
