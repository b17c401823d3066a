package io.tidemark.broker.acl;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/** Ranges of addresses in CIDR notation, such as {@code 10.0.0.0/8} and {@code fd00::/8} (KIP-1276). */
@org.jetbrains.annotations.ApiStatus.Internal
public final class HostRange {
    private static final char SEPARATOR = '/';

    private HostRange() {}

    /** Returns true if the host of an ACL is meant to be a range. */
    public static boolean isRange(String host) {
        return host.indexOf(SEPARATOR) >= 0;
    }

    /** Returns what is wrong with a range, or null if it is valid. */
    public static @Nullable String problem(String range) {
        int separator = range.indexOf(SEPARATOR);
        byte[] network = network(range, separator);
        if (network == null) {
            return "[" + range + "] does not begin with an IP address; expected a range such as 10.0.0.0/8";
        }
        return prefixBits(range, separator, network) < 0
                ? "[" + range + "] has no valid prefix length; expected 0 to " + network.length * Byte.SIZE
                : null;
    }

    /** Returns true if the range contains the address. A text that is not a valid range contains none. */
    static boolean contains(String range, String address) {
        int separator = range.indexOf(SEPARATOR);
        if (separator < 0) {
            return false;
        }
        byte[] network = network(range, separator);
        byte[] client = NetUtil.createByteArrayFromIpAddressString(address);
        if (network == null || client == null || network.length != client.length) {
            return false;
        }
        int bits = prefixBits(range, separator, network);
        if (bits < 0) {
            return false;
        }
        int wholeBytes = bits / Byte.SIZE;
        for (int i = 0; i < wholeBytes; i++) {
            if (network[i] != client[i]) {
                return false;
            }
        }
        int rest = bits % Byte.SIZE;
        return rest == 0 || ((network[wholeBytes] ^ client[wholeBytes]) & 0xFF) >>> (Byte.SIZE - rest) == 0;
    }

    private static byte @Nullable [] network(String range, int separator) {
        return NetUtil.createByteArrayFromIpAddressString(range.substring(0, separator));
    }

    /** Returns -1 if the prefix length is no number or too large. */
    private static int prefixBits(String range, int separator, byte[] network) {
        String text = range.substring(separator + 1);
        if (text.isEmpty() || text.length() > 3 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return -1;
        }
        int bits = Integer.parseInt(text);
        return bits <= network.length * Byte.SIZE ? bits : -1;
    }
}
