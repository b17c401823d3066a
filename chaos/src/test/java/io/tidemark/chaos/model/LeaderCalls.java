package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.assertions.ClusterAssert;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.Trial.ChaosCall;
import java.util.List;

/** Elections. */
final class LeaderCalls {
    private LeaderCalls() {}

    static void elect(Trial trial) {
        int former = trial.orders(0).leader();
        trial.withOne(trial.orders(0).isr().stream().filter(id -> id != former).toList(), id -> {
            trial.underFault(
                    Overlaps.SEPARATE_CONTROLLERS,
                    () -> trial.oneOf(
                            new ChaosCall(
                                    "leadership().elect('orders', 0, " + id + ")",
                                    chaos -> chaos.leadership().elect("orders", 0, id)),
                            new ChaosCall(
                                    "leadership().flap('orders', 0, 1)",
                                    chaos -> chaos.leadership().flap("orders", 0, 1)),
                            new ChaosCall(
                                    "leadership().shuffle()",
                                    chaos -> chaos.leadership().shuffle())));
            trial.injected(Kind.LEADERS, Model.NO_NODE);
            assertThat(Wire.write(trial.cluster.broker(former), "orders", 0, 1, "never")
                            .error())
                    .as("the former leader's answer")
                    .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            if (trial.below(2) == 0) {
                RecordCalls.write(trial);
            }
        });
    }

    /** Stops all replicas, and elects the one that has left the ISR first. */
    static void electUnclean(Trial trial) {
        List<Integer> replicas = trial.shuffled(trial.orders(0).isr());
        if (replicas.size() == 1 || trial.shape.has(Shape.Option.COMBINED)) {
            return;
        }
        int first = replicas.get(0);
        replicas.forEach(id -> NodeCalls.stop(trial, id));
        NodeCalls.bringBack(trial, first);
        Claims claims = new Claims(trial);
        claims.partition(0)
                .passes("hasNoLeader().isOffline()", it -> it.hasNoLeader().isOffline());
        claims.cluster().fails("hasNoOfflinePartitions()", ClusterAssert::hasNoOfflinePartitions);
        claims.check();
        trial.chaos(
                "leadership().electUnclean('orders', 0)",
                chaos -> chaos.leadership().electUnclean("orders", 0));
        trial.injected(Kind.LEADERS, Model.NO_NODE);
        trial.model.records.allowLoss();
        assertThat(RecordCalls.send(trial, first, 0, 1, trial.newName("v")))
                .as("the new leader's answer")
                .isEqualTo(ErrorCode.NONE);
    }
}
