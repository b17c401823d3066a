package io.tidemark.chaos.internal.proxy.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reroutes what follows {@code jdbc:postgresql:}. Hosts are optional there, and parameters override them. */
final class PostgresUrl {
    private static final Pattern PARTS =
            Pattern.compile("(?://(?<hosts>[^/?]*))?/?(?<database>[^?]*)(?:\\?(?<parameters>.*))?", Pattern.DOTALL);

    private PostgresUrl() {}

    static String rerouted(String rest, UrlHosts hosts) {
        Matcher parts = PARTS.matcher(rest);
        if (!parts.matches()) {
            throw hosts.noAddress();
        }
        String list = Objects.toString(parts.group("hosts"), "");
        List<String> names = Stream.of(list.split(",")).map(UrlHosts::hostOf).toList();
        List<String> ports = Stream.of(list.split(","))
                .map(one -> Objects.toString(UrlHosts.portOf(one), String.valueOf(hosts.defaultPort())))
                .toList();
        List<String> kept = new ArrayList<>();
        for (String parameter : Objects.toString(parts.group("parameters"), "").split("&")) {
            List<String> values =
                    List.of(parameter.substring(parameter.indexOf('=') + 1).split(",", -1));
            if (parameter.matches("(PGHOST|(?i:host))=.*")) {
                names = values;
            } else if (parameter.matches("(PGPORT|(?i:port))=.*")) {
                ports = values;
            } else if (parameter.startsWith("service=") && list.isEmpty()) {
                throw hosts.refusal("its address is in a service file");
            } else if (!parameter.isEmpty()) {
                kept.add(parameter);
            }
        }
        if (names.size() != ports.size() || names.isEmpty()) {
            throw hosts.refusal("it does not have one port for each host");
        }
        List<String> others = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            others.add(hosts.rerouted(UrlHosts.orLocalhost(names.get(i)), ports.get(i)));
        }
        return "//" + String.join(",", others) + "/" + parts.group("database")
                + (kept.isEmpty() ? "" : "?" + String.join("&", kept));
    }
}
