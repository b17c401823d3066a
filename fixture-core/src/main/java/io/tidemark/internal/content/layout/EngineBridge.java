package io.tidemark.internal.content.layout;

import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.stream.Stream;

/** The network interface at which the containers of an engine on Linux reach this machine, and the name by which they know it. */
public enum EngineBridge {
    DOCKER("host.docker.internal", "docker0"),
    PODMAN("host.containers.internal", "podman0");

    private final String host;
    private final String device;

    EngineBridge(String host, String device) {
        this.host = host;
        this.device = device;
    }

    /** Returns the bridge behind a host name; empty if containers do not know this machine by that name. */
    public static Optional<EngineBridge> behind(String host) {
        return Stream.of(values()).filter(bridge -> bridge.host.equals(host)).findFirst();
    }

    /** Returns its address; empty if it does not exist. An engine in a virtual machine forwards the name to the loopback address. */
    public Optional<String> address() {
        try {
            return Stream.ofNullable(NetworkInterface.getByName(device))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .map(InetAddress::getHostAddress)
                    .findFirst();
        } catch (SocketException e) {
            throw new UncheckedIOException("Cannot read the network interface " + device, e);
        }
    }
}
