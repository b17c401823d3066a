package io.tidemark.chaos.internal.proxy.sql;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reroutes what follows {@code jdbc:sqlserver:}. Settings override the host, the instance and the port before them. */
final class SqlServerUrl {
    /** A value in braces may contain semicolons, and doubled closing braces. */
    private static final Pattern SETTING = Pattern.compile(";([^=;]*)(?:=\\s*(?:\\{((?:[^}]++|}})*+)}[^;]*|([^;]*)))?");

    private SqlServerUrl() {}

    static String rerouted(String rest, UrlHosts hosts) {
        if (!rest.startsWith("//")) {
            throw hosts.noAddress();
        }
        String address = rest.substring(2).split(";", 2)[0];
        String server = UrlHosts.hostOf(address);
        String port = UrlHosts.portOf(address);
        boolean hasInstance = server.contains("\\");
        StringBuilder kept = new StringBuilder();
        Matcher setting = SETTING.matcher(rest);
        while (setting.find()) {
            String key = setting.group(1).strip().toLowerCase(Locale.ROOT);
            String value = Objects.toString(setting.group(setting.group(2) == null ? 3 : 2), "")
                    .strip();
            switch (key) {
                case "servername", "server" -> server = value;
                case "portnumber", "port" -> port = value;
                default -> kept.append(setting.group());
            }
            hasInstance |= key.equals("instancename") || server.contains("\\");
        }
        if (hasInstance && port == null) {
            throw hosts.refusal("only the SQL Server Browser knows the port of its named instance");
        }
        String host = server.split("\\\\", 2)[0];
        InetSocketAddress other = hosts.addressOf(host, port);
        String otherServer = other.getHostString() + server.substring(host.length());
        // The driver takes an IPv6 address only as a setting.
        return otherServer.contains(":")
                ? "//;serverName=" + otherServer + ";portNumber=" + other.getPort() + kept
                : "//" + otherServer + ":" + other.getPort() + kept;
    }
}
