package io.tidemark.chaos.internal.proxy.sql;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces the addresses in a JDBC or R2DBC URL. Messages never contain the URL, which may have a password. */
public final class JdbcUrl {
    /** Wrappers and modes stand around the name of the driver: {@code jdbc:p6spy:mysql:loadbalance:}. */
    private static final Pattern SCHEME = Pattern.compile("(?i)(?:jdbc|r2dbcs?):(?:[\\w-]+:)+");

    private static final Pattern HOSTS = Pattern.compile("(//(?:[^/?;]*@)?)([^/?;]+)(.*)", Pattern.DOTALL);
    private static final Pattern WITHOUT_TCP_ADDRESS = Pattern.compile(
            "(?i)[?&;(,](cloudSqlInstance|unixSocket|localSocket|socket|junixsocket\\.file|pipe|namedPipePath"
                    + "|dnsSrv(?==true)|protocol(?==pipe))=");
    private static final Pattern PORT_SETTING = Pattern.compile("(?i)[?&;:](port|portNumber|instance)=");
    private static final Pattern WITH_TLS_BY_DEFAULT = Pattern.compile("jdbc:(?:[\\w-]+:)*?(mysql|postgresql):");
    private static final Pattern PREFERS_TLS = Pattern.compile("(?i)(?<=[?&])sslmode=prefer(red)?(&|$)");
    private static final Pattern ABOUT_TLS = Pattern.compile("(?i)[?&(,]\\w*(ssl|tls|certificate|channelBinding)");

    private static final Map<String, Integer> DEFAULT_PORTS = Map.of(
            ":postgresql:",
            5432,
            ":postgres:",
            5432,
            ":h2:tcp:",
            9092,
            ":h2:ssl:",
            9092,
            ":mysql:",
            3306,
            ":mariadb:",
            3306,
            ":sqlserver:",
            1433,
            ":mssql:",
            1433,
            ":oracle:",
            1521);

    private JdbcUrl() {}

    /**
     * Returns the URL with another address for each host and port.
     *
     * @throws IllegalArgumentException if the URL does not say where the driver connects to
     */
    public static String rerouted(String name, String url, BiFunction<String, Integer, InetSocketAddress> route) {
        Matcher start = SCHEME.matcher(url);
        String scheme = start.lookingAt() ? start.group().toLowerCase(Locale.ROOT) : "";
        UrlHosts hosts = new UrlHosts(name, defaultPort(scheme), route);
        if (scheme.isEmpty() || scheme.contains(":tc:")) {
            throw hosts.noAddress();
        }
        Matcher setting = WITHOUT_TCP_ADDRESS.matcher(url);
        if (setting.find()) {
            throw hosts.refusal("its setting " + setting.group(1) + " decides where the driver connects to");
        }
        return start.group() + afterScheme(scheme, url.substring(start.end()), hosts);
    }

    /** Turns TLS off if the driver would use it only because the server offers it. A URL that asks for TLS stays as it is. */
    public static String withoutOptionalTls(String url) {
        String plain = PREFERS_TLS.matcher(url).replaceAll("");
        Matcher driver = WITH_TLS_BY_DEFAULT.matcher(url);
        if (!driver.lookingAt() || ABOUT_TLS.matcher(plain).find()) {
            return url;
        }
        return plain
                + (plain.endsWith("?") || plain.endsWith("&") ? "" : plain.contains("?") ? "&" : "?")
                + (driver.group(1).equals("mysql")
                        ? "sslMode=DISABLED&allowPublicKeyRetrieval=true"
                        : "sslmode=disable");
    }

    private static int defaultPort(String scheme) {
        return DEFAULT_PORTS.entrySet().stream()
                .filter(driver -> scheme.contains(driver.getKey()))
                .mapToInt(Map.Entry::getValue)
                .findAny()
                .orElse(0);
    }

    private static String afterScheme(String scheme, String rest, UrlHosts hosts) {
        boolean isJdbc = scheme.startsWith("jdbc:");
        if (isJdbc && scheme.endsWith(":postgresql:")) {
            return PostgresUrl.rerouted(rest, hosts);
        }
        if (isJdbc && (scheme.contains(":mysql:") || scheme.contains(":mariadb:"))) {
            return MySqlUrl.rerouted(rest, hosts);
        }
        if (isJdbc && scheme.endsWith(":sqlserver:") && !scheme.contains(":jtds:")) {
            return SqlServerUrl.rerouted(rest, hosts);
        }
        if ((scheme.endsWith(":thin:") || scheme.endsWith(":oci:")) && !rest.startsWith("//")) {
            return OracleUrl.rerouted(rest, hosts);
        }
        Matcher parts = HOSTS.matcher(rest);
        if (!parts.matches()) {
            throw hosts.noAddress();
        }
        String list = parts.group(2);
        Matcher setting = PORT_SETTING.matcher(parts.group(3));
        if (setting.find() && (setting.group(1).equalsIgnoreCase("portNumber") || !UrlHosts.hasPort(list))) {
            throw hosts.refusal("its setting " + setting.group(1) + " decides the port");
        }
        return parts.group(1)
                + Stream.of(list.split(",", -1)).map(hosts::rerouted).collect(Collectors.joining(","))
                + parts.group(3);
    }
}
