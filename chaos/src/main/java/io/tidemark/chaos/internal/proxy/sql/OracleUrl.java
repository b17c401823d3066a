package io.tidemark.chaos.internal.proxy.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reroutes what follows {@code jdbc:oracle:thin:}: an address with a SID, Easy Connect, or a connect descriptor. */
final class OracleUrl {
    private static final Pattern LOGIN = Pattern.compile("(?:\"[^\"]*\"|[^@\"]++)*+@\\s*");
    private static final Pattern ADDRESS = Pattern.compile("(?i)\\(\\s*ADDRESS\\s*=(?:\\s*\\([^()]*\\))+\\s*\\)");
    private static final Pattern EASY_CONNECT =
            Pattern.compile("(?is)(?<before>(?:tcps?:)?(?://)?)(?<hosts>(?:(?:\\[[^]]+]|[\\w.-]++)(?::\\d++)?+[,;]?)++)"
                    + "(?<after>(?:[/?]|(?<=\\d):\\w).*|)");

    private OracleUrl() {}

    static String rerouted(String rest, UrlHosts hosts) {
        Matcher login = LOGIN.matcher(rest);
        if (!login.lookingAt()) {
            throw hosts.noAddress();
        }
        String target = rest.substring(login.end());
        Matcher addresses = ADDRESS.matcher(target);
        if (addresses.find()) {
            return login.group()
                    + addresses.replaceAll(one -> Matcher.quoteReplacement(hosts.reroutedSettings(one.group(), ")(")));
        }
        if (target.matches("[\\w.-]+(\\?.*)?")) {
            throw hosts.refusal("it has a TNS alias in place of an address");
        }
        Matcher parts = EASY_CONNECT.matcher(target);
        if (!parts.matches()) {
            throw hosts.noAddress();
        }
        return login.group()
                + parts.group("before")
                + Stream.of(parts.group("hosts").split(";"))
                        .map(list -> reroutedList(List.of(list.split(",")), hosts))
                        .collect(Collectors.joining(";"))
                + parts.group("after");
    }

    /** A port also counts for the hosts before it that have none. The driver reads several ports only between semicolons. */
    private static String reroutedList(List<String> list, UrlHosts hosts) {
        List<String> others = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            String withPort =
                    list.stream().skip(i).filter(UrlHosts::hasPort).findFirst().orElse("");
            others.add(hosts.rerouted(UrlHosts.hostOf(list.get(i)), UrlHosts.portOf(withPort)));
        }
        return String.join(";", others);
    }
}
