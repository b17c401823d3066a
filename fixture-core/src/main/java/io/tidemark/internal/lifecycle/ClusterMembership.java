package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.UnregisterBrokerRequest;
import io.tidemark.broker.protocol.message.UnregisterBrokerResponse;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ClusterFiles;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Outcome;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds nodes to a running cluster and removes them, with the requests that an operator's tools would send. Changes are
 * made one at a time.
 */
public final class ClusterMembership {
    private final ClusterNodes nodes;
    private final ClusterLayout layout;
    private final ClusterControl control;
    private final ClusterQuorum quorum;
    private final FaultLog faultLog;

    /** The controllers that became voters after the start. A running node may know them only from the metadata log. */
    private final Set<Integer> addedVoterIds = new HashSet<>();

    /** @param faultLog records what is done to the nodes that are added */
    ClusterMembership(ClusterNodes nodes, ClusterLayout layout, ClusterControl control, FaultLog faultLog) {
        this.nodes = nodes;
        this.layout = layout;
        this.control = control;
        this.quorum = new ClusterQuorum(nodes, layout.clusterId());
        this.faultLog = faultLog;
    }

    public Node addBroker() {
        return addBroker(layout.nextBrokerId());
    }

    public synchronized Node addBroker(int id) {
        if (id < 0 || id >= ClusterSpec.CONTROLLER_ID || nodes.has(id)) {
            throw new IllegalArgumentException("Broker [" + id + "] cannot be added: the cluster has " + nodes.all()
                    + "; take an id of 0 to " + (ClusterSpec.CONTROLLER_ID - 1) + " that none of them has");
        }
        for (Node other : nodes.brokers()) {
            if (other.listeners().equals(layout.firstListeners(id))) {
                throw new IllegalStateException("Broker [" + id + "] cannot be added: " + other
                        + " has its address; heal the swap of addresses first");
            }
        }
        configureLike(nodes.brokerIds(), id);
        Node broker = layout.createBroker(control, id);
        start(broker);
        Readiness.awaitNothing(
                nodes,
                () -> Readiness.missingOf(nodes.viewOfMetadata(), id, true),
                "The new " + broker + " is not ready",
                timeoutMs());
        broker.recordAction("added", "was added");
        return broker;
    }

    public synchronized List<PartitionState> removeBroker(int id, HeldReplicas fate) {
        Node broker = nodes.broker(id);
        if (layout.voterIds().contains(id)) {
            throw new IllegalStateException("Broker [" + id
                    + "] cannot be removed: it is a controller too; call removeController(" + id + ") first");
        }
        if (nodes.runningBrokerIds().stream().allMatch(other -> other == id)) {
            throw new IllegalStateException("Broker [" + id + "] cannot be removed: no other broker runs");
        }
        ReplicaReassignment reassignment = new ReplicaReassignment(nodes, id);
        List<PartitionState> held = reassignment.held();
        if (!held.isEmpty() && fate == HeldReplicas.REFUSE) {
            throw new IllegalStateException("Broker [" + id + "] cannot be removed: it holds replicas of "
                    + ReplicaReassignment.names(held) + "; have them moved to other brokers with removeBroker(" + id
                    + ", HeldReplicas.MOVE), or given up with HeldReplicas.ABANDON");
        }
        if (fate == HeldReplicas.MOVE) {
            reassignment.run();
        }
        end(broker);
        unregister(id);
        forget(broker);
        List<PartitionState> left = reassignment.held();
        String replicas = left.isEmpty() ? "" : "gave up its replicas of " + ReplicaReassignment.names(left);
        broker.recordAction(
                left.isEmpty() ? "removed" : "removed, " + replicas,
                left.isEmpty() ? "was removed" : replicas + ", and was removed");
        return left;
    }

    public Node addController() {
        return addController(layout.nextControllerId());
    }

    public synchronized Node addController(int id) {
        boolean givesVoteBack = layout.isCombined(id) && nodes.has(id);
        if (layout.voterIds().contains(id) || !(givesVoteBack || id >= ClusterSpec.CONTROLLER_ID)) {
            throw new IllegalArgumentException("Controller [" + id + "] cannot be added: the controllers are "
                    + nodes.controllers() + "; take an id of " + ClusterSpec.CONTROLLER_ID
                    + " or more that none of them has");
        }
        if (layout.isOfCopiedData()) {
            throw new IllegalStateException("Controller [" + id + "] cannot be added to a cluster that started with the"
                    + " data of another: its metadata log has the addresses of the other cluster's controllers, and the"
                    + " new one would connect to those; start enough controllers before you save the data");
        }
        quorum.makeChangeable();
        if (!givesVoteBack) {
            configureLike(layout.voterIds(), id);
        }
        Node controller = givesVoteBack ? nodes.node(id) : layout.createController(control, id);
        if (!givesVoteBack) {
            start(controller);
        }
        try {
            quorum.add(controller, layout.controllerPort(id));
        } catch (RuntimeException e) {
            if (!givesVoteBack) {
                forget(controller);
            }
            throw e;
        }
        layout.addVoter(id);
        addedVoterIds.add(id);
        controller.recordAction("has a vote among the controllers " + layout.voterIds());
        return controller;
    }

