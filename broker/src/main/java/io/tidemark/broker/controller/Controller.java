package io.tidemark.broker.controller;

import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ControllerRegistration;
import io.tidemark.broker.metadata.ImageRecords;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.RecordFormat;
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
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import io.tidemark.broker.protocol.metadata.AbortTransactionRecord;
import io.tidemark.broker.protocol.metadata.ProducerIdsRecord;
import io.tidemark.broker.protocol.metadata.RegisterControllerRecord;
import io.tidemark.broker.quota.MutationQuota;
import io.tidemark.broker.types.KafkaPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;

/**
 * The controller as a state machine. Each command returns records and a reply. The replicated state changes only in
 * {@link #replay}, which gets the new image when the records are in the log. Commands are decided on everything in the
 * log, committed or not, since a reply waits until all of that is committed.
 */
public final class Controller {
    private static final int PRODUCER_ID_BLOCK = 1000;

    private final ControllerSettings settings;
    private final EffectiveConfigs configs;
    private final BrokerSessions sessions;
    private final BrokerControl brokers;
    private final TopicCreation topicCreation;
    private final TopicDeletion topicDeletion;
    private final PartitionCreation partitionCreation;
    private final IsrChanges isrChanges;
    private final ConfigChanges configChanges;
    private final LeaderElections leaderElections;
    private final PartitionReassignments reassignments;
    private final LeaderBalancer balancer;
    private final BrokerUnregistration unregistration;
    private final FeatureUpdates featureUpdates;
    private final DirectoryChanges directoryChanges;
    private final AclChanges aclChanges;
    private final DelegationTokens delegationTokens;

    private MetadataImage image = MetadataImage.EMPTY;
    private List<ApiMessage> bootstrapRecords;

    /** @param random determines where placements start and which ids topics get */
    public Controller(ControllerSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.configs = new EffectiveConfigs(settings.nodeId(), settings.values());
        this.sessions = new BrokerSessions(settings.brokerSessionTimeoutMs());
        this.brokers = new BrokerControl(settings, configs, sessions);
        ReplicaPlacer placer = new ReplicaPlacer(random);
        this.topicCreation = new TopicCreation(settings, configs, placer, random);
        this.topicDeletion = new TopicDeletion(settings);
        this.partitionCreation = new PartitionCreation(placer);
        this.isrChanges = new IsrChanges(configs);
        this.configChanges = new ConfigChanges(configs, settings.policies());
        this.leaderElections = new LeaderElections(configs);
        this.reassignments = new PartitionReassignments(configs);
        this.balancer = new LeaderBalancer(settings.values(), configs);
        this.unregistration = new BrokerUnregistration(configs, sessions);
        this.featureUpdates = new FeatureUpdates(settings);
        this.directoryChanges = new DirectoryChanges(configs);
        this.aclChanges = new AclChanges(settings, random);
        this.delegationTokens = new DelegationTokens(settings.values(), random);
        this.bootstrapRecords = FeatureLevels.bootstrapRecords(settings.values());
    }

    /**
     * Sets the records that a new cluster starts with, if its folder was formatted with others than this node's
     * configs.
     */
    public void bootstrapFrom(List<ApiMessage> records) {
        bootstrapRecords = List.copyOf(records);
    }

    /** Returns the records that this controller starts a new cluster with. */
    public List<ApiMessage> bootstrapRecords() {
        return bootstrapRecords;
    }

    /** Returns the metadata with everything in the log, committed or not. */
    public MetadataImage image() {
        return image;
    }

    /** Returns the metadata.version that determines the format of new records. */
    public short recordFormat() {
        short level = image.featureLevel(ControllerFeatures.METADATA_VERSION);
        return level == 0 ? RecordFormat.NEWEST : level;
    }

    /** Replaces the image after records were added to the log or removed from it. */
    public void replay(MetadataImage newImage) {
        image = newImage;
    }

    /**
     * Handles this node's election as the quorum's leader.
     *
     * @param self the registration of this controller
     * @return the records to append first: the features of a new cluster, and this controller's registration
     */
    public List<ApiMessage> onLeader(ControllerRegistration self, long nowMs) {
        List<ApiMessage> records = new ArrayList<>();
        MetadataImage after = image;
        if (image.openTransaction() != null) {
            // The controller that began the transaction can no longer end it.
            records.add(new AbortTransactionRecord());
            after = with(records);
        }
        if (image.features().isEmpty()) {
            records.addAll(bootstrapRecords);
            after = with(records);
            if (ControllerFeatures.isElrEnabled(after)) {
                records.addAll(FeatureUpdates.sameMinInSyncReplicasEverywhere(settings, after));
                after = with(records);
            }
        }
        ControllerRegistration registration = new ControllerRegistration(
                self.id(), self.incarnationId(), self.endpoints(), ControllerFeatures.supported(settings.values()));
        if (after.featureLevel(ControllerFeatures.METADATA_VERSION) >= MetadataVersions.WITH_CONTROLLER_REGISTRATIONS
                && !registration.equals(after.cluster().controllers().get(self.id()))) {
            records.add(ImageRecords.record(registration));
        }
        balancer.onLeader(nowMs);
        sessions.clear();
        for (BrokerRegistration broker : image.cluster().brokers().values()) {
            if (!broker.fenced()) {
                sessions.touch(broker.id(), broker.epoch(), nowMs);
            }
        }
        return records;
    }

