package io.tidemark.chaos.model;

import static io.tidemark.chaos.model.Transcript.arguments;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Faults between nodes. */
final class LinkCalls {
    private static final Duration DELAY = Duration.ofMillis(5);

    private LinkCalls() {}

    /** Keeps a follower from fetching, and checks that the next record neither reaches it nor is committed. */
    static void blockFollower(Trial trial) {
        int leader = trial.orders(0).leader();
        int partitionEpoch = trial.orders(0).snapshot().partitionEpoch();
        trial.withOne(without(trial.orders(0).isr(), leader), id -> {
            if (trial.below(3) == 0) {
                trial.oneOf(
                        new ChaosCall("holdHighWatermark('orders', 0)", chaos -> chaos.holdHighWatermark("orders", 0)),
                        new ChaosCall(
                                "replicationOf(" + id + ").partition('orders', 0).stall()",
                                chaos -> chaos.replicationOf(id)
                                        .partition("orders", 0)
                                        .stall()));
                trial.injected(Kind.NODE_REQUESTS, id);
            } else {
                cut(trial, leader, id);
            }
            try {
                checkBlocked(trial, leader, id);
            } catch (AssertionError e) {
                // On a busy machine, a broker that is cut off from the controllers may be fenced before the checks end.
                if (trial.orders(0).snapshot().partitionEpoch() == partitionEpoch) {
                    throw e;
                }
            }
        });
    }

    private static void checkBlocked(Trial trial, int leader, int id) {
        String value = trial.newName("v");
        assertThat(RecordCalls.send(trial, leader, 0, 1, value))
                .as("the leader's answer")
                .isEqualTo(ErrorCode.NONE);
        Claims claims = new Claims(trial);
        claims.topic("orders").passes("doesNotContainValues('" + value + "')", it -> it.doesNotContainValues(value));
        claims.topic("orders").fails("containsValues('" + value + "')", it -> it.containsValues(value));
        claims.check();
        assertThat(trial.orders(0).recordsOn(id))
                .as("the log of follower %s", id)
                .noneMatch(record -> value.equals(record.valueText()));
    }

    private static void cut(Trial trial, int from, int to) {
        List<Integer> rest = without(trial.model.nodes.keySet(), to);
        if (trial.model.brokers().contains(to) && trial.below(3) == 0) {
            trial.chaos("stallReplication(" + to + ")", chaos -> chaos.stallReplication(to));
        } else {
            trial.oneOf(
                    new ChaosCall("cut(" + from + ", " + to + ")", chaos -> chaos.cut(from, to)),
                    new ChaosCall("cutOneWay(" + from + ", " + to + ")", chaos -> chaos.cutOneWay(from, to)),
                    new ChaosCall("isolate(" + to + ")", chaos -> chaos.isolate(to)),
                    new ChaosCall(
                            "split(Set.of(" + to + "), Set.of(" + arguments(rest) + "))",
                            chaos -> chaos.split(Set.of(to), Set.copyOf(rest))));
        }
        trial.injected(Kind.LINK, to);
    }

    static void disturb(Trial trial) {
        int id = trial.pick(List.copyOf(trial.model.nodes.keySet()));
        trial.withOne(without(trial.model.nodes.keySet(), id), other -> {
            int way = trial.below(4);
            if (way == 0) {
                String between = "between(" + id + ", " + other + ").";
                trial.oneOf(
                        new ChaosCall("slow(" + id + ", Duration.ofMillis(5))", chaos -> chaos.slow(id, DELAY)),
                        new ChaosCall(
                                between + "delay(Duration.ofMillis(5))",
                                chaos -> chaos.between(id, other).delay(DELAY)),
                        new ChaosCall(
                                between + "halfOpen().maybe()",
                                chaos -> chaos.between(id, other).halfOpen().maybe()),
                        new ChaosCall(
                                between + "resetConnection().maybe()",
                                chaos -> chaos.between(id, other)
                                        .resetConnection()
                                        .maybe()));
                trial.injected(Kind.NODE_REQUESTS, id);
            } else if (way == 1 && !trial.model.voters.contains(id)) {
                trial.chaos("isolateFromControllers(" + id + ")", chaos -> chaos.isolateFromControllers(id));
                trial.injected(Kind.LINK, id);
            } else {
                cut(trial, other, id);
            }
            // The two nodes may have no partition in common.
            trial.chaos("maybe()", Chaos::maybe);
        });
    }

    static void refuseConnections(Trial trial) {
        trial.withOne(trial.model.nodesIn(NodeState.RUNNING, NodeState.PAUSED), id -> {
            trial.chaos("refuseConnections(" + id + ")", chaos -> chaos.refuseConnections(id));
            trial.injected(Kind.REFUSED_CONNECTIONS, id);
        });
    }

    private static List<Integer> without(Collection<Integer> ids, int id) {
        return ids.stream().filter(other -> other != id).toList();
    }
}
