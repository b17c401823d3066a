package io.tidemark.broker.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The names, bounds and defaults of configs in one release of Apache Kafka. Each definition also keeps the keys of later
 * releases, because the broker reads them and stored data may have them; {@link ConfigDefinition#has} tells them apart.
 *
 * @param release from {@code 3.3} to {@code 4.4}
 */
public record ReleaseConfigs(String release, ConfigDefinition broker, ConfigDefinition topic, ConfigDefinition group) {
    public static final ReleaseConfigs OWN = new ReleaseConfigs(
            BrokerConfigs.OWN_RELEASE, BrokerConfigs.DEFINITION, TopicConfigs.DEFINITION, GroupConfigs.DEFINITION);

    /**
     * Returns the configs of the release that the properties of a node name.
     *
     * @throws InvalidConfigException if there is no such release
     */
    public static ReleaseConfigs of(Map<String, String> properties) {
        String name = BrokerConfigs.KAFKA_RELEASE;
        String given = properties.get(name);
        String release = given == null
                ? OWN.release
                : OWN.broker.parse(Map.of(name, given)).stringValue(name);
        return release.equals(OWN.release)
                ? OWN
                : new ReleaseConfigs(
                        release,
                        define("broker", OWN.broker, release),
                        define("topic", OWN.topic, release),
                        define("group", OWN.group, release));
    }

    /** Returns this release with the topic configs of 3.9, unless it is of Kafka 3 itself. */
    public ReleaseConfigs withTopicsOfKafka3() {
        return isBefore("4.0") ? this : new ReleaseConfigs(release, broker, define("topic", OWN.topic, "3.9"), group);
    }

    public boolean isBefore(String other) {
        return release.compareTo(other) < 0;
    }

    private static ConfigDefinition define(String kind, ConfigDefinition own, String release) {
        Map<String, ConfigKey> keys = new LinkedHashMap<>();
        own.keys().forEach(key -> keys.put(key.name(), key));
        Set<String> absent = new TreeSet<>();
        Set<String> internal = new TreeSet<>();
        for (ReleaseTable.Row row : ReleaseTable.rows(kind, release)) {
            List<String> names = expand(row.names(), own);
            for (String fact : row.facts()) {
                switch (fact) {
                    case "absent" -> absent.addAll(names);
                    case "internal" -> internal.addAll(names);
                    default ->
                        names.forEach(name ->
                                keys.put(name, with(keys.getOrDefault(name, dropped(kind, name)), fact, release)));
                }
            }
        }
        return new ConfigDefinition(List.copyOf(keys.values()), absent, internal);
    }

    private static List<String> expand(List<String> patterns, ConfigDefinition own) {
        List<String> names = new ArrayList<>();
        for (String pattern : patterns) {
            if (pattern.endsWith("*")) {
                String prefix = pattern.substring(0, pattern.length() - 1);
                own.keys().stream()
                        .map(ConfigKey::name)
                        .filter(name -> name.startsWith(prefix))
                        .forEach(names::add);
            } else {
                names.add(pattern);
            }
        }
        return names;
    }

    private static ConfigKey dropped(String kind, String name) {
        ConfigKey key = ConfigKey.unknown(name);
        return kind.equals("topic") ? key.withSynonyms(new ConfigKey.Synonym("log." + name, ConfigKey.Unit.SAME)) : key;
    }

    private static ConfigKey with(ConfigKey key, String fact, String release) {
        ConfigType type = key.type();
        String defaultText = key.defaultText();
        ConfigRule rule = key.rule();
        String[] parts = fact.split("=", 2);
        switch (parts[0]) {
            case "type" -> type = ConfigType.valueOf(parts[1]);
            case "default" -> defaultText = parts[1];
            case "no-default" -> defaultText = null;
            case "range" -> rule = range(parts[1].split("\\.\\.", -1));
            case "count-or-none" -> rule = ConfigRule.betweenWithoutZero(-1, Long.MAX_VALUE);
            case "protocols" -> rule = ConfigRule.containing("classic", ConfigRule.oneOf(parts[1].split(",", -1)));
            case "version" -> rule = new ConfigRule.Version(release);
            default -> throw new IllegalStateException("Config " + key.name() + " has the unknown fact [" + fact + "]");
        }
        return ConfigKey.of(key.name(), type, defaultText, rule, key.documentation())
                .withSynonyms(key.synonyms().toArray(ConfigKey.Synonym[]::new))
                .with(key.effect());
    }

    private static ConfigRule range(String[] limits) {
        return ConfigRule.between(
                Long.parseLong(limits[0]), limits[1].isEmpty() ? Long.MAX_VALUE : Long.parseLong(limits[1]));
    }
}
