package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.PartitionHandle;
import io.tidemark.assertions.ClusterAssert;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Nests and closes {@code Chaos} objects, heals, resets, and starts from saved data. */
final class HealCalls {
    private HealCalls() {}

    static void nest(Trial trial) {
        if (trial.depth() < 3) {
            trial.openChaos();
        }
    }

    static void heal(Trial trial) {
        trial.underFault(Overlaps.SEPARATE_CONTROLLERS, () -> trial.chaos("heal()", Chaos::heal));
        healed(trial, trial.depth());
    }

    static void close(Trial trial) {
        int depth = trial.depth();
        trial.closeChaos();
        healed(trial, depth);
        trial.model.records.change(
                Outcome.OPEN,
                trial.model.hasNodeFaults() ? Outcome.ABANDONED : Outcome.ABORTED,
                each -> each.depth == depth);
    }

    /** The faults of one {@code Chaos} have ended. Those of the others are still in force. */
    private static void healed(Trial trial, int depth) {
        Model model = trial.model;
        List<Kind> ended = model.faults.stream()
                .filter(fault -> fault.depth() == depth)
                .map(Model.Injected::kind)
                .toList();
        model.end(fault -> fault.depth() == depth);
        if (model.hasNodeFaults()) {
            return;
        }
        if (!model.isCalm() && ended.stream().noneMatch(Kind::disturbsNodes)) {
            // A heal that finds no fault of its own need not wait for the recovery from earlier ones.
            awaitHealthy(trial);
            return;
        }
        recovered(trial);
        if (ended.contains(Kind.LEADERS) && !model.has(Kind.LEADERS)) {
            PartitionState state = trial.orders(0).snapshot();
            assertThat(state.leader())
                    .as("the preferred leader of %s", state)
                    .hasValue(state.replicaIds().get(0));
        }
        if (ended.contains(Kind.SECURITY) || ended.contains(Kind.QUOTA)) {
            SecurityCalls.check(trial);
        }
    }

    private static void recovered(Trial trial) {
        trial.model.recover();
        for (int partition = 0;
                partition < trial.shape.partitions() && !trial.model.records.doubtful.isEmpty();
                partition++) {
            PartitionHandle orders = trial.orders(partition);
            // A record that is not committed yet could still be lost if a busy machine gets its leader fenced.
            Wire.until("a leader that has committed its log", () -> {
                PartitionState state = orders.snapshot();
                boolean isCommitted = state.highWatermark().isPresent()
                        && state.highWatermark()
                                .equals(state.logEndOffset(state.leader().getAsInt()));
                if (isCommitted || trial.model.hasLongSessions()) {
                    trial.model.records.resolve(
                            state.partition(), orders.recordsOn(state.leader().orElseThrow()));
                    return true;
                }
                return false;
            });
        }
    }

    static void healPartly(Trial trial) {
        boolean ofLinks = trial.below(2) == 0;
        trial.oneOf(
                ofLinks
                        ? new ChaosCall("healLinks()", Chaos::healLinks)
                        : new ChaosCall("healRequests()", Chaos::healRequests));
        Set<Kind> ended = ofLinks ? Set.of(Kind.LINK) : Set.of(Kind.NODE_REQUESTS, Kind.REFUSED_PROBES);
        trial.model.end(fault -> fault.depth() == trial.depth() && ended.contains(fault.kind()));
    }

    static void healCluster(Trial trial) {
        trial.call("cluster.heal()", trial.cluster::heal);
        trial.model.end(
                fault -> !Set.of(Kind.LEADERS, Kind.SECURITY, Kind.QUOTA).contains(fault.kind()));
        trial.model.records.change(Outcome.ABANDONED, Outcome.ABORTED, each -> true);
        awaitHealthy(trial);
        recovered(trial);
    }

    static void awaitHealthy(Trial trial) {
        trial.call("cluster.awaitHealthy(Wire.PATIENCE)", () -> trial.cluster.awaitHealthy(Wire.PATIENCE));
    }

    static void reset(Trial trial) {
        if (trial.isFromSavedData) {
            trial.call(
                    "assertThrows(IllegalStateException.class, cluster::reset)",
                    () -> assertThrows(IllegalStateException.class, trial.cluster::reset));
            return;
        }
        boolean hadChanges = trial.model.has(Kind.SECURITY) || trial.model.has(Kind.QUOTA);
        Runnable reset = () -> trial.call("cluster.reset()", trial.cluster::reset);
        boolean keepsBrokers = trial.model.brokers().equals(trial.shape.brokerIds());
        if (trial.underFault(
                id -> trial.model.brokers().contains(id)
                        ? keepsBrokers
                        : trial.shape.voterIds().contains(id),
                reset)) {
            // The end of a broker has moved leaders, so the cluster does not look like a new one.
            assertThat(trial.cluster.topics()).isEqualTo(trial.whenNew.get("topics"));
            reset.run();
        }
        trial.model = new Model(trial.shape);
        assertThat(ClusterChecks.appearance(trial.cluster, trial.model.hasLongSessions()))
                .as("the cluster after a reset")
                .containsExactlyInAnyOrderEntriesOf(trial.whenNew);
        Claims claims = new Claims(trial);
        claims.cluster().later().passes("isQuiet()", ClusterAssert::isQuiet);
        claims.check();
        if (hadChanges) {
            SecurityCalls.check(trial);
        }
    }

    /** Saves the data, whatever is down, and continues with a cluster that starts from them. */
    static void saveAndStart(Trial trial) {
        Model model = trial.model;
        boolean hasOtherNodes = trial.hasChangedVoters || !model.brokers().equals(trial.shape.brokerIds());
        // These faults are in the files, and nothing would heal them in the copy.
        if (hasOtherNodes
                || Stream.of(Kind.FLIPPED_BIT, Kind.SECURITY, Kind.QUOTA).anyMatch(model::has)) {
            return;
        }
        String name = trial.newName("saved");
        trial.call(
                "cluster.saveTo(folder.resolve('" + name + "'))",
                () -> trial.cluster.saveTo(trial.folder.resolve(name)));
        trial.check();
        trial.call("cluster.close()", trial.cluster::close);
        while (trial.depth() > 0) {
            trial.closeChaos();
        }
        trial.cluster = trial.get(
                "cluster = builder.from(folder.resolve('" + name + "')).start()",
                () -> trial.builder.from(trial.folder.resolve(name)).start());
        trial.isFromSavedData = true;
        trial.firstClientConfig = trial.cluster.clientConfig();
        model.end(fault -> true);
        model.records.change(Outcome.ABANDONED, Outcome.UNKNOWN, each -> true);
        for (Transaction transaction : model.records.transactions) {
            transaction.handle = null;
            transaction.depth = 0;
        }
        awaitHealthy(trial);
        recovered(trial);
    }
}
