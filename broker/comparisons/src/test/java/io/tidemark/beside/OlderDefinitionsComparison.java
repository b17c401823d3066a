package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.ConfigRule;
import io.tidemark.broker.config.ConfigType;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ReleaseConfigs;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the names, defaults and bounds of configs with the jars of each older release. {@code .ci/releases} runs it. */
class OlderDefinitionsComparison {
    /** Tidemark's own configs, and the size that tests of small segments can use in every release. */
    private static final String ONLY_OURS = "tidemark\\..*|internal\\.segment\\.bytes";

    /** Each node sets the first two. The third has the order of a hash table. */
    private static final Set<String> OTHER_DEFAULT =
            Set.of("node.id", "process.roles", "listener.security.protocol.map");

    /** Kafka checks these outside its definition, or cannot run with the values that only it accepts. */
    private static final String STRICTER =
            "node\\.id|num\\.replica\\.fetchers|metadata\\.log\\.segment\\.bytes|controller\\.quorum\\..*\\.ms"
                    + "|log\\.cleaner\\.threads|log\\.roll\\..*ms|.*\\.compression\\.codec";

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,10}");

    static Stream<String> releases() {
        ConfigRule.Words all = (ConfigRule.Words)
                BrokerConfigs.DEFINITION.key(BrokerConfigs.KAFKA_RELEASE).rule();
        return all.words().stream().filter(release -> !release.equals(BrokerConfigs.OWN_RELEASE));
    }

    static String classPath(String release) throws IOException {
        return Files.readString(Path.of("target", "releases", release, "class-path"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void oursIsDefinedAsTheRelease(String release) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : classPath(release).split(File.pathSeparator, -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        ReleaseConfigs ours = ReleaseConfigs.of(Map.of(BrokerConfigs.KAFKA_RELEASE, release));
        String log = ours.isBefore("3.5") ? "kafka.log.LogConfig$" : "org.apache.kafka.storage.internals.log.LogConfig";
        List<String> differences = new ArrayList<>();
        try (URLClassLoader kafka =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            compare(ours.broker(), keys(kafka, "kafka.server.KafkaConfig$", "configDef"), differences);
            compare(ours.topic(), keys(kafka, log, "configDefCopy"), differences);
            compare(
                    ours.group(),
                    ours.isBefore("4.0")
                            ? Map.of()
                            : keys(kafka, "org.apache.kafka.coordinator.group.GroupConfig", "configDef"),
                    differences);
        }
        assertThat(differences).isEmpty();
    }

    private static Map<?, ?> keys(ClassLoader kafka, String className, String method)
            throws ReflectiveOperationException {
        Class<?> type = kafka.loadClass(className);
        Object owner = className.endsWith("$") ? type.getField("MODULE$").get(null) : null;
        Object definition =
                Stream.of(type.getMethods()).anyMatch(each -> each.getName().equals(method))
                        ? type.getMethod(method).invoke(owner)
                        : type.getField("CONFIG_DEF").get(owner);
        return (Map<?, ?>) definition.getClass().getMethod("configKeys").invoke(definition);
    }

    private static void compare(ConfigDefinition ours, Map<?, ?> kafkas, List<String> differences)
            throws ReflectiveOperationException {
        kafkas.keySet().stream()
                .filter(name -> !ours.has((String) name))
                .forEach(name -> differences.add("missing " + name));
        for (ConfigKey key : ours.keys()) {
            String name = key.name();
            Object theirs = kafkas.get(name);
            if (theirs == null) {
                if (ours.has(name) && !key.isUndefinedInKafka() && !name.matches(ONLY_OURS)) {
                    differences.add("extra " + name);
                }
                continue;
            }
            if (field(theirs, "internalConfig").equals(ours.isListed(key))) {
                differences.add("internal in only one: " + name);
            }
            Object value = field(theirs, "defaultValue");
            if (ours.isListed(key)
                    && !OTHER_DEFAULT.contains(name)
                    && !text(value).equals(text(key.defaultValue()))) {
                differences.add("default of " + name + ": " + value);
            }
            for (String text : samples(key, field(theirs, "validator"))) {
                boolean byOurs = accepts(key, text);
                if (byOurs != kafkaAccepts(theirs, name, text) && (byOurs || !name.matches(STRICTER))) {
                    differences.add((byOurs ? "accepts " : "refuses ") + name + "=" + text);
                }
            }
        }
    }

    /** Returns the values next to the bounds of both. */
    private static List<String> samples(ConfigKey key, Object validator) {
        if (key.rule() instanceof ConfigRule.Version version) {
            return List.of(
                    "", "0.7", "0.10", "0.10.2", "0.11.0-IV2", "2.8.1", "2.9", "3.0-IV1", version.latest(), "5.0");
        }
        if (!Set.of(ConfigType.SHORT, ConfigType.INT, ConfigType.LONG).contains(key.type())) {
            return List.of();
        }
        return NUMBER.matcher(key.rule() + " " + validator)
                .results()
                .map(number -> Long.parseLong(number.group()))
                .flatMap(bound -> Stream.of(bound - 1, bound, bound + 1))
                .map(String::valueOf)
                .distinct()
                .toList();
    }

    private static boolean accepts(ConfigKey key, String text) {
        try {
            key.parse(text);
            return true;
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    private static boolean kafkaAccepts(Object key, String name, String text) throws ReflectiveOperationException {
        Object type = field(key, "type");
        Object validator = field(key, "validator");
        Method parse =
                key.getClass().getEnclosingClass().getMethod("parseType", String.class, Object.class, type.getClass());
        Method check =
                key.getClass().getField("validator").getType().getMethod("ensureValid", String.class, Object.class);
        try {
            Object value = parse.invoke(null, name, text, type);
            if (validator != null) {
                check.invoke(validator, name, value);
            }
            return true;
        } catch (InvocationTargetException e) {
            return false;
        }
    }

    private static String text(Object value) {
        if (value instanceof List<?> items) {
            return String.join(",", items.stream().map(String::valueOf).toList());
        }
        if (value instanceof Class<?> type) {
            return type.getName();
        }
        // A plain object stands for "no default".
        return value == null || value.getClass() == Object.class ? "none" : value.toString();
    }

    private static Object field(Object key, String name) throws ReflectiveOperationException {
        return key.getClass().getField(name).get(key);
    }
}
