package io.tidemark.chaos.internal.members;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The broker that coordinates a group at the time of each request. */
record Coordinator(ClusterNodes nodes, String groupId) {
    /** Returns the response; empty if no coordinator runs, if it does not respond in time, or if the caller gives up. */
    <R extends ApiMessage> Optional<R> ask(ApiMessage request, Class<R> type, BooleanSupplier isGivenUp) {
        int id = CoordinatorRequests.coordinator(nodes, InternalTopics.CONSUMER_OFFSETS, groupId);
        if (!nodes.has(id) || nodes.broker(id).state() != NodeState.RUNNING) {
            return Optional.empty();
        }
        Node broker = nodes.broker(id);
        int outages = broker.outages();
        CompletableFuture<ApiMessage> response = broker.send(request);
        Wait.upTo(nodes.timeoutMs(), "the coordinator of group " + groupId)
                .untilDone(response, () -> isGivenUp.getAsBoolean() || broker.outages() != outages);
        return response.state() == CompletableFuture.State.SUCCESS
                ? Optional.of(type.cast(response.resultNow()))
                : Optional.empty();
    }

    /** Asks with a request that the coordinator does not hold. It is not given up, so that no later one overtakes it. */
    <R extends ApiMessage> Optional<R> ask(ApiMessage request, Class<R> type) {
        return ask(request, type, () -> false);
    }
}
