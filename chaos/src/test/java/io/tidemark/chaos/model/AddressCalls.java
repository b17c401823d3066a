package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.RawClient;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.condition.OS;

/** Faults of the connections and addresses of clients. */
final class AddressCalls {
    private static final Duration NO_ANSWER_WITHIN = Duration.ofMillis(100);

    private AddressCalls() {}

    /** The fault lasts, so each later check shows that new connections work. */
    static void forgetConnections(Trial trial) {
        trial.withOne(reachableBrokers(trial), id -> {
            try (RawClient old = new RawClient(unsecuredAddress(trial, id), "old")) {
                assertThat(old.isAnswered()).as("broker %s answers", id).isTrue();
                if (trial.below(2) == 0) {
                    trial.chaos(
                            "requests().fromClient('old').forgetConnections()",
                            chaos -> chaos.requests().fromClient("old").forgetConnections());
                } else {
                    trial.chaos("forgetConnections()", chaos -> chaos.forgetConnections());
                }
                old.send();
                assertThat(old.isSilent()).as("the old connection is silent").isTrue();
                trial.scope().maybe();
            }
            trial.chaos(
                    "forgetIdleConnections(Duration.ofMinutes(5)).maybe()",
                    chaos -> chaos.forgetIdleConnections(Duration.ofMinutes(5)).maybe());
        });
    }

    static void dropConnects(Trial trial) {
        Model model = trial.model;
        List<Integer> candidates = notPausedBrokers(trial).stream()
                .filter(id -> !model.has(Kind.DROPPED_CONNECTS, id) && !OS.WINDOWS.isCurrentOs())
                .toList();
        trial.withOne(candidates, id -> {
            trial.chaos(
                    "dropConnects(" + id + ").maybe()",
                    chaos -> chaos.dropConnects(id).maybe());
            trial.injected(Kind.DROPPED_CONNECTS, id);
            assertThat(RawClient.connect(trial.cluster.broker(id).address(), NO_ANSWER_WITHIN))
                    .as("a connect to broker %s", id)
                    .isEqualTo(RawClient.Connect.NO_ANSWER);
        });
    }

    static void vanish(Trial trial) {
        List<Integer> candidates = reachableBrokers(trial).stream()
                .filter(id -> !trial.model.dropsConnects(id) && !OS.WINDOWS.isCurrentOs())
                .toList();
        trial.withOne(candidates, id -> {
            trial.chaos("vanish(" + id + ")", chaos -> chaos.vanish(id));
            NodeCalls.down(trial, id, NodeState.KILLED);
            trial.injected(Kind.VANISHED, id);
            assertThat(RawClient.connect(trial.cluster.broker(id).address(), NO_ANSWER_WITHIN))
                    .as("a connect to broker %s", id)
                    .isEqualTo(RawClient.Connect.NO_ANSWER);
        });
    }

    static void swapAddresses(Trial trial) {
        List<Integer> candidates = trial.shuffled(notPausedBrokers(trial).stream()
                .filter(id -> !trial.model.dropsConnects(id))
                .toList());
        if (candidates.size() < 2) {
            return;
        }
        int one = candidates.get(0);
        int other = candidates.get(1);
        List<String> swapped = addressesOf(trial, List.of(other, one));
        trial.chaos(
                "swapAddresses(" + one + ", " + other + ").maybe()",
                chaos -> chaos.swapAddresses(one, other).maybe());
        moved(trial, List.of(one, other));
        assertThat(addressesOf(trial, List.of(one, other))).as("the addresses").isEqualTo(swapped);
    }

    static void moveBroker(Trial trial) {
        trial.withOne(
                notPausedBrokers(trial),
                id -> move(
                        trial,
                        List.of(id),
                        new Trial.ChaosCall(
                                "moveBroker(" + id + ").maybe()",
                                chaos -> chaos.moveBroker(id).maybe())));
    }

    static void moveAllBrokers(Trial trial) {
        move(
                trial,
                trial.model.brokers(),
                trial.pick(List.of(
                        new Trial.ChaosCall(
                                "moveAllBrokers().maybe()",
                                chaos -> chaos.moveAllBrokers().maybe()),
                        new Trial.ChaosCall(
                                "moveAllBrokersInTurn(Duration.ZERO).maybe()",
                                chaos -> chaos.moveAllBrokersInTurn(Duration.ZERO)
                                        .maybe()))));
    }

    private static void move(Trial trial, List<Integer> ids, Trial.ChaosCall call) {
        List<String> before = addressesOf(trial, ids);
        trial.oneOf(call);
        moved(trial, ids);
        assertThat(addressesOf(trial, ids))
                .as("the addresses of brokers %s", ids)
                .doesNotContainAnyElementsOf(before);
    }

    private static List<String> addressesOf(Trial trial, List<Integer> ids) {
        return ids.stream().map(id -> trial.cluster.broker(id).address()).toList();
    }

    private static void moved(Trial trial, List<Integer> ids) {
        for (int id : ids) {
            NodeCalls.down(trial, id, NodeState.STOPPED);
            NodeCalls.up(trial, id);
            trial.injected(Kind.MOVED, id);
        }
    }

    static void useBootstrapAddress(Trial trial) {
        int id = trial.pick(trial.model.brokers());
        boolean isPinned = trial.below(2) == 0;
        trial.openChaos();
        String address = isPinned
                ? trial.get(
                        trial.chaosName() + ".pinBootstrapAddress(" + id + ")",
                        () -> trial.scope().pinBootstrapAddress(id))
                : trial.get(
                        trial.chaosName() + ".bootstrapAddress()",
                        () -> trial.scope().bootstrapAddress());
        trial.chaos("maybe()", chaos -> chaos.maybe());
        if (trial.model.serves() && !trial.shape.security().isEncrypted()) {
            assertThat(RawClient.isAnsweredAt(address))
                    .as("the bootstrap address answers")
                    .isEqualTo(!isPinned || trial.model.nodes.get(id) == NodeState.RUNNING);
        }
        HealCalls.close(trial);
    }

    /** Without a fault of nodes, nothing keeps a healed broker from its first address. */
    static void check(Trial trial) {
        Model model = trial.model;
        if (!model.hasNodeFaults() && !model.has(Kind.MOVED) && model.brokers().equals(trial.shape.brokerIds())) {
            assertThat(trial.cluster.bootstrapServers())
                    .as("the addresses")
                    .isEqualTo(trial.firstClientConfig.get("bootstrap.servers"));
        }
    }

    private static String unsecuredAddress(Trial trial, int id) {
        String[] all = trial.cluster.adminConfig().get("bootstrap.servers").split(",", -1);
        return all[trial.model.brokers().indexOf(id)];
    }

    private static List<Integer> reachableBrokers(Trial trial) {
        return trial.model.nodesIn(NodeState.RUNNING).stream()
                .filter(trial.model.brokers()::contains)
                .toList();
    }

    private static List<Integer> notPausedBrokers(Trial trial) {
        return trial.model.nodesIn(NodeState.RUNNING, NodeState.KILLED, NodeState.STOPPED).stream()
                .filter(id -> !trial.model.has(Kind.VANISHED, id))
                .filter(trial.model.brokers()::contains)
                .toList();
    }
}