    private MetadataImage with(List<ApiMessage> records) {
        MetadataDelta delta = new MetadataDelta(image);
        records.forEach(record -> delta.replay(image.lastOffset(), image.lastLeaderEpoch(), record));
        return delta.apply();
    }

    public CommandResult<ApiMessage, BrokerRegistrationResponse> registerBroker(
            BrokerRegistrationRequest request, long nowMs) {
        return brokers.register(request, image, nowMs);
    }

    /** Registers a standby controller with its endpoints and features (KIP-919). */
    public CommandResult<ApiMessage, ControllerRegistrationResponse> registerController(
            ControllerRegistrationRequest request) {
        if (recordFormat() < MetadataVersions.WITH_CONTROLLER_REGISTRATIONS) {
            return CommandResult.of(new ControllerRegistrationResponse()
                    .setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                    .setErrorMessage("Controllers register from metadata.version "
                            + MetadataVersions.nameOf(MetadataVersions.WITH_CONTROLLER_REGISTRATIONS) + " on"));
        }
        RegisterControllerRecord record = new RegisterControllerRecord()
                .setControllerId(request.controllerId())
                .setIncarnationId(request.incarnationId())
                .setZkMigrationReady(request.zkMigrationReady());
        request.listeners()
                .forEach(listener -> record.endPoints()
                        .add(new RegisterControllerRecord.ControllerEndpoint()
                                .setName(listener.name())
                                .setHost(listener.host())
                                .setPort(listener.port())
                                .setSecurityProtocol(BrokerControl.knownProtocol(listener.securityProtocol()))));
        request.features()
                .forEach(feature -> record.features()
                        .add(new RegisterControllerRecord.ControllerFeature()
                                .setName(feature.name())
                                .setMinSupportedVersion(feature.minSupportedVersion())
                                .setMaxSupportedVersion(feature.maxSupportedVersion())));
        return new CommandResult<>(List.of(record), new ControllerRegistrationResponse());
    }

