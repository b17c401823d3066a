package io.tidemark.chaos.judge.inject;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A leader crashes with records that its followers do not have yet, in a cluster that survives the loss of a broker. */
final class LeaderCrash extends StepFault {
    LeaderCrash() {
        super(
                ClientFault.LEADER_CRASH,
                "a leader crash after",
                "needs a send to a topic with 2 replicas in sync",
                Step::isSend);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return super.steps(profile).filter(step -> profile.replicated().contains(step.target()));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        List<PartitionState> movable = Leaders.movable(nemesis.cluster);
        Gateways gateways = nemesis.traffic.gateways();
        int index = gateways.call(() -> partitionOf(hit, gateways));
        PartitionState partition = movable.stream()
                .filter(one -> one.topic().equals(hit.step().target()) && one.partition() == index)
                .findFirst()
                .orElseThrow(() -> new CannotInject(needs()));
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

    @Override
    Cure choose(Symptoms seen) {
        return seen.cycle().has(Cycle.Trait.WEAK_ACKS)
                        || (!seen.isLoss() && seen.cycle().has(Cycle.Trait.NO_IDEMPOTENCE))
                ? Cure.ACKS_ALL
                : super.choose(seen);
    }
}
