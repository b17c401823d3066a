package io.tidemark.broker.quota;

import io.netty.util.NetUtil;
import io.tidemark.broker.protocol.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rates at which IP addresses may open connections (KIP-612). Immutable. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class AddressQuotas {
    /** The type of an entity that is an IP address. */
    public static final String IP = "ip";

    public static final AddressQuotas NONE = new AddressQuotas(Map.of());

    /** The key of the default for addresses without a quota. */
    private static final String DEFAULT = "";

    private final Map<String, Double> limits;

    private AddressQuotas(Map<String, Double> limits) {
        this.limits = limits;
    }

    /**
     * Returns the quotas in records of {@link #recordsOf}. If several names stand for one address, the last record applies.
     *
     * @param hosts the IP address of each known host name. The quotas of other hosts have no effect
     */
    public static AddressQuotas of(Collection<ClientQuotaRecord> records, Map<String, String> hosts) {
        Map<String, Double> limits = new LinkedHashMap<>();
        for (ClientQuotaRecord record : records) {
            String name = nameIn(record);
            String address = isHostName(name) ? hosts.get(name) : name;
            if (address != null) {
                limits.put(address.isEmpty() ? DEFAULT : normalized(address), record.value());
            }
        }
        return new AddressQuotas(limits);
    }

    /** Returns the records that limit the connections of IP addresses. */
    public static List<ClientQuotaRecord> recordsOf(Collection<ClientQuotaRecord> all) {
        List<ClientQuotaRecord> records = new ArrayList<>();
        for (ClientQuotaRecord record : all) {
            if (record.entity().getFirst().entityType().equals(IP)
                    && QuotaKey.of(record.key()) == QuotaKey.CONNECTION_CREATION_RATE) {
                records.add(record);
            }
        }
        return records;
    }

    /** Returns the host names in records of {@link #recordsOf}. */
    public static Set<String> hostNames(Collection<ClientQuotaRecord> records) {
        Set<String> names = new LinkedHashSet<>();
        for (ClientQuotaRecord record : records) {
            String name = nameIn(record);
            if (isHostName(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** Returns the name of the entity, which is empty for the default. */
    private static String nameIn(ClientQuotaRecord record) {
        String name = record.entity().getFirst().entityName();
        return name == null ? DEFAULT : name;
    }

    /**
     * Returns whether a name has to be looked up. That is also done for IPv6 addresses, since they have several forms,
     * some of which stand for IPv4 addresses.
     */
    public static boolean isHostName(String name) {
        return !name.isEmpty() && !NetUtil.isValidIpV4Address(name);
    }

    /** Returns the usual form of an address. */
    private static String normalized(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        return bytes == null ? address : NetUtil.bytesToIpAddress(bytes);
    }

    public boolean isEmpty() {
        return limits.isEmpty();
    }

    /** Returns the connections that an address may open in a second, or null if it has no limit. */
    public @Nullable Double limit(byte[] address) {
        Double own = limits.get(NetUtil.bytesToIpAddress(address));
        return own != null ? own : limits.get(DEFAULT);
    }
}
