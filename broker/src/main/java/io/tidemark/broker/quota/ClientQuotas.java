package io.tidemark.broker.quota;

import io.tidemark.broker.protocol.metadata.ClientQuotaRecord;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The quotas of users and clients. The most specific quota applies: one for a user and a client id before one for the
 * user, and one for a user before one for a client id. Immutable.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ClientQuotas {
    /** The type of an entity that is a user. */
    public static final String USER = "user";

    /** The type of an entity that is a client id. */
    public static final String CLIENT_ID = "client-id";

    public static final ClientQuotas NONE = of(List.of());

    private final Map<Entity, Map<QuotaKey, Double>> limits = new LinkedHashMap<>();

    private ClientQuotas() {}

    /**
     * The clients that a quota applies to (KIP-546).
     *
     * @param user the user, the default for users, or nothing
     * @param clientId the client id, the default for client ids, or nothing
     */
    private record Entity(Part user, Part clientId) {}

    /** A part of an entity: a name, the default for all names without a quota, or nothing. */
    private record Part(Kind kind, String name) {
        private static final Part NOTHING = new Part(Kind.NOTHING, "");
        private static final Part DEFAULT = new Part(Kind.DEFAULT, "");

        private static Part named(String name) {
            return new Part(Kind.NAME, name);
        }
    }

    private enum Kind {
        NOTHING,
        DEFAULT,
        NAME
    }

    /**
     * The limit of a client.
     *
     * @param value the limit, for each second
     * @param sharedBy identifies the clients that share the limit; it is the same text for all of them
     */
    public record Limit(double value, String sharedBy) {}

    public static ClientQuotas of(Collection<ClientQuotaRecord> records) {
        return of(records, key -> true);
    }

    /** Returns the quotas that brokers apply to all requests. */
    public static ClientQuotas ofRequests(Collection<ClientQuotaRecord> records) {
        return of(records, key -> key != QuotaKey.CONTROLLER_MUTATION_RATE);
    }

    private static ClientQuotas of(Collection<ClientQuotaRecord> records, Predicate<QuotaKey> isWanted) {
        ClientQuotas quotas = new ClientQuotas();
        for (ClientQuotaRecord record : records) {
            QuotaKey key = QuotaKey.of(record.key());
            // Quotas of IP addresses are no quotas of clients.
            if (key != null && key != QuotaKey.CONNECTION_CREATION_RATE && isWanted.test(key)) {
                quotas.limits
                        .computeIfAbsent(entity(record), entity -> new LinkedHashMap<>())
                        .put(key, record.value());
            }
        }
        return quotas;
    }

    private static Entity entity(ClientQuotaRecord record) {
        Part user = Part.NOTHING;
        Part clientId = Part.NOTHING;
        for (ClientQuotaRecord.EntityData part : record.entity()) {
            String name = part.entityName();
            Part named = name == null ? Part.DEFAULT : Part.named(name);
            if (part.entityType().equals(USER)) {
                user = named;
            } else {
                clientId = named;
            }
        }
        return new Entity(user, clientId);
    }

    public boolean isEmpty() {
        return limits.isEmpty();
    }

    /** Returns the limit that applies to a client, or null if it has none. */
    public @Nullable Limit limit(QuotaKey key, String userName, String clientIdName) {
        Part user = Part.named(userName);
        Part clientId = Part.named(clientIdName);
        for (Entity entity : List.of(
                new Entity(user, clientId),
                new Entity(user, Part.DEFAULT),
                new Entity(user, Part.NOTHING),
                new Entity(Part.DEFAULT, clientId),
                new Entity(Part.DEFAULT, Part.DEFAULT),
                new Entity(Part.DEFAULT, Part.NOTHING),
                new Entity(Part.NOTHING, clientId),
                new Entity(Part.NOTHING, Part.DEFAULT))) {
            Double value = limits.getOrDefault(entity, Map.of()).get(key);
            if (value != null) {
                // A default applies to each name on its own.
                return new Limit(
                        value,
                        (entity.user() == Part.NOTHING ? "" : USER + "=" + userName + " ")
                                + (entity.clientId() == Part.NOTHING ? "" : CLIENT_ID + "=" + clientIdName));
            }
        }
        return null;
    }
}
