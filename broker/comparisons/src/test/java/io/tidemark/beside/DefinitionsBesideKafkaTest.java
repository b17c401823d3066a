package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.BrokerConfig.UnknownNames;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ClientMetricsConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigEffect;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.GroupConfigs;
import io.tidemark.broker.config.TopicConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares Tidemark's definition of every config with Apache Kafka's: its type, its default, whether it is internal, its
 * synonyms, and which values are valid. {@link AdminBesideKafkaIT} compares what running brokers answer about configs.
 */
@Tag("slow")
class DefinitionsBesideKafkaTest {
    /** The configs that Tidemark defines differently on purpose, with the reason. */
    private static final Map<String, String> ACCEPTED = Map.ofEntries(
            Map.entry(
                    "streams.assignor.name",
                    "Kafka refuses an unknown assignor only when the config of a group is changed"),
            Map.entry(
                    "allow.everyone.if.no.acl.found",
                    "Kafka's authorizer reads it, although the broker does not define it"),
            Map.entry("super.users", "Kafka's authorizer reads it, although the broker does not define it"),
            Map.entry("principal.builder.class", "a missing class is refused when the node starts"),
            Map.entry("controller.listener.names", "Kafka finds no default protocol for a name in small letters"),
            Map.entry(
                    "controller.quorum.auto.join.enable",
                    "it is ignored on a broker, so that all nodes can have the same configs"),
            Map.entry("group.streams.rack.aware.assignment.tags", "a tag that is listed twice counts once"),
            Map.entry("sasl.login.callback.handler.class", "a blank name means no class"),
            Map.entry("metadata.log.dir", "Kafka accepts a blank path"),
            Map.entry(
                    "sasl.oauthbearer.jwt.retriever.class", "nodes request no OAuth tokens, and do not load the class"),
            Map.entry(
                    "alter.config.policy.class.name",
                    "a missing class is refused when the node starts, and a blank name means no policy"),
            Map.entry(
                    "create.topic.policy.class.name",
                    "a missing class is refused when the node starts, and a blank name means no policy"));

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern WORD = Pattern.compile("(?<=[\\[ ])[A-Za-z_]+(?=[],])");

    /** Valid configs of a node, to which the tested value is added. */
    private static final Map<String, String> NODE = Map.of(
            "node.id", "1",
            "process.roles", "broker",
            "listeners", "PLAINTEXT://127.0.0.1:9092",
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "1001@localhost:9093",
            "log.dirs", "/tmp/one");

    private enum Kind {
        BROKER(
                BrokerConfigs.DEFINITION,
                KafkaConfig.configDef(),
                values -> BrokerConfig.of(onNode(values), UnknownNames.REJECT),
                values -> new KafkaConfig(onNode(values), false)),
        TOPIC(TopicConfigs.DEFINITION, LogConfig.configDefCopy(), TopicConfigs.DEFINITION::parse, LogConfig::validate),
        GROUP(GroupConfigs.DEFINITION, GroupConfig.CONFIG_DEF, GroupConfigs.DEFINITION::parse, GroupConfig::new),
        CLIENT_METRICS(
                ClientMetricsConfigs.DEFINITION,
                org.apache.kafka.server.metrics.ClientMetricsConfigs.configDef(),
                ClientMetricsConfigs.DEFINITION::parse,
                values -> org.apache.kafka.server.metrics.ClientMetricsConfigs.validate("all", values));

        final ConfigDefinition ours;
        final ConfigDef kafkas;
        final Consumer<Map<String, String>> byOurs;
        final Consumer<Map<String, String>> byKafka;

        Kind(
                ConfigDefinition ours,
                ConfigDef kafkas,
                Consumer<Map<String, String>> byOurs,
                Consumer<Map<String, String>> byKafka) {
            this.ours = ours;
            this.kafkas = kafkas;
            this.byOurs = byOurs;
            this.byKafka = byKafka;
        }

        private static Map<String, String> onNode(Map<String, String> values) {
            Map<String, String> all = new HashMap<>(NODE);
            all.putAll(values);
            return all;
        }
    }

    @ParameterizedTest
    @EnumSource
    void oursIsDefinedAsKafkas(Kind kind) {
        SortedSet<String> names = new TreeSet<>(kind.kafkas.names());
        kind.ours.keys().stream()
                .map(ConfigKey::name)
                .filter(name -> !isOurs(name))
                .forEach(names::add);
        Map<String, String> differences = new TreeMap<>();
        for (String name : names) {
            ConfigKey ours = kind.ours.key(name);
            ConfigDef.ConfigKey theirs = kind.kafkas.configKeys().get(name);
            String difference = ours == null || theirs == null
                    ? "only " + (ours == null ? "Kafka" : "Tidemark") + " has it"
                    : difference(kind, ours, theirs);
            if (!difference.isEmpty()) {
                differences.put(name, difference);
            }
        }
        for (String accepted : ACCEPTED.keySet()) {
            assertThat(differences.remove(accepted) != null)
                    .as("a difference in the definition of " + accepted)
                    .isEqualTo(names.contains(accepted));
        }
        assertThat(differences).isEmpty();
    }

