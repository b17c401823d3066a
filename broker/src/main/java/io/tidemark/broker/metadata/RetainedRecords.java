package io.tidemark.broker.metadata;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.metadata.AccessControlEntryRecord;
import io.tidemark.broker.protocol.metadata.ClientQuotaRecord;
import io.tidemark.broker.protocol.metadata.DelegationTokenRecord;
import io.tidemark.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.tidemark.broker.protocol.metadata.RemoveDelegationTokenRecord;
import io.tidemark.broker.protocol.metadata.RemoveUserScramCredentialRecord;
import io.tidemark.broker.protocol.metadata.UserScramCredentialRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records that the metadata keeps as they are: access control entries, client quotas, SCRAM credentials and
 * delegation tokens. A snapshot replaces all records below its end, so anything that is missing in an image is lost.
 * Immutable.
 *
 * @param byKey the records by what they set, without removals
 */
public record RetainedRecords(SortedMap<String, ApiMessage> byKey) {
    public static final RetainedRecords EMPTY = new RetainedRecords(new TreeMap<>());

    private static final String SCRAM = "scram ";
    private static final String TOKEN = "token ";

    public RetainedRecords {
        byKey = Collections.unmodifiableSortedMap(new TreeMap<>(byKey));
    }

    /** Returns the records of all client quotas. */
    public List<ClientQuotaRecord> clientQuotas() {
        List<ClientQuotaRecord> quotas = new ArrayList<>();
        for (ApiMessage record : byKey.values()) {
            if (record instanceof ClientQuotaRecord quota) {
                quotas.add(quota);
            }
        }
        return quotas;
    }

    /** Returns the current record for the entity and key of another one, or null if there is none. */
    public @Nullable ClientQuotaRecord clientQuota(ClientQuotaRecord other) {
        return (ClientQuotaRecord) byKey.get(keyOf(other));
    }

    /** Returns the records of all ACLs. */
    public List<AccessControlEntryRecord> accessControlEntries() {
        List<AccessControlEntryRecord> entries = new ArrayList<>();
        for (ApiMessage record : byKey.values()) {
            if (record instanceof AccessControlEntryRecord entry) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /** Returns the credential of a user for a SCRAM mechanism, or null if there is none. */
    public @Nullable UserScramCredentialRecord scramCredential(String user, byte mechanism) {
        return (UserScramCredentialRecord) byKey.get(scram(user, mechanism));
    }

    /** Returns the credentials of all users for all SCRAM mechanisms, sorted by mechanism and user. */
    public List<UserScramCredentialRecord> scramCredentials() {
        return byKey.tailMap(SCRAM).values().stream()
                .takeWhile(UserScramCredentialRecord.class::isInstance)
                .map(UserScramCredentialRecord.class::cast)
                .toList();
    }

    /** Returns the delegation token with this id, or null if there is none. */
    public @Nullable DelegationTokenRecord delegationToken(String id) {
        return (DelegationTokenRecord) byKey.get(token(id));
    }

    /** Returns all delegation tokens, sorted by id. */
    public List<DelegationTokenRecord> delegationTokens() {
        return byKey.tailMap(TOKEN).values().stream()
                .takeWhile(DelegationTokenRecord.class::isInstance)
                .map(DelegationTokenRecord.class::cast)
                .toList();
    }

    /** Applies a record to the map. Returns false if the record is of another kind. */
    @SuppressWarnings("IfChainToSwitch") // Each start runs this, and a switch would generate a class.
    static boolean replay(SortedMap<String, ApiMessage> byKey, ApiMessage record) {
        if (record instanceof RemoveAccessControlEntryRecord removal) {
            byKey.remove(accessControlEntry(removal.id().toString()));
        } else if (record instanceof RemoveUserScramCredentialRecord removal) {
            byKey.remove(scram(removal.name(), removal.mechanism()));
        } else if (record instanceof RemoveDelegationTokenRecord removal) {
            byKey.remove(token(removal.tokenId()));
        } else if (record instanceof ClientQuotaRecord quota && quota.remove()) {
            byKey.remove(keyOf(quota));
        } else {
            String key = keyOf(record);
            if (key.isEmpty()) {
                return false;
            }
            byKey.put(key, record);
        }
        return true;
    }

    /** Returns the record that removes what the given record sets. */
    static ApiMessage removalOf(ApiMessage record) {
        if (record instanceof AccessControlEntryRecord entry) {
            return new RemoveAccessControlEntryRecord().setId(entry.id());
        }
        if (record instanceof UserScramCredentialRecord credential) {
            return new RemoveUserScramCredentialRecord()
                    .setName(credential.name())
                    .setMechanism(credential.mechanism());
        }
        if (record instanceof DelegationTokenRecord token) {
            return new RemoveDelegationTokenRecord().setTokenId(token.tokenId());
        }
        if (record instanceof ClientQuotaRecord quota) {
            return new ClientQuotaRecord()
                    .setEntity(quota.entity())
                    .setKey(quota.key())
                    .setRemove(true);
        }
        throw new IllegalArgumentException("Nothing removes " + record);
    }

    /** Returns an empty key for a record of another kind. */
    private static String keyOf(ApiMessage record) {
        if (record instanceof AccessControlEntryRecord entry) {
            return accessControlEntry(entry.id().toString());
        }
        if (record instanceof UserScramCredentialRecord credential) {
            return scram(credential.name(), credential.mechanism());
        }
        if (record instanceof DelegationTokenRecord token) {
            return token(token.tokenId());
        }
        if (record instanceof ClientQuotaRecord quota) {
            List<String> entity = new ArrayList<>();
            quota.entity()
                    .forEach(part ->
                            entity.add(part.entityType() + (part.entityName() == null ? "" : "=" + part.entityName())));
            Collections.sort(entity);
            return "quota " + entity + " " + quota.key();
        }
        return "";
    }

    private static String accessControlEntry(String id) {
        return "acl " + id;
    }

    private static String scram(String user, byte mechanism) {
        return SCRAM + mechanism + " " + user;
    }

    private static String token(String id) {
        return TOKEN + id;
    }
}
