package io.tidemark.broker.api;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse;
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
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import java.util.TreeSet;

/** Creates error responses to requests for the controller, in which every part carries the same error. */
public final class ErrorResponses {
    private ErrorResponses() {}

    public static UpdateFeaturesResponse updateFeatures(UpdateFeaturesRequest request, ErrorCode error) {
        UpdateFeaturesResponse response = new UpdateFeaturesResponse().setErrorCode(error.code());
        request.featureUpdates()
                .forEach(update -> response.results()
                        .add(new UpdateFeaturesResponse.UpdatableFeatureResult()
                                .setFeature(update.feature())
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage createTopics(CreateTopicsRequest request, ErrorCode error) {
        CreateTopicsResponse response = new CreateTopicsResponse();
        request.topics()
                .forEach(topic -> response.topics()
                        .add(new CreateTopicsResponse.CreatableTopicResult()
                                .setName(topic.name())
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage deleteTopics(DeleteTopicsRequest request, ErrorCode error) {
        DeleteTopicsResponse response = new DeleteTopicsResponse();
        request.topics()
                .forEach(topic -> response.responses()
                        .add(new DeleteTopicsResponse.DeletableTopicResult()
                                .setName(topic.name())
                                .setTopicId(topic.topicId())
                                .setErrorCode(error.code())));
        request.topicNames()
                .forEach(name -> response.responses()
                        .add(new DeleteTopicsResponse.DeletableTopicResult()
                                .setName(name)
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage createPartitions(CreatePartitionsRequest request, ErrorCode error) {
        CreatePartitionsResponse response = new CreatePartitionsResponse();
        request.topics()
                .forEach(topic -> response.results()
                        .add(new CreatePartitionsResponse.CreatePartitionsTopicResult()
                                .setName(topic.name())
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage electLeaders(ElectLeadersRequest request, ErrorCode error) {
        ElectLeadersResponse response = new ElectLeadersResponse().setErrorCode(error.code());
        List<ElectLeadersRequest.TopicPartitions> asked = request.topicPartitions();
        if (asked != null) {
            for (ElectLeadersRequest.TopicPartitions topic : asked) {
                ElectLeadersResponse.ReplicaElectionResult result =
                        new ElectLeadersResponse.ReplicaElectionResult().setTopic(topic.topic());
                topic.partitions()
                        .forEach(partition -> result.partitionResult()
                                .add(new ElectLeadersResponse.PartitionResult()
                                        .setPartitionId(partition)
                                        .setErrorCode(error.code())));
                response.replicaElectionResults().add(result);
            }
        }
        return response;
    }

    /** Removes what a version cannot carry: version 0 of ElectLeaders has only the errors of its partitions. */
    public static ApiMessage inVersion(ApiMessage response, short version) {
        return version == 0 && response instanceof ElectLeadersResponse elections
                ? elections.setErrorCode(ErrorCode.NONE.code())
                : response;
    }

    public static ApiMessage reassignPartitions(AlterPartitionReassignmentsRequest request, ErrorCode error) {
        AlterPartitionReassignmentsResponse response = new AlterPartitionReassignmentsResponse()
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange())
                .setErrorCode(error.code())
                .setErrorMessage(null);
        request.topics().forEach(topic -> {
            AlterPartitionReassignmentsResponse.ReassignableTopicResponse result =
                    new AlterPartitionReassignmentsResponse.ReassignableTopicResponse().setName(topic.name());
            topic.partitions()
                    .forEach(partition -> result.partitions()
                            .add(new AlterPartitionReassignmentsResponse.ReassignablePartitionResponse()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(error.code())
                                    .setErrorMessage(null)));
            response.responses().add(result);
        });
        return response;
    }

    public static ApiMessage listReassignments(ListPartitionReassignmentsRequest request, ErrorCode error) {
        return new ListPartitionReassignmentsResponse()
                .setErrorCode(error.code())
                .setErrorMessage(null);
    }

    public static ApiMessage unregisterBroker(UnregisterBrokerRequest request, ErrorCode error) {
        return new UnregisterBrokerResponse().setErrorCode(error.code()).setErrorMessage(null);
    }

    public static ApiMessage unregisterController(UnregisterControllerRequest request, ErrorCode error) {
        return new UnregisterControllerResponse().setErrorCode(error.code()).setErrorMessage(null);
    }

    public static ApiMessage alterConfigs(IncrementalAlterConfigsRequest request, ErrorCode error) {
        IncrementalAlterConfigsResponse response = new IncrementalAlterConfigsResponse();
        request.resources()
                .forEach(resource -> response.responses()
                        .add(new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage replaceConfigs(AlterConfigsRequest request, ErrorCode error) {
        AlterConfigsResponse response = new AlterConfigsResponse();
        request.resources()
                .forEach(resource -> response.responses()
                        .add(new AlterConfigsResponse.AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage createAcls(CreateAclsRequest request, ErrorCode error) {
        CreateAclsResponse response = new CreateAclsResponse();
        request.creations()
                .forEach(creation ->
                        response.results().add(new CreateAclsResponse.AclCreationResult().setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage deleteAcls(DeleteAclsRequest request, ErrorCode error) {
        DeleteAclsResponse response = new DeleteAclsResponse();
        request.filters()
                .forEach(filter -> response.filterResults()
                        .add(new DeleteAclsResponse.DeleteAclsFilterResult().setErrorCode(error.code())));
        return response;
    }

    public static ApiMessage alterScramCredentials(AlterUserScramCredentialsRequest request, ErrorCode error) {
        TreeSet<String> users = new TreeSet<>();
        request.deletions().forEach(deletion -> users.add(deletion.name()));
        request.upsertions().forEach(upsertion -> users.add(upsertion.name()));
        AlterUserScramCredentialsResponse response = new AlterUserScramCredentialsResponse();
        users.forEach(user -> response.results()
                .add(new AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult()
                        .setUser(user)
                        .setErrorCode(error.code())
                        .setErrorMessage(null)));
        return response;
    }

    public static ApiMessage alterClientQuotas(AlterClientQuotasRequest request, ErrorCode error) {
        AlterClientQuotasResponse response = new AlterClientQuotasResponse();
        for (AlterClientQuotasRequest.EntryData entry : request.entries()) {
            AlterClientQuotasResponse.EntryData result = new AlterClientQuotasResponse.EntryData()
                    .setErrorCode(error.code())
                    .setErrorMessage(null);
            entry.entity()
                    .forEach(part -> result.entity()
                            .add(new AlterClientQuotasResponse.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName())));
            response.entries().add(result);
        }
        return response;
    }

    public static ApiMessage createToken(CreateDelegationTokenRequest request, ErrorCode error) {
        return new CreateDelegationTokenResponse()
                .setErrorCode(error.code())
                .setIssueTimestampMs(-1)
                .setExpiryTimestampMs(-1)
                .setMaxTimestampMs(-1);
    }

    public static ApiMessage renewToken(RenewDelegationTokenRequest request, ErrorCode error) {
        return new RenewDelegationTokenResponse().setErrorCode(error.code()).setExpiryTimestampMs(-1);
    }

    public static ApiMessage expireToken(ExpireDelegationTokenRequest request, ErrorCode error) {
        return new ExpireDelegationTokenResponse().setErrorCode(error.code()).setExpiryTimestampMs(-1);
    }
}