    private static boolean isOurs(String name) {
        return name.startsWith("tidemark.") || name.startsWith("cluster.");
    }

    private static String difference(Kind kind, ConfigKey ours, ConfigDef.ConfigKey theirs) {
        String byOurs = summary(ours.type().name(), ours.defaultValue(), ours.isInternal(), synonyms(kind, ours));
        Object defaultValue = theirs.hasDefault() ? theirs.defaultValue : null;
        String byKafka = summary(
                theirs.type().name(),
                defaultValue instanceof Class<?> type ? type.getName() : defaultValue,
                theirs.internalConfig,
                kafkasSynonyms(kind, theirs.name));
        List<String> differences = new ArrayList<>();
        if (!byOurs.equals(byKafka)) {
            differences.add("Kafka: " + byKafka + "; Tidemark: " + byOurs);
        }
        if (!(ours.effect() instanceof ConfigEffect.Refused)) {
            for (String value : values(ours, theirs)) {
                if (isInvalidForBoth(ours, theirs, value)) {
                    continue;
                }
                Map<String, String> values = Map.of(ours.name(), value);
                String refusal = refusal(kind.byOurs, values);
                if (refusal.isEmpty() != refusal(kind.byKafka, values).isEmpty()) {
                    differences.add("only " + (refusal.isEmpty() ? "Tidemark" : "Kafka") + " accepts [" + value + "]");
                }
            }
        }
        return String.join("; ", differences);
    }

    private static String summary(
            String type, @Nullable Object defaultValue, boolean isInternal, List<String> synonyms) {
        return type + " with default " + defaultValue + (isInternal ? ", internal" : "") + ", synonyms " + synonyms;
    }

    /** Returns the broker configs that supply the default of a topic's or group's config. */
    private static List<String> synonyms(Kind kind, ConfigKey key) {
        return switch (kind) {
            case TOPIC ->
                key.synonyms().stream()
                        .map(synonym -> synonym.name())
                        .filter(name -> !isOurs(name))
                        .toList();
            case GROUP ->
                Stream.of(GroupConfigs.brokerConfig(key.name()))
                        .filter(name -> BrokerConfigs.DEFINITION.key(name) != null)
                        .toList();
            default -> List.of();
        };
    }

    private static List<String> kafkasSynonyms(Kind kind, String name) {
        return switch (kind) {
            case TOPIC ->
                ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.getOrDefault(name, List.of()).stream()
                        .map(ConfigSynonym::name)
                        .toList();
            case GROUP -> GroupConfig.brokerSynonym(name).stream().toList();
            default -> List.of();
        };
    }

    /** Returns the limits and words in both rules, values next to them, and some that no rule may accept. */
    private static SortedSet<String> values(ConfigKey ours, ConfigDef.ConfigKey theirs) {
        String rules = ours.rule() + " " + theirs.validator;
        SortedSet<String> values = new TreeSet<>(
                switch (theirs.type()) {
                    case BOOLEAN -> List.of("true", "x");
                    case INT, LONG, SHORT, DOUBLE -> List.of("", "x", "-2", "-1", "0", "1", "30001", "2147483647");
                    case LIST -> List.of("", "x", "x,y", "x,x", "x,");
                    default -> List.of("", " ", "x");
                });
        Matcher numbers = NUMBER.matcher(rules);
        while (numbers.find()) {
            String number = numbers.group();
            values.add(number);
            if (number.contains(".")) {
                double limit = Double.parseDouble(number);
                values.addAll(List.of(Double.toString(limit - 0.01), Double.toString(limit + 0.01)));
            } else {
                long limit = Long.parseLong(number);
                values.addAll(List.of(Long.toString(limit - 1), Long.toString(limit + 1)));
            }
        }
        Matcher words = WORD.matcher(rules);
        while (words.find()) {
            String word = words.group();
            values.addAll(
                    List.of(word, word.toLowerCase(Locale.ROOT), word.toUpperCase(Locale.ROOT), word + "," + word));
        }
        return values;
    }

    /**
     * Returns whether both definitions refuse a value by themselves. It is then not tried with all configs of a node,
     * which takes longer. Nodes correct lists before they check them.
     */
    private static boolean isInvalidForBoth(ConfigKey ours, ConfigDef.ConfigKey theirs, String value) {
        return theirs.type() != ConfigDef.Type.LIST
                && !refusal(ours::parse, value).isEmpty()
                && !refusal(text -> check(theirs, text), value).isEmpty();
    }

    private static void check(ConfigDef.ConfigKey key, String text) {
        Object value = ConfigDef.parseType(key.name, text, key.type());
        if (key.validator != null) {
            key.validator.ensureValid(key.name, value);
        }
    }

    private static <T> String refusal(Consumer<T> reader, T value) {
        try {
            reader.accept(value);
            return "";
        } catch (RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
