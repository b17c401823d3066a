package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.metadata.LoggerConfigsHandler;
import io.tidemark.broker.api.metadata.NodeLoggers;
import io.tidemark.broker.api.quota.HostNameGuard;
import io.tidemark.broker.api.quota.HostNames;
import io.tidemark.broker.api.quota.MutationControl;
import io.tidemark.broker.controller.Controller;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AllocateProducerIdsRequest;
import io.tidemark.broker.protocol.message.AllocateProducerIdsResponse;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.tidemark.broker.protocol.message.AlterPartitionRequest;
import io.tidemark.broker.protocol.message.AlterPartitionResponse;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.tidemark.broker.protocol.message.AssignReplicasToDirsRequest;
import io.tidemark.broker.protocol.message.AssignReplicasToDirsResponse;
import io.tidemark.broker.protocol.message.BrokerHeartbeatRequest;
import io.tidemark.broker.protocol.message.BrokerHeartbeatResponse;
import io.tidemark.broker.protocol.message.BrokerRegistrationRequest;
import io.tidemark.broker.protocol.message.BrokerRegistrationResponse;
import io.tidemark.broker.protocol.message.ControllerRegistrationRequest;
import io.tidemark.broker.protocol.message.ControllerRegistrationResponse;
import io.tidemark.broker.protocol.message.CreateAclsRequest;
import io.tidemark.broker.protocol.message.CreateAclsResponse;
import io.tidemark.broker.protocol.message.CreateDelegationTokenRequest;
import io.tidemark.broker.protocol.message.CreateDelegationTokenResponse;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.DeleteAclsRequest;
import io.tidemark.broker.protocol.message.DeleteAclsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import io.tidemark.broker.protocol.message.ElectLeadersRequest;
import io.tidemark.broker.protocol.message.ElectLeadersResponse;
import io.tidemark.broker.protocol.message.ExpireDelegationTokenRequest;
import io.tidemark.broker.protocol.message.ExpireDelegationTokenResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.ListPartitionReassignmentsResponse;
import io.tidemark.broker.protocol.message.RenewDelegationTokenRequest;
import io.tidemark.broker.protocol.message.RenewDelegationTokenResponse;
import io.tidemark.broker.protocol.message.UnregisterBrokerRequest;
import io.tidemark.broker.protocol.message.UnregisterBrokerResponse;
import io.tidemark.broker.protocol.message.UnregisterControllerRequest;
import io.tidemark.broker.protocol.message.UnregisterControllerResponse;
import io.tidemark.broker.quorum.QuorumController;
import io.tidemark.broker.quota.MutationQuota;
import io.tidemark.broker.quota.MutationUsage;
import io.tidemark.broker.time.Clock;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the handlers for requests on a controller's listener that change the metadata or belong to the Raft quorum.
 */
public final class ControllerApis {
    private static final short FIRST_VERSION_WITH_DELETION_DISABLED = 3;
    private static final short FIRST_VERSION_WITH_TOKEN_REQUESTER = 3;

    private ControllerApis() {}

    /** Replaces TOPIC_DELETION_DISABLED, which older clients do not know, by INVALID_REQUEST. */
    private static DeleteTopicsResponse withKnownErrors(DeleteTopicsResponse response, short version) {
        if (version < FIRST_VERSION_WITH_DELETION_DISABLED) {
            response.responses().stream()
                    .filter(topic -> topic.errorCode() == ErrorCode.TOPIC_DELETION_DISABLED.code())
                    .forEach(topic -> topic.setErrorCode(ErrorCode.INVALID_REQUEST.code()));
        }
        return response;
    }

    /**
     * Applies the client's quota to a change of topics (KIP-599).
     *
     * @param firstStrictVersion the first version whose clients know the error for changes above the quota
     */
    private static <Q, R> ControllerCommandHandler.Decision<Q, R> limited(
            MutationControl mutations,
            int firstStrictVersion,
            Mutation<Q, R> mutation,
            ObjIntConsumer<R> throttleTime) {
        return (controller, request, call) -> {
            MutationUsage.Request quota = mutations.request(call.context(), firstStrictVersion);
            CommandResult<ApiMessage, R> result = mutation.decide(controller, request, quota);
            throttleTime.accept(result.reply(), quota.throttleTimeMs());
            call.context().throttle(quota.throttleTimeMs());
            return result;
        };
    }

