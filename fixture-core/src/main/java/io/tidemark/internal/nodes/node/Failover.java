package io.tidemark.internal.nodes.node;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Waits until the nodes act on a change of leaders. It does not wait for nodes that a fault may keep from learning of the
 * change, and so for none while the controllers have no quorum. Thread-safe.
 */
public final class Failover {
    /** A test that sets a longer timeout for sessions or for the quorum does not want to wait for it. */
    private static final long LONGEST_DETECTION_MS = 10_000;

    private static final long PATIENCE_MS = 30_000;

    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final Map<String, String> config;
    private final BiConsumer<String, String> warnings;

    /** @param warnings receives the subject and the text of a wait that was given up */
    public Failover(
            ClusterNodes nodes,
            ClusterControl control,
            Map<String, String> config,
            BiConsumer<String, String> warnings) {
        this.nodes = nodes;
        this.control = control;
        this.config = config;
        this.warnings = warnings;
    }

    /** Waits until a node whose crash was reported is replaced, unless the crash notice is switched off. */
    public void afterCrash(Node crashed) {
        if (BooleanSetting.isTrue(config.getOrDefault(BrokerConfigs.CRASH_NOTICE_ENABLE, "true"))) {
            awaitReplaced(crashed, control.noticesCrashes());
        }
    }

    /** Waits until a node that was shut down is replaced. */
    public void afterStop(Node stopped) {
        awaitReplaced(stopped, false);
    }

    /** Waits until the nodes have the leader epochs of these states, so that the former leaders accept no more records. */
    public void afterElections(List<PartitionState> elected) {
        Predicate<ClusterView> areKnown = view -> elected.stream().allMatch(state -> isKnown(state, view));
        if (elected.size() == 1) {
            PartitionState only = elected.getFirst();
            await(only.name(), new TakeSnapshot(only.topic(), only.partition()), areKnown);
        } else {
            await("cluster", new TakeSnapshot(), areKnown);
        }
    }

    /**
     * Waits until the nodes act on the elections that a test may have seen. Otherwise a new leader that does not know of its
     * election yet would get the held records of the former one.
     */
    public void beforeHeal() {
        List<PartitionState> elected = new ArrayList<>();
        await("cluster", new TakeSnapshot(), view -> {
            if (elected.isEmpty()) {
                elected.addAll(view.partitions());
            }
            return elected.stream().allMatch(state -> state.leader().isEmpty() || isKnown(state, view));
        });
    }

    private static boolean isKnown(PartitionState elected, ClusterView view) {
        return view.snapshots().values().stream()
                .map(node -> node.partition(elected.topic(), elected.partition()))
                .allMatch(replica -> replica == null
                        || replica.leaderEpoch() >= elected.leaderEpoch()
                        || !replica.topicId().toString().equals(elected.topicId()));
    }

    private void awaitReplaced(Node ended, boolean isNoticed) {
        BackendNode run = ended.current();
        await(ended.toString(), new TakeSnapshot(), view -> {
            if (!run.equals(ended.current())) {
                // Another thread has restarted it.
                return true;
            }
            if (nodes.controllers().contains(ended) && lacksController(view)) {
                return !isNoticed && isLong(BrokerConfigs.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS);
            }
            Collection<NodeReport> reports = view.snapshots().values();
            if (reports.stream().allMatch(node -> node.metadata().isActive(ended.id()))) {
                return !isNoticed && isLong(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS);
            }
            return reports.stream().allMatch(node -> hasReplaced(node, ended.id()));
        });
    }

    /** The view lacks the nodes behind a fault, and one of them may be the active controller. */
    private boolean lacksController(ClusterView view) {
        return view.activeController().isEmpty()
                && nodes.controllers().stream()
                        .allMatch(voter -> voter.state() != NodeState.RUNNING
                                || view.snapshots().containsKey(voter.id()));
    }

    private boolean isLong(String timeout) {
        return Long.parseLong(config.getOrDefault(timeout, "0").strip()) > LONGEST_DETECTION_MS;
    }

    private static boolean hasReplaced(NodeReport node, int brokerId) {
        for (MetadataReport.Topic topic : node.metadata().topics().values()) {
            for (Map.Entry<Integer, MetadataReport.Partition> entry :
                    topic.partitions().entrySet()) {
                MetadataReport.Partition partition = entry.getValue();
                ReplicaSnapshot replica = node.partition(topic.name(), entry.getKey());
                boolean isBehind = replica != null && replica.leaderEpoch() < partition.leaderEpoch();
                if (partition.hasLeader() && (isBehind || partition.isr().contains(brokerId))) {
                    return false;
                }
            }
        }
        return !node.metadata().isActive(brokerId);
    }

    /** Throws nothing after a timeout or an interrupt: the fault has happened, and its caller must get to heal it. */
    private void await(String subject, TakeSnapshot wanted, Predicate<ClusterView> isDone) {
        try {
            boolean isInTime = Wait.upTo(PATIENCE_MS, "the failover of " + subject)
                    .until(() -> {
                        List<Node> informed = informed();
                        ClusterView view = ClusterView.of(informed, wanted, config, 0);
                        return informed.isEmpty() || (view.snapshots().size() == informed.size() && isDone.test(view));
                    });
            if (!isInTime) {
                warnings.accept(
                        subject, "had not finished its failover after " + PATIENCE_MS + " ms, and the test went on");
            }
        } catch (ClusterException e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
    }

    /** Returns the nodes that are sure to learn what the active controller decides, whichever one that is. */
    private List<Node> informed() {
        List<Node> electable = nodes.connectivity().electable(this::reaches);
        return electable.isEmpty()
                ? List.of()
                : nodes.all().stream()
                        .filter(node -> electable.stream().allMatch(leader -> reaches(node, leader)))
                        .toList();
    }

    private boolean reaches(Node node, Node controller) {
        return node.state() == NodeState.RUNNING && !control.obstacles().mayBlockMetadata(node.id(), controller.id());
    }
}
