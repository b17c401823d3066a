package io.tidemark.broker.api.quota;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.PartlyAnswered;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntityData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntryData;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.quota.AddressQuotas;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Refuses quotas for hosts that have no IP address (KIP-612), and passes on the others. */
public final class HostNameGuard extends ForwardingHandler<AlterClientQuotasRequest> {
    private final HostNames hosts;

    public HostNameGuard(ApiHandler<AlterClientQuotasRequest> handler, HostNames hosts) {
        super(handler);
        this.hosts = hosts;
    }

    @Override
    public void handle(RequestContext context, AlterClientQuotasRequest request) {
        Set<String> names = new LinkedHashSet<>();
        for (EntryData entry : request.entries()) {
            String name = hostName(entry);
            if (name != null) {
                names.add(name);
            }
        }
        if (names.isEmpty()) {
            handler.handle(context, request);
        } else {
            hosts.resolve(names, found -> handle(context, request, found.keySet()));
        }
    }

    /** Returns the host name in an entity, or null if there is none. */
    private static @Nullable String hostName(EntryData entry) {
        for (EntityData part : entry.entity()) {
            String name = part.entityName();
            if (part.entityType().equals(AddressQuotas.IP) && name != null && AddressQuotas.isHostName(name)) {
                return name;
            }
        }
        return null;
    }

    private void handle(RequestContext context, AlterClientQuotasRequest request, Set<String> known) {
        List<EntryData> accepted = new ArrayList<>();
        List<AlterClientQuotasResponse.EntryData> refused = new ArrayList<>();
        for (EntryData entry : request.entries()) {
            String name = hostName(entry);
            if (name == null || known.contains(name)) {
                accepted.add(entry);
            } else {
                refused.add(refusal(entry, name));
            }
        }
        if (accepted.isEmpty()) {
            context.respond(new AlterClientQuotasResponse().setEntries(refused));
        } else {
            handler.handle(
                    new PartlyAnswered<>(context, AlterClientQuotasResponse.class, response -> {
                        refused.addAll(response.entries());
                        response.setEntries(refused);
                    }),
                    request.setEntries(accepted));
        }
    }

    private static AlterClientQuotasResponse.EntryData refusal(EntryData entry, String name) {
        AlterClientQuotasResponse.EntryData result = new AlterClientQuotasResponse.EntryData()
                .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                .setErrorMessage("The ip is [" + name + "]; expected an IP address, the name of a host that has one, or"
                        + " the default");
        entry.entity()
                .forEach(part -> result.entity()
                        .add(new AlterClientQuotasResponse.EntityData()
                                .setEntityType(part.entityType())
                                .setEntityName(part.entityName())));
        return result;
    }
}
