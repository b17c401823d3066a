package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.AddRaftVoterRequest;
import io.tidemark.broker.protocol.message.AddRaftVoterResponse;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.CreateAclsRequest;
import io.tidemark.broker.protocol.message.CreateDelegationTokenRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteAclsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.ElectLeadersRequest;
import io.tidemark.broker.protocol.message.ExpireDelegationTokenRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.RemoveRaftVoterRequest;
import io.tidemark.broker.protocol.message.RemoveRaftVoterResponse;
import io.tidemark.broker.protocol.message.RenewDelegationTokenRequest;
import io.tidemark.broker.protocol.message.UnregisterBrokerRequest;
import io.tidemark.broker.protocol.message.UnregisterControllerRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.quorum.ControllerChannel;
import org.jspecify.annotations.Nullable;

/** Creates the handlers for requests on a broker's listener that are forwarded to the controller. */
public final class ForwardedApis {
    /** The timeout for requests that do not contain one. */
    private static final long DEFAULT_TIMEOUT_MS = 30_000;

    /** The minimum timeout. A client's timeout may be 0, but its request must be tried once. */
    private static final long LEAST_TIMEOUT_MS = 1_000;

    private ForwardedApis() {}

    /** Returns the handler of IncrementalAlterConfigs, which needs another one before it. */
    public static ApiHandler<IncrementalAlterConfigsRequest> alterConfigs(ControllerChannel channel) {
        return new ForwardingHandler<>(
                ApiKey.INCREMENTAL_ALTER_CONFIGS, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::alterConfigs);
    }

    /** Returns a new handler of any other forwarded API, else null. */
    public static @Nullable ApiHandler<?> handler(ApiKey api, ControllerChannel channel) {
        return switch (api) {
            case CREATE_TOPICS ->
                new ForwardingHandler<CreateTopicsRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::createTopics);
            case DELETE_TOPICS ->
                new ForwardingHandler<DeleteTopicsRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::deleteTopics);
            case CREATE_PARTITIONS ->
                new ForwardingHandler<CreatePartitionsRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::createPartitions);
            case ELECT_LEADERS ->
                new ForwardingHandler<ElectLeadersRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::electLeaders);
            case ALTER_PARTITION_REASSIGNMENTS ->
                new ForwardingHandler<AlterPartitionReassignmentsRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::reassignPartitions);
            case LIST_PARTITION_REASSIGNMENTS ->
                new ForwardingHandler<ListPartitionReassignmentsRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::listReassignments);
            case UNREGISTER_BROKER ->
                new ForwardingHandler<UnregisterBrokerRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::unregisterBroker);
            case UNREGISTER_CONTROLLER ->
                new ForwardingHandler<UnregisterControllerRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::unregisterController);
            case ALTER_CONFIGS ->
                new ForwardingHandler<AlterConfigsRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::replaceConfigs);
            case ALTER_CLIENT_QUOTAS ->
                new ForwardingHandler<AlterClientQuotasRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::alterClientQuotas);
            case CREATE_ACLS ->
                new ForwardingHandler<CreateAclsRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::createAcls);
            case DELETE_ACLS ->
                new ForwardingHandler<DeleteAclsRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::deleteAcls);
            case ALTER_USER_SCRAM_CREDENTIALS ->
                new ForwardingHandler<AlterUserScramCredentialsRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::alterScramCredentials);
            case CREATE_DELEGATION_TOKEN ->
                new ForwardingHandler<CreateDelegationTokenRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::createToken);
            case RENEW_DELEGATION_TOKEN ->
                new ForwardingHandler<RenewDelegationTokenRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::renewToken);
            case EXPIRE_DELEGATION_TOKEN ->
                new ForwardingHandler<ExpireDelegationTokenRequest>(
                        api, channel, request -> DEFAULT_TIMEOUT_MS, ErrorResponses::expireToken);
            case UPDATE_FEATURES ->
                new ForwardingHandler<UpdateFeaturesRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        ErrorResponses::updateFeatures);
            case ADD_RAFT_VOTER ->
                new ForwardingHandler<AddRaftVoterRequest>(
                        api,
                        channel,
                        request -> Math.max(request.timeoutMs(), LEAST_TIMEOUT_MS),
                        (request, error) -> new AddRaftVoterResponse().setErrorCode(error.code()));
            case REMOVE_RAFT_VOTER ->
                new ForwardingHandler<RemoveRaftVoterRequest>(
                        api,
                        channel,
                        request -> DEFAULT_TIMEOUT_MS,
                        (request, error) -> new RemoveRaftVoterResponse().setErrorCode(error.code()));
            case DESCRIBE_QUORUM ->
                new ForwardingHandler<DescribeQuorumRequest>(
                        api,
                        channel,
                        request -> DEFAULT_TIMEOUT_MS,
                        (request, error) -> new DescribeQuorumResponse().setErrorCode(error.code()));
            default -> null;
        };
    }
}