    public CommandResult<ApiMessage, BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request, long nowMs) {
        return brokers.heartbeat(request, image, nowMs);
    }

    /** Records that a broker has applied the metadata up to an offset, inclusive, according to its last fetch. */
    public void onMetadataApplied(int brokerId, long metadataOffset) {
        sessions.applied(brokerId, image.cluster().brokerEpoch(brokerId), metadataOffset);
    }

    /**
     * Ends the session of a broker that has crashed. A standby controller remembers the crash in case it becomes
     * active.
     */
    public void onBrokerCrash(int brokerId) {
        BrokerRegistration broker = image.cluster().broker(brokerId);
        if (broker != null) {
            sessions.crashed(brokerId, broker.epoch());
        }
    }

    /** Fences one broker whose session has expired. To be called again until it returns no records. */
    public List<ApiMessage> fenceOneExpired(long nowMs) {
        return brokers.fenceOneExpired(image, nowMs);
    }

    /** Holds the periodic elections that are due. To be called often. */
    public List<ApiMessage> balanceLeaders(long nowMs) {
        return balancer.balance(image, nowMs);
    }

    public CommandResult<ApiMessage, UnregisterBrokerResponse> unregisterBroker(UnregisterBrokerRequest request) {
        return unregistration.unregister(request, image);
    }

    public CommandResult<ApiMessage, UnregisterControllerResponse> unregisterController(
            UnregisterControllerRequest request) {
        return ControllerUnregistration.unregister(request, settings.nodeId(), image);
    }

    /**
     * Extends broker sessions by stalls, since heartbeats are not received while the controller stands still, nor sent
     * while the broker does. To be called often.
     *
     * @param ownMs how long this controller stood still since the last call, in milliseconds
     * @param brokersMs returns the same for a broker of this process; 0 for others
     */
    public void onStalls(long ownMs, IntToLongFunction brokersMs, long nowMs) {
        sessions.onStalls(ownMs, brokersMs, nowMs);
    }

    public CommandResult<ApiMessage, CreateTopicsResponse> createTopics(
            CreateTopicsRequest request, MutationQuota quota) {
        return topicCreation.create(request, image, quota);
    }

    public CommandResult<ApiMessage, DeleteTopicsResponse> deleteTopics(
            DeleteTopicsRequest request, MutationQuota quota) {
        return topicDeletion.delete(request, image, quota);
    }

    public CommandResult<ApiMessage, CreatePartitionsResponse> createPartitions(
            CreatePartitionsRequest request, MutationQuota quota) {
        return partitionCreation.create(request, image, quota);
    }

    public CommandResult<ApiMessage, AlterPartitionResponse> alterPartition(AlterPartitionRequest request) {
        return isrChanges.alter(request, image);
    }

    public CommandResult<ApiMessage, AssignReplicasToDirsResponse> assignReplicas(AssignReplicasToDirsRequest request) {
        return directoryChanges.assign(request, image);
    }

    public CommandResult<ApiMessage, ElectLeadersResponse> electLeaders(ElectLeadersRequest request) {
        return leaderElections.elect(request, image);
    }

    public CommandResult<ApiMessage, AlterPartitionReassignmentsResponse> reassignPartitions(
            AlterPartitionReassignmentsRequest request) {
        return reassignments.alter(request, image);
    }

    public CommandResult<ApiMessage, ListPartitionReassignmentsResponse> listReassignments(
            ListPartitionReassignmentsRequest request) {
        return CommandResult.of(PartitionReassignments.list(request, image));
    }

    public CommandResult<ApiMessage, IncrementalAlterConfigsResponse> alterConfigs(
            IncrementalAlterConfigsRequest request, boolean isForwarded) {
        return configChanges.alter(request, isForwarded, image);
    }

    public CommandResult<ApiMessage, AlterConfigsResponse> replaceConfigs(
            AlterConfigsRequest request, boolean isForwarded) {
        return configChanges.replace(request, isForwarded, image);
    }

    public CommandResult<ApiMessage, AlterClientQuotasResponse> alterClientQuotas(AlterClientQuotasRequest request) {
        return ClientQuotaChanges.alter(request, image);
    }

    public CommandResult<ApiMessage, CreateAclsResponse> createAcls(CreateAclsRequest request) {
        return aclChanges.create(request, image);
    }

    public CommandResult<ApiMessage, DeleteAclsResponse> deleteAcls(DeleteAclsRequest request) {
        return aclChanges.delete(request, image);
    }

    public CommandResult<ApiMessage, AlterUserScramCredentialsResponse> alterScramCredentials(
            AlterUserScramCredentialsRequest request) {
        return ScramCredentials.alter(request, image);
    }

    /** Creates a delegation token for a client. Like those below, it needs the wall time. */
    public CommandResult<ApiMessage, CreateDelegationTokenResponse> createToken(
            CreateDelegationTokenRequest request, KafkaPrincipal requester, long wallTimeMs) {
        return delegationTokens.create(request, requester, image, wallTimeMs);
    }

    public CommandResult<ApiMessage, RenewDelegationTokenResponse> renewToken(
            RenewDelegationTokenRequest request, KafkaPrincipal requester, long wallTimeMs) {
        return delegationTokens.renew(request, requester, image, wallTimeMs);
    }

    public CommandResult<ApiMessage, ExpireDelegationTokenResponse> expireToken(
            ExpireDelegationTokenRequest request, KafkaPrincipal requester, long wallTimeMs) {
        return delegationTokens.expire(request, requester, image, wallTimeMs);
    }

    /** Removes expired delegation tokens. To be called again until it returns no records. */
    public List<ApiMessage> removeExpiredTokens(long wallTimeMs) {
        return DelegationTokens.removeExpired(image, wallTimeMs);
    }

    /** @param kraftVersion the finalized kraft.version, which the quorum decides on */
    public CommandResult<ApiMessage, UpdateFeaturesResponse> updateFeatures(
            UpdateFeaturesRequest request, short kraftVersion) {
        return featureUpdates.update(request, image, kraftVersion);
    }

    /**
     * Returns true if the request raises kraft.version. The quorum has to do that after this controller has accepted
     * it.
     */
    public static boolean raisesKraftVersion(UpdateFeaturesRequest request, short kraftVersion) {
        return FeatureUpdates.raisesKraftVersion(request, kraftVersion);
    }

    public CommandResult<ApiMessage, AllocateProducerIdsResponse> allocateProducerIds(
            AllocateProducerIdsRequest request) {
        AllocateProducerIdsResponse response = new AllocateProducerIdsResponse();
        if (request.brokerEpoch() < 0 || image.cluster().brokerEpoch(request.brokerId()) != request.brokerEpoch()) {
            return CommandResult.of(response.setErrorCode(ErrorCode.STALE_BROKER_EPOCH.code()));
        }
        long start = image.nextProducerId();
        if (start > Long.MAX_VALUE - PRODUCER_ID_BLOCK) {
            return CommandResult.of(response.setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code()));
        }
        ProducerIdsRecord record = new ProducerIdsRecord()
                .setBrokerId(request.brokerId())
                .setBrokerEpoch(request.brokerEpoch())
                .setNextProducerId(start + PRODUCER_ID_BLOCK);
        return new CommandResult<>(
                List.of(record), response.setProducerIdStart(start).setProducerIdLen(PRODUCER_ID_BLOCK));
    }
}