    /** A decision of the controller that a quota limits. */
    @FunctionalInterface
    private interface Mutation<Q, R> {
        CommandResult<ApiMessage, R> decide(Controller controller, Q request, MutationQuota quota);
    }

    private static CreateDelegationTokenResponse withKnownFields(
            CreateDelegationTokenResponse response, short version) {
        return version >= FIRST_VERSION_WITH_TOKEN_REQUESTER
                ? response
                : response.setTokenRequesterPrincipalType("").setTokenRequesterPrincipalName("");
    }

    /**
     * Returns a new handler, or null for another API, such as those that only describe the cluster.
     *
     * @param clock the time by which delegation tokens expire
     * @param mutations the quotas for changes of topics
     * @param hosts finds the addresses of hosts that get a quota
     * @param loggers the loggers of this node
     */
    public static @Nullable ApiHandler<?> handler(
            ApiKey api,
            QuorumController node,
            Clock clock,
            MutationControl mutations,
            HostNames hosts,
            NodeLoggers loggers) {
        return switch (api) {
            case FETCH -> new MetadataFetchHandler(node);
            case FETCH_SNAPSHOT -> new FetchSnapshotHandler(node);
            case DESCRIBE_QUORUM -> new DescribeQuorumHandler(node);
            case VOTE -> new VoteHandler(node);
            case BEGIN_QUORUM_EPOCH -> new BeginQuorumEpochHandler(node);
            case END_QUORUM_EPOCH -> new EndQuorumEpochHandler(node);
            case ADD_RAFT_VOTER -> new AddRaftVoterHandler(node);
            case REMOVE_RAFT_VOTER -> new RemoveRaftVoterHandler(node);
            case UPDATE_RAFT_VOTER -> new UpdateRaftVoterHandler(node);
            case CONTROLLER_REGISTRATION ->
                new ControllerCommandHandler<ControllerRegistrationRequest, ControllerRegistrationResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.registerController(request),
                        (request, error) -> new ControllerRegistrationResponse().setErrorCode(error.code()));
            case BROKER_REGISTRATION ->
                new ControllerCommandHandler<BrokerRegistrationRequest, BrokerRegistrationResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.registerBroker(request, call.nowMs()),
                        (request, error) -> new BrokerRegistrationResponse().setErrorCode(error.code()));
            case BROKER_HEARTBEAT ->
                new ControllerCommandHandler<BrokerHeartbeatRequest, BrokerHeartbeatResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.heartbeat(request, call.nowMs()),
                        (request, error) -> new BrokerHeartbeatResponse().setErrorCode(error.code()));
            case ALTER_PARTITION ->
                new ControllerCommandHandler<AlterPartitionRequest, AlterPartitionResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.alterPartition(request),
                        (request, error) -> new AlterPartitionResponse().setErrorCode(error.code()));
            case ASSIGN_REPLICAS_TO_DIRS ->
                new ControllerCommandHandler<AssignReplicasToDirsRequest, AssignReplicasToDirsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.assignReplicas(request),
                        (request, error) -> new AssignReplicasToDirsResponse().setErrorCode(error.code()));
            case ALLOCATE_PRODUCER_IDS ->
                new ControllerCommandHandler<AllocateProducerIdsRequest, AllocateProducerIdsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.allocateProducerIds(request),
                        (request, error) -> new AllocateProducerIdsResponse().setErrorCode(error.code()));
            case CREATE_TOPICS ->
                new TimeLimitHandler<>(
                        CreateTopicsRequest::timeoutMs,
                        new ControllerCommandHandler<CreateTopicsRequest, CreateTopicsResponse>(
                                api,
                                node,
                                limited(
                                        mutations,
                                        6,
                                        Controller::createTopics,
                                        CreateTopicsResponse::setThrottleTimeMs),
                                ErrorResponses::createTopics));
            case DELETE_TOPICS ->
                new TimeLimitHandler<>(
                        DeleteTopicsRequest::timeoutMs,
                        new ControllerCommandHandler<DeleteTopicsRequest, DeleteTopicsResponse>(
                                api,
                                node,
                                limited(
                                        mutations,
                                        5,
                                        Controller::deleteTopics,
                                        DeleteTopicsResponse::setThrottleTimeMs),
                                ErrorResponses::deleteTopics,
                                ControllerApis::withKnownErrors));
            case CREATE_PARTITIONS ->
                new TimeLimitHandler<>(
                        CreatePartitionsRequest::timeoutMs,
                        new ControllerCommandHandler<CreatePartitionsRequest, CreatePartitionsResponse>(
                                api,
                                node,
                                limited(
                                        mutations,
                                        3,
                                        Controller::createPartitions,
                                        CreatePartitionsResponse::setThrottleTimeMs),
                                ErrorResponses::createPartitions));
            case ELECT_LEADERS ->
                new TimeLimitHandler<>(
                        ElectLeadersRequest::timeoutMs,
                        new ControllerCommandHandler<ElectLeadersRequest, ElectLeadersResponse>(
                                api,
                                node,
                                (controller, request, call) -> controller.electLeaders(request),
                                ErrorResponses::electLeaders));
            case ALTER_PARTITION_REASSIGNMENTS ->
                new TimeLimitHandler<>(
                        AlterPartitionReassignmentsRequest::timeoutMs,
                        new ControllerCommandHandler<
                                AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>(
                                api,
                                node,
                                (controller, request, call) -> controller.reassignPartitions(request),
                                ErrorResponses::reassignPartitions));
            case LIST_PARTITION_REASSIGNMENTS ->
                new ControllerCommandHandler<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.listReassignments(request),
                        ErrorResponses::listReassignments);
            case UNREGISTER_BROKER ->
                new ControllerCommandHandler<UnregisterBrokerRequest, UnregisterBrokerResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.unregisterBroker(request),
                        ErrorResponses::unregisterBroker);
            case UNREGISTER_CONTROLLER ->
                new ControllerCommandHandler<UnregisterControllerRequest, UnregisterControllerResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.unregisterController(request),
                        ErrorResponses::unregisterController);
            case INCREMENTAL_ALTER_CONFIGS ->
                new LoggerConfigsHandler(
                        loggers,
                        new ControllerCommandHandler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse>(
                                api,
                                node,
                                (controller, request, call) -> controller.alterConfigs(
                                        request, call.context().isForwarded()),
                                ErrorResponses::alterConfigs));
            case ALTER_CLIENT_QUOTAS ->
                new HostNameGuard(
                        new ControllerCommandHandler<AlterClientQuotasRequest, AlterClientQuotasResponse>(
                                api,
                                node,
                                (controller, request, call) -> controller.alterClientQuotas(request),
                                ErrorResponses::alterClientQuotas),
                        hosts);
            case CREATE_ACLS ->
                new ControllerCommandHandler<CreateAclsRequest, CreateAclsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.createAcls(request),
                        ErrorResponses::createAcls);
            case DELETE_ACLS ->
                new ControllerCommandHandler<DeleteAclsRequest, DeleteAclsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.deleteAcls(request),
                        ErrorResponses::deleteAcls);
            case ALTER_USER_SCRAM_CREDENTIALS ->
                new ControllerCommandHandler<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.alterScramCredentials(request),
                        ErrorResponses::alterScramCredentials);
            case CREATE_DELEGATION_TOKEN ->
                new ControllerCommandHandler<CreateDelegationTokenRequest, CreateDelegationTokenResponse>(
                        api,
                        node,
                        (controller, request, call) ->
                                controller.createToken(request, call.context().principal(), clock.wallTimeMs()),
                        ErrorResponses::createToken,
                        ControllerApis::withKnownFields);
            case RENEW_DELEGATION_TOKEN ->
                new ControllerCommandHandler<RenewDelegationTokenRequest, RenewDelegationTokenResponse>(
                        api,
                        node,
                        (controller, request, call) ->
                                controller.renewToken(request, call.context().principal(), clock.wallTimeMs()),
                        ErrorResponses::renewToken);
            case EXPIRE_DELEGATION_TOKEN ->
                new ControllerCommandHandler<ExpireDelegationTokenRequest, ExpireDelegationTokenResponse>(
                        api,
                        node,
                        (controller, request, call) ->
                                controller.expireToken(request, call.context().principal(), clock.wallTimeMs()),
                        ErrorResponses::expireToken);
            case UPDATE_FEATURES -> new UpdateFeaturesHandler(node);
            case ALTER_CONFIGS ->
                new ControllerCommandHandler<AlterConfigsRequest, AlterConfigsResponse>(
                        api,
                        node,
                        (controller, request, call) -> controller.replaceConfigs(
                                request, call.context().isForwarded()),
                        ErrorResponses::replaceConfigs);
            default -> null;
        };
    }
}
