package io.tidemark.broker.api.quota;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeClientQuotasRequest;
import io.tidemark.broker.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse.EntityData;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse.EntryData;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse.ValueData;
import io.tidemark.broker.protocol.metadata.ClientQuotaRecord;
import io.tidemark.broker.quota.AddressQuotas;
import io.tidemark.broker.quota.ClientQuotas;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles DescribeClientQuotas requests: returns the quotas of the entities that match a filter. */
public final class DescribeClientQuotasHandler implements ApiHandler<DescribeClientQuotasRequest> {
    /** The part of an entity has the given name. */
    private static final byte EXACT = 0;

    /** The part of an entity is the default. */
    private static final byte DEFAULT = 1;

    /** The entity has a part of the type. */
    private static final byte ANY = 2;

    private static final List<String> TYPES = List.of(ClientQuotas.USER, ClientQuotas.CLIENT_ID, AddressQuotas.IP);

    private final Supplier<MetadataImage> metadata;

    public DescribeClientQuotasHandler(Supplier<MetadataImage> metadata) {
        this.metadata = metadata;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public void handle(RequestContext context, DescribeClientQuotasRequest request) {
        String problem = problem(request.components());
        if (problem != null) {
            refuse(context, request, ErrorCode.INVALID_REQUEST, problem);
            return;
        }
        for (ComponentData component : request.components()) {
            if (!TYPES.contains(component.entityType())) {
                refuse(
                        context,
                        request,
                        ErrorCode.UNSUPPORTED_VERSION,
                        "Entity type is [" + component.entityType() + "]; expected one of " + TYPES);
                return;
            }
        }
        Map<Map<String, @Nullable String>, EntryData> entries = new LinkedHashMap<>();
        for (ClientQuotaRecord quota : metadata.get().carried().clientQuotas()) {
            Map<String, @Nullable String> entity = new LinkedHashMap<>();
            quota.entity().forEach(part -> entity.put(part.entityType(), part.entityName()));
            if (matches(entity, request)) {
                entries.computeIfAbsent(entity, DescribeClientQuotasHandler::entry)
                        .values()
                        .add(new ValueData().setKey(quota.key()).setValue(quota.value()));
            }
        }
        context.respond(
                new DescribeClientQuotasResponse().setErrorMessage(null).setEntries(new ArrayList<>(entries.values())));
    }

    private void refuse(RequestContext context, DescribeClientQuotasRequest request, ErrorCode error, String problem) {
        context.respond(errorResponse(request, context.apiVersion(), error).setErrorMessage(problem));
    }

    private static @Nullable String problem(List<ComponentData> components) {
        Set<String> types = new LinkedHashSet<>();
        for (ComponentData component : components) {
            String type = component.entityType();
            if (type.isEmpty() || !types.add(type)) {
                return "Entity type is [" + type + "]; expected each type once";
            }
            if (!TYPES.contains(type)) {
                // This has another error, which comes first.
                return null;
            }
            boolean isValid = component.matchType() == EXACT
                    ? component.match() != null
                    : component.match() == null && (component.matchType() == DEFAULT || component.matchType() == ANY);
            if (!isValid) {
                return "Match type of " + type + " is [" + component.matchType()
                        + "] with name ["
                        + component.match()
                        + "]; expected 0 with a name, or without one 1 for the default or 2 for any";
            }
        }
        return types.size() > 1 && types.contains(AddressQuotas.IP)
                ? "An IP address cannot be combined with a user or client id"
                : null;
    }

    private static boolean matches(Map<String, @Nullable String> entity, DescribeClientQuotasRequest request) {
        for (ComponentData component : request.components()) {
            if (!entity.containsKey(component.entityType())) {
                return false;
            }
            String wanted = component.matchType() == EXACT ? component.match() : null;
            if (component.matchType() != ANY && !Objects.equals(wanted, entity.get(component.entityType()))) {
                return false;
            }
        }
        return !request.strict() || entity.size() == request.components().size();
    }

    private static EntryData entry(Map<String, @Nullable String> entity) {
        EntryData entry = new EntryData();
        entity.forEach((type, name) ->
                entry.entity().add(new EntityData().setEntityType(type).setEntityName(name)));
        return entry;
    }

    @Override
    public DescribeClientQuotasResponse errorResponse(
            DescribeClientQuotasRequest request, short version, ErrorCode error) {
        return new DescribeClientQuotasResponse()
                .setErrorCode(error.code())
                .setErrorMessage(null)
                .setEntries(null);
    }
}
