package io.tidemark.chaos.internal.engine.servers;

import io.tidemark.broker.types.HostPort;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/** Compares hosts without resolving a name, because where a name leads can change before the next connection. */
final class Loopback {
    private static final Pattern NAMES =
            Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[?(::|(0{1,4}:){7})0{0,3}1]?");

    private Loopback() {}

    static boolean includes(InetSocketAddress address) {
        return address.isUnresolved()
                ? NAMES.matcher(address.getHostString()).matches()
                : address.getAddress().isLoopbackAddress();
    }

    /** Returns true if the address is on this host. All names of the loopback interface are one host. */
    static boolean isOn(String host, InetSocketAddress address) {
        return host.equalsIgnoreCase(HostPort.of(address).host())
                || (!address.isUnresolved() && host.equals(address.getAddress().getHostAddress()))
                || (NAMES.matcher(host).matches() && includes(address));
    }
}
