package io.tidemark.broker.controller;

import static io.tidemark.broker.controller.Rejection.require;

import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntityData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntryData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.OpData;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.protocol.metadata.ClientQuotaRecord;
import io.tidemark.broker.quota.AddressQuotas;
import io.tidemark.broker.quota.ClientQuotas;
import io.tidemark.broker.quota.QuotaKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides on AlterClientQuotas. Each entity succeeds or fails on its own. */
final class ClientQuotaChanges {
    private ClientQuotaChanges() {}

    static CommandResult<ApiMessage, AlterClientQuotasResponse> alter(
            AlterClientQuotasRequest request, MetadataImage image) {
        AlterClientQuotasResponse response = new AlterClientQuotasResponse();
        List<ApiMessage> records = new ArrayList<>();
        Map<Set<EntityData>, Integer> occurrences = new LinkedHashMap<>();
        request.entries().forEach(entry -> occurrences.merge(new LinkedHashSet<>(entry.entity()), 1, Integer::sum));
        Set<Set<EntityData>> answered = new LinkedHashSet<>();
        for (EntryData entry : request.entries()) {
            Set<EntityData> entity = new LinkedHashSet<>(entry.entity());
            if (!answered.add(entity)) {
                continue;
            }
            AlterClientQuotasResponse.EntryData result =
                    new AlterClientQuotasResponse.EntryData().setErrorMessage(null);
            entry.entity()
                    .forEach(part -> result.entity()
                            .add(new AlterClientQuotasResponse.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName())));
            response.entries().add(result);
            try {
                require(
                        occurrences.getOrDefault(entity, 0) == 1,
                        "The request names this entity more than once; put its changes into one entry");
                records.addAll(changes(entry));
            } catch (Rejection rejection) {
                result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.reason());
            }
        }
        records.removeIf(record -> changesNothing((ClientQuotaRecord) record, image));
        return new CommandResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static List<ApiMessage> changes(EntryData entry) {
        checkEntity(entry.entity());
        List<ApiMessage> records = new ArrayList<>();
        Set<String> keys = new LinkedHashSet<>();
        for (OpData change : entry.ops()) {
            require(
                    keys.add(change.key()),
                    "The entry changes quota [" + change.key() + "] more than once; change it once");
            checkChange(entry.entity(), change);
            records.add(record(entry.entity(), change));
        }
        return records;
    }

    private static void checkEntity(List<EntityData> entity) {
        require(!entity.isEmpty(), "The entity is empty; name a user, a client id, or both, or an IP address");
        Set<String> types = new LinkedHashSet<>();
        for (EntityData part : entity) {
            String type = part.entityType();
            String name = part.entityName();
            require(
                    type.equals(ClientQuotas.USER)
                            || type.equals(ClientQuotas.CLIENT_ID)
                            || type.equals(AddressQuotas.IP),
                    "Entity type is [" + type + "]; expected " + ClientQuotas.USER + ", " + ClientQuotas.CLIENT_ID
                            + " or " + AddressQuotas.IP);
            require(types.add(type), "The entity has two parts of type [" + type + "]; expected one");
            require(!"".equals(name), "The " + type + " has an empty name; expected a name or the default");
        }
        require(
                types.size() == 1 || !types.contains(AddressQuotas.IP),
                "An IP address cannot be combined with a user or client id; set a quota for each of them");
    }

    private static void checkChange(List<EntityData> entity, OpData change) {
        if (change.remove()) {
            // A quota that is not set, or that does not exist, can be removed.
            return;
        }
        QuotaKey key = QuotaKey.of(change.key());
        boolean isOfAddress = entity.getFirst().entityType().equals(AddressQuotas.IP);
        if (key == null || isOfAddress != (key == QuotaKey.CONNECTION_CREATION_RATE)) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "There is no quota [" + change.key() + "] for "
                            + entity.getFirst().entityType() + "; expected "
                            + (isOfAddress
                                    ? QuotaKey.CONNECTION_CREATION_RATE.text()
                                    : QuotaKey.PRODUCER_BYTE_RATE.text() + ", " + QuotaKey.CONSUMER_BYTE_RATE.text()
                                            + ", " + QuotaKey.REQUEST_PERCENTAGE.text() + " or "
                                            + QuotaKey.CONTROLLER_MUTATION_RATE.text()));
        }
        boolean isValid = change.value() > 0
                && !Double.isInfinite(change.value())
                && (!isOfAddress || change.value() <= Integer.MAX_VALUE)
                && (!key.isWhole() || change.value() == (long) change.value());
        require(
                isValid,
                "Quota [" + change.key() + "] is [" + change.value() + "]; expected a "
                        + (key.isWhole() ? "whole " : "") + "number above 0");
    }

    private static ClientQuotaRecord record(List<EntityData> entity, OpData change) {
        ClientQuotaRecord record = new ClientQuotaRecord()
                .setKey(change.key())
                .setValue(change.remove() ? 0 : change.value())
                .setRemove(change.remove());
        entity.forEach(part -> record.entity()
                .add(new ClientQuotaRecord.EntityData()
                        .setEntityType(part.entityType())
                        .setEntityName(part.entityName())));
        return record;
    }

    private static boolean changesNothing(ClientQuotaRecord record, MetadataImage image) {
        ClientQuotaRecord known = image.carried().clientQuota(record);
        return known == null ? record.remove() : !record.remove() && known.value() == record.value();
    }
}
