package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.ClusterInternals;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;

/** Ends, pauses and restarts nodes, and sets their clocks wrong. */
final class NodeCalls {
    static final Duration SKEW = Duration.ofSeconds(5);

    private NodeCalls() {}

    static void end(Trial trial) {
        trial.withOne(trial.model.nodesIn(NodeState.RUNNING, NodeState.PAUSED), id -> {
            int way = trial.below(8);
            if (way == 0) {
                trial.chaos("killSilently(" + id + ")", chaos -> chaos.killSilently(id));
                ClusterInternals.running(trial.cluster).nodes().node(id).releaseSession();
                down(trial, id, NodeState.KILLED);
                trial.model.isDisturbed = true;
            } else if (way <= 3) {
                allowPowerLoss(trial, id);
                trial.chaos("losePower(" + id + ")", chaos -> chaos.losePower(id));
                down(trial, id, NodeState.KILLED);
            } else if (way <= 5 && trial.model.nodes.get(id) == NodeState.RUNNING) {
                stop(trial, id);
            } else {
                kill(trial, id);
            }
        });
    }

    /** Records are safe only if another replica in the ISR is sure to take over. */
    private static void allowPowerLoss(Trial trial, int id) {
        Model model = trial.model;
        boolean keepsQuorum = !model.voters.contains(id) || model.voters.size() > 2;
        if (model.brokers().contains(id) && !(model.isSteady() && trial.shape.brokers() > 1 && keepsQuorum)) {
            model.records.allowLoss();
        }
    }

    static void killLeader(Trial trial, int partition) {
        trial.orders(partition).snapshot().leader().ifPresent(leader -> kill(trial, leader));
    }

    static void kill(Trial trial, int id) {
        trial.chaos("kill(" + id + ")", chaos -> chaos.kill(id));
        down(trial, id, NodeState.KILLED);
    }

    static void stop(Trial trial, int id) {
        trial.chaos("stop(" + id + ")", chaos -> chaos.stop(id));
        down(trial, id, NodeState.STOPPED);
    }

    static void pause(Trial trial) {
        trial.withOne(trial.model.nodesIn(NodeState.RUNNING), id -> {
            trial.chaos("pause(" + id + ")", chaos -> chaos.pause(id));
            down(trial, id, NodeState.PAUSED);
            trial.model.isDisturbed = true;
        });
    }

    /** The {@code Chaos} that took a node down last is the one that brings it back. */
    static void down(Trial trial, int id, NodeState state) {
        up(trial, id);
        trial.model.nodes.put(id, state);
        trial.injected(Kind.DOWN, id);
    }

    static void up(Trial trial, int id) {
        trial.model.end(fault -> (fault.kind() == Kind.DOWN || fault.kind() == Kind.VANISHED) && fault.nodeId() == id);
    }

    static void bringBack(Trial trial) {
        trial.withOne(
                trial.model.nodesIn(NodeState.KILLED, NodeState.STOPPED, NodeState.PAUSED), id -> bringBack(trial, id));
    }

    static void bringBack(Trial trial, int id) {
        if (trial.model.nodes.get(id) == NodeState.PAUSED) {
            trial.chaos("resume(" + id + ")", chaos -> chaos.resume(id));
        } else {
            trial.chaos("restart(" + id + ")", chaos -> chaos.restart(id));
        }
        up(trial, id);
    }

    static void restartAll(Trial trial) {
        trial.shuffled(trial.model.nodes.keySet()).forEach(id -> kill(trial, id));
        trial.check();
        trial.shuffled(trial.model.nodes.keySet()).forEach(id -> bringBack(trial, id));
    }

    static void skew(Trial trial) {
        trial.withOne(trial.model.brokers(), id -> {
            trial.chaos("skew(" + id + ", NodeCalls.SKEW)", chaos -> chaos.skew(id, SKEW));
            trial.injected(Kind.SKEW, id);
            trial.model.hasMovedClock = true;
        });
    }

    /** An interrupted call may or may not take effect, but the next heal undoes whatever it has done. */
    static void interrupt(Trial trial) {
        trial.withOne(trial.model.nodesIn(NodeState.RUNNING), id -> {
            ChaosCall call = trial.pick(List.of(
                    new ChaosCall("losePower(" + id + ")", chaos -> chaos.losePower(id)),
                    new ChaosCall("kill(" + id + ")", chaos -> chaos.kill(id)),
                    new ChaosCall(
                            "kill(" + id + ").restart(" + id + ")",
                            chaos -> chaos.kill(id).restart(id)),
                    new ChaosCall("stop(" + id + ")", chaos -> chaos.stop(id)),
                    new ChaosCall("pause(" + id + ")", chaos -> chaos.pause(id)),
                    new ChaosCall("isolate(" + id + ")", chaos -> chaos.isolate(id)),
                    new ChaosCall("refuseConnections(" + id + ")", chaos -> chaos.refuseConnections(id)),
                    new ChaosCall(
                            "disk(" + id + ").failWrites()",
                            chaos -> chaos.disk(id).failWrites()),
                    new ChaosCall("heal()", Chaos::heal)));
            trial.model.isDisturbed = true;
            if (call.java().startsWith("losePower")) {
                allowPowerLoss(trial, id);
            }
            trial.call(
                    "NodeCalls.interrupted(() -> " + trial.chaosName() + "." + call.java() + ")",
                    () -> interrupted(() -> call.call().accept(trial.scope())));
            HealCalls.heal(trial);
        });
    }

    static void interrupted(Runnable call) {
        Thread.currentThread().interrupt();
        Throwable thrown = catchThrowable(call::run);
        assertThat(Thread.interrupted() || thrown != null)
                .as("the call keeps the interrupt, or throws")
                .isTrue();
    }
}
