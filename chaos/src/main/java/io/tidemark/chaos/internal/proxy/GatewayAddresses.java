package io.tidemark.chaos.internal.proxy;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.DescribeClusterResponse;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.protocol.message.ShareAcknowledgeResponse;
import io.tidemark.broker.protocol.message.ShareFetchResponse;

/**
 * Replaces the brokers' addresses in answers with those of the gateway, so that clients never connect to a broker
 * directly.
 */
final class GatewayAddresses {
    private GatewayAddresses() {}

    /** Returns the gateway's port for a broker's address. */
    @FunctionalInterface
    interface Ports {
        int portTo(String host, int port);
    }

    /** Replaces all addresses in an answer. Returns true if there was one. */
    static boolean replace(ApiMessage answer, Ports ports) {
        if (answer instanceof MetadataResponse metadata) {
            metadata.brokers()
                    .forEach(broker -> broker.setPort(ports.portTo(broker.host(), broker.port()))
                            .setHost(Gateway.HOST));
            return !metadata.brokers().isEmpty();
        }
        if (answer instanceof DescribeClusterResponse cluster) {
            cluster.brokers()
                    .forEach(broker -> broker.setPort(ports.portTo(broker.host(), broker.port()))
                            .setHost(Gateway.HOST));
            return !cluster.brokers().isEmpty();
        }
        if (answer instanceof ProduceResponse produced) {
            produced.nodeEndpoints()
                    .forEach(node ->
                            node.setPort(ports.portTo(node.host(), node.port())).setHost(Gateway.HOST));
            return !produced.nodeEndpoints().isEmpty();
        }
        if (answer instanceof FetchResponse fetched) {
            fetched.nodeEndpoints()
                    .forEach(node ->
                            node.setPort(ports.portTo(node.host(), node.port())).setHost(Gateway.HOST));
            return !fetched.nodeEndpoints().isEmpty();
        }
        if (answer instanceof ShareFetchResponse shared) {
            shared.nodeEndpoints()
                    .forEach(node ->
                            node.setPort(ports.portTo(node.host(), node.port())).setHost(Gateway.HOST));
            return !shared.nodeEndpoints().isEmpty();
        }
        if (answer instanceof ShareAcknowledgeResponse shared) {
            shared.nodeEndpoints()
                    .forEach(node ->
                            node.setPort(ports.portTo(node.host(), node.port())).setHost(Gateway.HOST));
            return !shared.nodeEndpoints().isEmpty();
        }
        return answer instanceof FindCoordinatorResponse found && replace(found, ports);
    }

    /** Versions below 4 have a single coordinator in the top-level fields. An answer with an error has no address. */
    private static boolean replace(FindCoordinatorResponse found, Ports ports) {
        boolean isReplaced = false;
        if (found.port() > 0) {
            found.setPort(ports.portTo(found.host(), found.port())).setHost(Gateway.HOST);
            isReplaced = true;
        }
        for (FindCoordinatorResponse.Coordinator coordinator : found.coordinators()) {
            if (coordinator.port() > 0) {
                coordinator
                        .setPort(ports.portTo(coordinator.host(), coordinator.port()))
                        .setHost(Gateway.HOST);
                isReplaced = true;
            }
        }
        return isReplaced;
    }
}
