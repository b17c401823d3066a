package io.tidemark.chaos.internal.proxy.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reroutes what follows {@code jdbc:mysql:} or {@code jdbc:mariadb:} and their modes. */
final class MySqlUrl {
    private static final Pattern PARTS = Pattern.compile("//([^/?#]*)(.*)", Pattern.DOTALL);
    private static final Pattern COMMA_BETWEEN_HOSTS = Pattern.compile(",(?![^(]*\\))");

    /** A login and the brackets of a sublist may stand around a host. */
    private static final Pattern HOST = Pattern.compile(
            "(?<before>\\s*(?:[^@(]*@)?\\[??)"
                    + "(?<host>(?:address=)?\\(.*\\)|(?:\\[(?:\\p{XDigit}*:){2,}[\\w.%]*]|[\\w.-]*)(?::\\d+)?)(?<after>]?\\s*)");

    private static final Pattern ADDRESS_PARAMETER = Pattern.compile("(?i)[?&](host|port)=");

    private MySqlUrl() {}

    static String rerouted(String rest, UrlHosts hosts) {
        Matcher parts = PARTS.matcher(rest);
        if (!parts.matches()) {
            throw hosts.noAddress();
        }
        boolean hasAddressParameter = ADDRESS_PARAMETER.matcher(parts.group(2)).find();
        List<String> others = new ArrayList<>();
        for (String one : COMMA_BETWEEN_HOSTS.split(parts.group(1), -1)) {
            Matcher host = HOST.matcher(one);
            if (!host.matches()) {
                throw hosts.noAddress();
            }
            if (hasAddressParameter && !host.group("host").matches(".+:\\d+")) {
                throw hosts.refusal("MySQL's and MariaDB's drivers differ on the parameters host and port");
            }
            others.add(host.group("before") + reroutedHost(host.group("host"), hosts) + host.group("after"));
        }
        return "//" + String.join(",", others) + parts.group(2);
    }

    private static String reroutedHost(String host, UrlHosts hosts) {
        return host.endsWith(")")
                ? hosts.reroutedSettings(host, host.startsWith("(") ? "," : ")(")
                : hosts.rerouted(UrlHosts.orLocalhost(UrlHosts.hostOf(host)), UrlHosts.portOf(host));
    }
}
