package io.tidemark.chaos.internal.engine.servers;

import io.tidemark.broker.types.HostPort;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers outside the run whose data a replay may change, as the user has named them.
 *
 * @param entries each is a host, which stands for all its ports, or {@code host:port}
 */
public record NamedHosts(List<String> entries) {
    private static final String SETTING = "tidemark.replay.hosts";

    public static NamedHosts ofSetting() {
        return parse(System.getProperty(SETTING, ""));
    }

    public static NamedHosts parse(String list) {
        return new NamedHosts(Stream.of(list.split("[,\\s]+", -1))
                .filter(entry -> !entry.isEmpty())
                .toList());
    }

    public boolean includes(InetSocketAddress address) {
        return entries.stream()
                .map(entry -> HostPort.tryParse(entry)
                        .filter(named -> named.port() == address.getPort())
                        .orElse(new HostPort(entry, address.getPort())))
                .anyMatch(named -> Loopback.isOn(named.host(), address));
    }

    /** Returns the option of the command line that names these servers too. */
    public String optionWith(List<InetSocketAddress> addresses) {
        return Stream.concat(
                        entries.stream(),
                        addresses.stream().map(one -> HostPort.of(one).toString()))
                .collect(Collectors.joining(",", "-D" + SETTING + "=", ""));
    }
}