    public synchronized void removeController(int id) {
        List<Integer> voters = layout.voterIds();
        if (!voters.contains(id)) {
            throw new IllegalArgumentException(
                    "There is no controller [" + id + "]; the controllers are " + nodes.controllers());
        }
        if (voters.size() == 1) {
            throw new IllegalStateException(
                    "Controller [" + id + "] cannot be removed: it is the only one; add another first");
        }
        if (voters.stream()
                .noneMatch(left -> left != id && layout.firstVoterIds().contains(left))) {
            control.require(Capability.REPLACE_CONTROLLERS);
        }
        Node controller = nodes.node(id);
        quorum.makeChangeable();
        if (voters.stream().allMatch(left -> left == id || addedVoterIds.contains(left))) {
            // Lets lagging nodes learn of the remaining voters. Afterwards they would have no controller to ask.
            Readiness.allowForNewestMetadata(nodes);
        }
        quorum.remove(controller);
        layout.removeVoter(id);
        controller.recordAction("has no vote any more; the controllers are " + layout.voterIds());
        if (!controller.isBroker()) {
            end(controller);
            forget(controller);
        }
    }

    /**
     * Restores the nodes that the cluster started with: adds the removed ones again, with empty folders, and removes
     * the added ones.
     */
    synchronized void restore() {
        List<Integer> brokers = nodes.brokerIds();
        layout.firstBrokerIds().stream().filter(id -> !brokers.contains(id)).forEach(this::addBroker);
        List<Integer> voters = layout.voterIds();
        layout.firstVoterIds().stream().filter(id -> !voters.contains(id)).forEach(this::addController);
        voters.stream().filter(id -> !layout.firstVoterIds().contains(id)).forEach(this::removeController);
        brokers.stream()
                .filter(id -> !layout.firstBrokerIds().contains(id))
                .forEach(id -> removeBroker(id, HeldReplicas.ABANDON));
        layout.forgetAddedIds();
    }

    /** A new node with the declared release could not join a cluster that was upgraded since. */
    private void configureLike(List<Integer> others, int id) {
        layout.configs().set(id, layout.configs().typicalOf(others));
    }

    private void start(Node node) {
        nodes.add(List.of(node));
        try {
            Outcome.await(node.begin(), timeoutMs(), "start " + node);
            node.serving(faultLog);
        } catch (RuntimeException e) {
            forget(node);
            throw e;
        }
    }

    private static void end(Node node) {
        if (node.state() == NodeState.RUNNING) {
            node.stop();
        }
    }

    private void forget(Node node) {
        node.returnHost();
        node.close(false);
        nodes.remove(node);
        control.forget(node.id());
        ClusterFiles.delete(node.directory());
    }

    private void unregister(int id) {
        MetadataReport before = nodes.viewOfMetadata().metadata();
        boolean wasRegistered = before == null || before.brokers().containsKey(id);
        Answer<UnregisterBrokerResponse> answer = nodes.askController(
                new UnregisterBrokerRequest().setBrokerId(id),
                UnregisterBrokerResponse.class,
                "unregister broker " + id);
        UnregisterBrokerResponse response = answer.response();
        if (response.errorCode() != ErrorCode.NONE.code()
                && !(wasRegistered && answer.isRepetition(response.errorCode(), ErrorCode.BROKER_ID_NOT_REGISTERED))) {
            throw new ClusterException("Could not unregister broker " + id + ": "
                    + ErrorCode.forCode(response.errorCode())
                    + (response.errorMessage() == null ? "" : ": " + response.errorMessage()));
        }
        Readiness.awaitNothing(
                nodes,
                () -> nodes.viewOfMetadata().snapshots().values().stream()
                        .filter(node ->
                                node.nodeId() != id && node.metadata().brokers().containsKey(id))
                        .map(node -> "node " + node.nodeId() + " still has it registered")
                        .toList(),
                "Broker " + id + " is unregistered, but not every node has applied this",
                timeoutMs());
    }

    private long timeoutMs() {
        return nodes.timeoutMs();
    }
}
