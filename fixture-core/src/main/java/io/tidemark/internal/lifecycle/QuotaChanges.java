package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntityData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntryData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.OpData;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.protocol.message.DescribeClientQuotasRequest;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Sets and removes client quotas. A change is in force on every running node on return. Thread-safe. */
public final class QuotaChanges {
    private static final String USER = "user";

    private final ClusterNodes nodes;

    QuotaChanges(ClusterNodes nodes) {
        this.nodes = nodes;
    }

    /**
     * Sets or removes a quota of a user, and returns its former limit.
     *
     * @param limit the new limit; empty to remove the quota
     */
    public OptionalDouble set(String user, QuotaKey key, OptionalDouble limit) {
        OptionalDouble before = all().stream()
                .filter(entry -> isOfUser(entry, user))
                .flatMap(entry -> entry.values().stream())
                .filter(value -> value.key().equals(key.text()))
                .mapToDouble(DescribeClientQuotasResponse.ValueData::value)
                .findFirst();
        if (before.equals(limit)) {
            return before;
        }
        alter(List.of(new EntryData()
                .setEntity(List.of(new EntityData().setEntityType(USER).setEntityName(user)))
                .setOps(List.of(new OpData()
                        .setKey(key.text())
                        .setValue(limit.orElse(0))
                        .setRemove(limit.isEmpty())))));
        return before;
    }

    private static boolean isOfUser(DescribeClientQuotasResponse.EntryData entry, String user) {
        return entry.entity().size() == 1
                && entry.entity().getFirst().entityType().equals(USER)
                && user.equals(entry.entity().getFirst().entityName());
    }

    /** Removes all quotas. */
    void removeAll() {
        List<EntryData> removals = new ArrayList<>();
        for (DescribeClientQuotasResponse.EntryData entry : all()) {
            EntryData removal = new EntryData();
            entry.entity()
                    .forEach(part -> removal.entity()
                            .add(new EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName())));
            entry.values()
                    .forEach(quota ->
                            removal.ops().add(new OpData().setKey(quota.key()).setRemove(true)));
            removals.add(removal);
        }
        if (!removals.isEmpty()) {
            alter(removals);
        }
    }

    private List<DescribeClientQuotasResponse.EntryData> all() {
        Readiness.awaitNewestMetadata(nodes);
        DescribeClientQuotasResponse quotas = nodes.callBroker(
                new DescribeClientQuotasRequest(), DescribeClientQuotasResponse.class, "describe the quotas");
        List<DescribeClientQuotasResponse.EntryData> entries = quotas.entries();
        return entries == null ? List.of() : entries;
    }

    private void alter(List<EntryData> changes) {
        AlterClientQuotasResponse response = nodes.callController(
                new AlterClientQuotasRequest().setEntries(changes), AlterClientQuotasResponse.class, "change quotas");
        for (AlterClientQuotasResponse.EntryData result : response.entries()) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new ClusterException("Could not change a quota: " + ErrorCode.forCode(result.errorCode())
                        + (result.errorMessage() == null ? "" : ", " + result.errorMessage()));
            }
        }
        Readiness.awaitNewestMetadata(nodes);
    }
}
