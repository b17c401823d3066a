package io.tidemark.broker.api.metadata;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.controller.MetadataVersions;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ControllerRegistration;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.ListenerType;
import io.tidemark.broker.protocol.message.DescribeClusterRequest;
import io.tidemark.broker.protocol.message.DescribeClusterResponse;
import io.tidemark.broker.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.tidemark.broker.types.Endpoint;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Handles DescribeCluster requests: returns the brokers on a broker's listener, and the controllers on a controller's.
 */
public final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequest> {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;
    private static final short FIRST_VERSION_WITH_ENDPOINT_TYPE = 1;

    private final String clusterId;
    private final ListenerType listenerType;
    private final Supplier<MetadataImage> metadata;
    private final IntSupplier controllerId;
    private final RandomGenerator random;

    private DescribeClusterHandler(
            String clusterId,
            ListenerType listenerType,
            Supplier<MetadataImage> metadata,
            IntSupplier controllerId,
            RandomGenerator random) {
        this.clusterId = clusterId;
        this.listenerType = listenerType;
        this.metadata = metadata;
        this.controllerId = controllerId;
        this.random = random;
    }

    /**
     * Creates the handler for brokers' listeners. As in Metadata responses, any live broker is given as the
     * controller.
     */
    public static DescribeClusterHandler ofBrokers(
            String clusterId, Supplier<MetadataImage> metadata, RandomGenerator random) {
        return new DescribeClusterHandler(clusterId, ListenerType.BROKER, metadata, () -> -1, random);
    }

    /**
     * Creates the handler for controllers' listeners.
     *
     * @param controllerId supplies the id of the quorum's leader, or -1 if it is unknown
     */
    public static DescribeClusterHandler ofControllers(
            String clusterId, Supplier<MetadataImage> metadata, IntSupplier controllerId, RandomGenerator random) {
        return new DescribeClusterHandler(clusterId, ListenerType.CONTROLLER, metadata, controllerId, random);
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.DESCRIBE_CLUSTER;
    }

    @Override
    public void handle(RequestContext context, DescribeClusterRequest request) {
        if (listenerType == ListenerType.CONTROLLER && lacksControllerRegistrations()) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.UNSUPPORTED_VERSION)
                    .setErrorMessage("Clients can use controllers from metadata.version 3.7-IV0 on; ask a broker"));
            return;
        }
        byte expected = listenerType == ListenerType.BROKER ? BROKERS : CONTROLLERS;
        if (context.apiVersion() < FIRST_VERSION_WITH_ENDPOINT_TYPE && expected != BROKERS) {
            // These clients ask for brokers, and do not know the error for a wrong listener.
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.INVALID_REQUEST)
                    .setErrorMessage("Listener " + context.listenerName()
                            + " is of a controller, which knows only later versions of this request"));
            return;
        }
        if (request.endpointType() != expected) {
            boolean exists = request.endpointType() == BROKERS || request.endpointType() == CONTROLLERS;
            ErrorCode error = exists ? ErrorCode.MISMATCHED_ENDPOINT_TYPE : ErrorCode.UNSUPPORTED_ENDPOINT_TYPE;
            context.respond(errorResponse(request, context.apiVersion(), error)
                    .setErrorMessage("Endpoint type is [" + request.endpointType() + "]; expected " + expected
                            + " on listener " + context.listenerName()));
            return;
        }
        DescribeClusterResponse response = new DescribeClusterResponse()
                .setClusterId(clusterId)
                .setEndpointType(expected)
                .setClusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.NOT_REQUESTED);
        ClusterView view = new ClusterView(metadata.get(), context.listenerName());
        if (listenerType == ListenerType.BROKER) {
            response.setControllerId(view.anyNodeId(random));
            addBrokers(view, request.includeFencedBrokers(), response);
        } else {
            response.setControllerId(controllerId.getAsInt());
            addControllers(view, response);
        }
        context.respond(response);
    }

    /** The level is 0 while a controller that starts has no metadata yet. Clients then ask again. */
    private boolean lacksControllerRegistrations() {
        short level = metadata.get().featureLevel(ControllerFeatures.METADATA_VERSION);
        return level > 0 && level < MetadataVersions.WITH_CONTROLLER_REGISTRATIONS;
    }

    private static void addBrokers(ClusterView view, boolean includeFenced, DescribeClusterResponse response) {
        for (BrokerRegistration broker : view.image().cluster().brokers().values()) {
            Endpoint endpoint = broker.endpoint(view.listener());
            if (endpoint != null && (includeFenced || !broker.fenced())) {
                response.brokers()
                        .add(new DescribeClusterBroker()
                                .setBrokerId(broker.id())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())
                                .setRack(broker.rack())
                                .setIsFenced(broker.fenced()));
            }
        }
    }

    private static void addControllers(ClusterView view, DescribeClusterResponse response) {
        for (ControllerRegistration controller :
                view.image().cluster().controllers().values()) {
            for (Endpoint endpoint : controller.endpoints()) {
                if (endpoint.listener().equals(view.listener())) {
                    response.brokers()
                            .add(new DescribeClusterBroker()
                                    .setBrokerId(controller.id())
                                    .setHost(endpoint.host())
                                    .setPort(endpoint.port()));
                }
            }
        }
    }

    @Override
    public DescribeClusterResponse errorResponse(DescribeClusterRequest request, short version, ErrorCode error) {
        return new DescribeClusterResponse().setErrorCode(error.code());
    }
}
