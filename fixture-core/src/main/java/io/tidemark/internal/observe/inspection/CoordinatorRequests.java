package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Outcome;
import io.tidemark.internal.nodes.node.RepeatedCall;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.state.GroupState;
import io.tidemark.state.NodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to coordinators through the brokers' request routers, and copes with brokers that stop or restart
 * meanwhile.
 */
public final class CoordinatorRequests {

    private CoordinatorRequests() {}

    /**
     * Returns all brokers, starting with the coordinator of an id. The order matters after a failover: the previous
     * coordinator may still answer as if it were the current one.
     *
     * @param topic the internal topic whose partition leaders are the coordinators
     */
    static List<Node> coordinatorFirst(ClusterNodes nodes, ClusterView view, String topic, String id) {
        int coordinator = coordinator(view, topic, id);
        return nodes.brokers().stream()
                .sorted(Comparator.comparing(broker -> broker.id() != coordinator))
                .toList();
    }

    /** Returns the broker that coordinates an id according to the controller's metadata, or -1 if there is none. */
    public static int coordinator(ClusterNodes nodes, String topic, String id) {
        return coordinator(nodes.viewOfMetadata(), topic, id);
    }

    static int coordinator(ClusterView view, String topic, String id) {
        MetadataReport metadata = view.metadata();
        Topic image = metadata == null ? null : metadata.topic(topic);
        if (image == null) {
            return -1;
        }
        Partition partition =
                image.partition(CoordinatorPartition.of(id, image.partitions().size()));
        return partition == null || !partition.hasLeader() ? -1 : partition.leader();
    }

    /**
     * Returns the leader epoch of the partition that stores an id, if its leader is ready. It is -1 if there is no such topic yet.
     *
     * @param topic the internal topic whose partition leaders are the coordinators
     */
    public static OptionalInt coordinatorEpoch(ClusterView view, String topic, String id) {
        if (view.metadata() == null) {
            return OptionalInt.empty();
        }
        return Selection.storing(topic, id).in(view).stream()
                .map(stored -> ClusterView.hasLeaderInOffice(stored)
                        ? OptionalInt.of(stored.leaderEpoch())
                        : OptionalInt.empty())
                .findFirst()
                .orElse(OptionalInt.of(-1));
    }

    /**
     * Returns the answer of a broker, or null if it does not run, or was killed, paused or restarted before it
     * answered.
     *
     * @throws ClusterException if the broker runs but does not answer in time
     */
    public static <R extends ApiMessage> @Nullable R ask(
            Node broker, ApiMessage request, Class<R> answer, long timeoutMs) {
        return command(broker, new CallApi(request), timeoutMs)
                .map(answer::cast)
                .orElse(null);
    }

    /** Sends a request to the coordinator of a group, also if that changes meanwhile. */
    public static <R extends ApiMessage> Answer<R> ofGroup(
            ClusterNodes nodes,
            GroupState group,
            ApiMessage request,
            Class<R> type,
            Function<R, Short> errorCode,
            String task) {
        return new RepeatedCall<>(nodes, nodes.brokers(), request, type, task)
                .send(
                        () -> {
                            int elected = coordinator(nodes, InternalTopics.CONSUMER_OFFSETS, group.groupId());
                            return Optional.of(elected < 0 ? group.coordinator() : elected)
                                    .filter(nodes::has)
                                    .map(nodes::broker);
                        },
                        node -> false,
                        response -> switch (ErrorCode.forCode(errorCode.apply(response))) {
                            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS -> true;
                            default -> false;
                        });
    }

    /** Asks like {@link #ask}. The result is also empty if the broker lacks the API, as older releases of Apache Kafka may. */
    static <R extends ApiMessage> Optional<R> askIfServed(
            Node broker, ApiKey api, ApiMessage request, Class<R> answer, long timeoutMs) {
        return Optional.ofNullable(ask(broker, Node.apiVersionsRequest(), ApiVersionsResponse.class, timeoutMs))
                .filter(versions -> versions.apiKeys().stream().anyMatch(served -> served.apiKey() == api.id()))
                .map(versions -> ask(broker, request, answer, timeoutMs));
    }

    /** Returns the reply of a node to a command; empty in the cases in which {@link #ask} returns null. */
    public static <R> Optional<R> command(Node broker, NodeCommand<R> command, long timeoutMs) {
        BackendNode life = broker.current();
        if (broker.state() != NodeState.RUNNING) {
            return Optional.empty();
        }
        CompletableFuture<R> reply = life.send(command);
        return Optional.ofNullable(Outcome.awaitUnless(
                () -> broker.state() != NodeState.RUNNING
                        || broker.current() != life
                        || (reply.isDone() && broker.hasEnded(life)),
                reply,
                timeoutMs,
                "ask " + broker));
    }
}
