package io.tidemark.broker.api.access;

import static io.tidemark.broker.acl.AclOperation.ALTER;
import static io.tidemark.broker.acl.AclOperation.ALTER_CONFIGS;
import static io.tidemark.broker.acl.AclOperation.CLUSTER_ACTION;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE_CONFIGS;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import java.util.EnumMap;
import java.util.Map;

/** The rule of every API. This class has the APIs that need a right on the cluster or none; the others are in groups. */
final class AccessRules {
    private final Map<ApiKey, AccessRule<?>> byApi = new EnumMap<>(ApiKey.class);

    /** @param createsTopics {@code auto.create.topics.enable} */
    AccessRules(boolean createsTopics) {
        addFree();
        addOfClients();
        addOfNodes();
        RecordRules.addTo(this);
        TopicRules.addTo(this);
        MetadataRules.addTo(this, createsTopics);
        ConfigRules.addTo(this);
        GroupRules.addTo(this);
        ShareGroupRules.addTo(this);
        TransactionRules.addTo(this);
    }

    /**
     * Returns the rules of a controller's listener. There, only nodes may fetch, and a description of the cluster needs
     * more rights.
     */
    static AccessRules ofController() {
        AccessRules rules = new AccessRules(false);
        rules.byApi.remove(ApiKey.FETCH);
        rules.cluster(CLUSTER_ACTION, ApiKey.FETCH);
        rules.byApi.remove(ApiKey.DESCRIBE_CLUSTER);
        rules.cluster(ALTER, ApiKey.DESCRIBE_CLUSTER);
        rules.byApi.remove(ApiKey.INCREMENTAL_ALTER_CONFIGS);
        rules.add(ApiKey.INCREMENTAL_ALTER_CONFIGS, ConfigRules::alterOnController);
        return rules;
    }

    /**
     * Returns the rule of an API. The cast is safe because the handler, too, takes the requests of that API.
     *
     * @throws IllegalArgumentException if the API has no rule, because it would be open to every client
     */
    @SuppressWarnings("unchecked")
    <Q extends ApiMessage> AccessRule<Q> of(ApiKey apiKey) {
        AccessRule<?> rule = byApi.get(apiKey);
        if (rule == null) {
            throw new IllegalArgumentException(apiKey + " has no access rule; add one that says which rights it needs");
        }
        return (AccessRule<Q>) rule;
    }

    <Q extends ApiMessage> void add(ApiKey apiKey, AccessRule<Q> rule) {
        if (byApi.put(apiKey, rule) != null) {
            throw new IllegalArgumentException(apiKey + " has two access rules");
        }
    }

    /** Adds APIs that need one right on the cluster. */
    private void cluster(AclOperation operation, ApiKey... apiKeys) {
        for (ApiKey apiKey : apiKeys) {
            add(apiKey, check -> check.requireOnCluster(operation));
        }
    }

    /** Adds the APIs that every client may use. Clients may always manage their own delegation tokens. */
    private void addFree() {
        for (ApiKey apiKey : new ApiKey[] {
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKey.PUSH_TELEMETRY,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_DELEGATION_TOKEN
        }) {
            add(apiKey, check -> {});
        }
    }

    private void addOfClients() {
        cluster(
                ALTER,
                ApiKey.CREATE_ACLS,
                ApiKey.DELETE_ACLS,
                ApiKey.ELECT_LEADERS,
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                ApiKey.ALTER_REPLICA_LOG_DIRS,
                ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
                ApiKey.UPDATE_FEATURES,
                ApiKey.UNREGISTER_BROKER,
                ApiKey.UNREGISTER_CONTROLLER,
                ApiKey.ADD_RAFT_VOTER,
                ApiKey.REMOVE_RAFT_VOTER);
        cluster(
                DESCRIBE,
                ApiKey.DESCRIBE_ACLS,
                ApiKey.LIST_PARTITION_REASSIGNMENTS,
                ApiKey.DESCRIBE_LOG_DIRS,
                ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
                ApiKey.DESCRIBE_QUORUM);
        cluster(ALTER_CONFIGS, ApiKey.ALTER_CLIENT_QUOTAS);
        cluster(DESCRIBE_CONFIGS, ApiKey.DESCRIBE_CLIENT_QUOTAS, ApiKey.LIST_CONFIG_RESOURCES);
    }

    /** Adds the APIs that only nodes use. */
    private void addOfNodes() {
        cluster(
                CLUSTER_ACTION,
                ApiKey.LEADER_AND_ISR,
                ApiKey.STOP_REPLICA,
                ApiKey.UPDATE_METADATA,
                ApiKey.CONTROLLED_SHUTDOWN,
                ApiKey.VOTE,
                ApiKey.BEGIN_QUORUM_EPOCH,
                ApiKey.END_QUORUM_EPOCH,
                ApiKey.UPDATE_RAFT_VOTER,
                ApiKey.FETCH_SNAPSHOT,
                ApiKey.ENVELOPE,
                ApiKey.ALTER_PARTITION,
                ApiKey.BROKER_REGISTRATION,
                ApiKey.BROKER_HEARTBEAT,
                ApiKey.CONTROLLER_REGISTRATION,
                ApiKey.ALLOCATE_PRODUCER_IDS,
                ApiKey.ASSIGN_REPLICAS_TO_DIRS,
                ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE_SUMMARY,
                ApiKey.WRITE_SHARE_GROUP_STATE,
                ApiKey.DELETE_SHARE_GROUP_STATE);
    }
}
