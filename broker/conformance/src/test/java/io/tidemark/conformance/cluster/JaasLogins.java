package io.tidemark.conformance.cluster;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Turns the entries of a JAAS file, which Tidemark does not read, into one config for each listener and mechanism. */
final class JaasLogins {
    private static final String SECTION = "KafkaServer";
    private static final Pattern SASL_LISTENER = Pattern.compile("([^,:\\s]+):SASL_");
    private static final Map<String, List<String>> MECHANISMS_BY_MODULE = Map.of(
            "PlainLoginModule", List.of("plain"),
            "ScramLoginModule", List.of("scram-sha-256", "scram-sha-512"),
            "OAuthBearerLoginModule", List.of("oauthbearer"));

    private JaasLogins() {}

    /** @param file is read only if a listener has SASL, because the file of an earlier case may be deleted */
    static void addTo(Map<String, String> settings, Supplier<Configuration> file) {
        Matcher listeners =
                SASL_LISTENER.matcher(settings.getOrDefault(BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP, ""));
        while (listeners.find()) {
            String listener = listeners.group(1).toLowerCase(Locale.ROOT);
            for (AppConfigurationEntry entry : entries(file.get(), listener)) {
                for (String mechanism : mechanisms(entry.getLoginModuleName())) {
                    settings.putIfAbsent(
                            "listener.name." + listener + "." + mechanism + ".sasl.jaas.config", text(entry));
                }
            }
        }
    }

    private static List<AppConfigurationEntry> entries(Configuration file, String listener) {
        return Stream.of(listener + "." + SECTION, SECTION)
                .map(file::getAppConfigurationEntry)
                .filter(Objects::nonNull)
                .limit(1)
                .flatMap(Stream::of)
                .toList();
    }

    private static List<String> mechanisms(String module) {
        List<String> mechanisms = MECHANISMS_BY_MODULE.get(module.substring(module.lastIndexOf('.') + 1));
        if (mechanisms == null) {
            throw new IllegalArgumentException(
                    "The JAAS file has the module [" + module + "]; expected one of " + MECHANISMS_BY_MODULE.keySet());
        }
        return mechanisms;
    }

    private static String text(AppConfigurationEntry entry) {
        return new TreeMap<>(entry.getOptions())
                .entrySet().stream()
                        .map(option -> " " + option.getKey() + "="
                                + quoted(option.getValue().toString()))
                        .collect(Collectors.joining("", entry.getLoginModuleName() + " required", ";"));
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
