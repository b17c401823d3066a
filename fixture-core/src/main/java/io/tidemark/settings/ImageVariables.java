package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.internal.content.layout.ContainerListeners;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.content.layout.DeclaredListener;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the variables of a container image say besides broker configs: the addresses on its host, its topics, users and peers. */
final class ImageVariables {
    /** Only the environment of a whole container has one of these. */
    private static final Pattern OF_CONTAINER =
            Pattern.compile("KAFKA_(CFG_)?(LISTENERS|ADVERTISED_\\w+|ZOOKEEPER_CONNECT)");

    /** With one of these, the images of wurstmeister and Bitnami need no listeners. */
    private static final Set<String> WITHOUT_LISTENERS =
            Set.of("advertised.host.name", "advertised.port", "HOSTNAME_COMMAND", "ALLOW_PLAINTEXT_LISTENER");

    private static final String TOPICS = "create.topics";
    private static final String USERS = "client.users";
    private static final String PASSWORDS = "client.passwords";

    /** The variables that are no broker configs, and that have their effect here. */
    static final Set<String> HONOURED = Set.of(TOPICS, TOPICS + ".separator", USERS, PASSWORDS);

    private static final Pattern TOPIC = Pattern.compile("([^:]+)(?::(\\d{1,9})(?::(\\d{1,9})(?::([a-z,]+))?)?)?");

    /** The values by the names of their configs, unless a config in Kafka's spelling has overridden them. */
    private final Map<String, String> values = new TreeMap<>();

    private boolean isContainer;
    private boolean needsImage;

    /** Notes the name of a config that is about to be set. */
    void expect(String givenName) {
        isContainer |= OF_CONTAINER.matcher(givenName).matches();
    }

    void put(String givenName, String name, String value) {
        expect(givenName);
        if (ForeignConfigs.isVariable(givenName)) {
            values.put(name, value.strip());
        } else {
            values.remove(name);
        }
    }

    /** Returns true if the variables describe a whole container, and not single configs. */
    boolean isContainer() {
        return isContainer;
    }

    /** Notes that the variables have something that only compose or an image understands. */
    void needImage() {
        needsImage = true;
    }

    /**
     * Returns the configs with the listeners as the host of the container sees them. Variables that are valid as plain configs
     * keep that meaning, which includes listeners for other hosts.
     */
    Map<String, String> onHost(Map<String, String> given, int brokers, String protocol) {
        Map<String, String> config = new TreeMap<>(given);
        if (!hasListeners(given)) {
            boolean hasOwnPort = given.containsKey(DeclaredLayout.PORT) && !values.containsKey(DeclaredLayout.PORT);
            if (!hasOwnPort && WITHOUT_LISTENERS.stream().anyMatch(values::containsKey)) {
                config.put(
                        DeclaredLayout.PORT,
                        values.getOrDefault("advertised.port", given.getOrDefault(DeclaredLayout.PORT, "9092")));
            }
            return config;
        }
        ContainerListeners listeners = new ContainerListeners(given, protocol);
        if (listeners.isUsualPair()
                || (hasListeners(values)
                        && (needsImage
                                || listeners.needsEngine()
                                || !DeclaredLayout.isValid(given, brokers, protocol)))) {
            String onHost = listeners.onHost(values.getOrDefault(BrokerConfigs.INTER_BROKER_LISTENER_NAME, ""));
            config.put(BrokerConfigs.LISTENERS, onHost);
            config.put(BrokerConfigs.ADVERTISED_LISTENERS, onHost);
            if (values.containsKey(USERS)) {
                config.putIfAbsent(SecurityConfigs.SASL_ENABLED_MECHANISMS, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
            }
            if (values.containsKey(DeclaredLayout.PORT)) {
                // Kafka ignores it beside listeners.
                config.remove(DeclaredLayout.PORT);
            }
        }
        return config;
    }

    private static boolean hasListeners(Map<String, String> config) {
        return config.containsKey(BrokerConfigs.LISTENERS) || config.containsKey(BrokerConfigs.ADVERTISED_LISTENERS);
    }

    /**
     * Returns the security of a cluster that has none of its own: with the users of Bitnami's image, if a listener has a login.
     *
     * @throws IllegalArgumentException if clients expect a certificate that is in the container
     */
    SecuritySpec security(Map<String, String> given) {
        SecuritySpec none = new SecuritySpec(Security.NONE, Map.of());
        if (!needsImage || !hasListeners(values)) {
            return none;
        }
        String main = Security.NONE.protocol();
        Map<String, String> config = onHost(given, 1, main);
        List<String> protocols = DeclaredLayout.of(config, 1, main).listeners().values().stream()
                .map(DeclaredListener::protocol)
                .toList();
        if (protocols.stream().anyMatch(name -> name.endsWith("SSL"))
                && config.keySet().stream().noneMatch(name -> name.matches(".*ssl\\.keystore\\.(location|key)"))) {
            throw new IllegalArgumentException(
                    "A listener has TLS, and its keys are files of the container: set"
                            + " ssl.keystore.location and its password, or choose a security() with the fixture's certificates");
        }
        if (!values.containsKey(USERS) || protocols.stream().noneMatch(name -> name.startsWith("SASL"))) {
            return none;
        }
        String[] names = values.getOrDefault(USERS, "").split("[,;\\s]+", -1);
        String[] passwords = values.getOrDefault(PASSWORDS, "").split("[,;\\s]+", -1);
        if (names.length != passwords.length || List.of(passwords).contains("")) {
            throw new IllegalArgumentException(
                    "KAFKA_CLIENT_PASSWORDS needs one password for each of " + List.of(names));
        }
        Map<String, String> users = new LinkedHashMap<>();
        IntStream.range(0, names.length).forEach(at -> users.put(names[at], passwords[at]));
        String enabled = config.getOrDefault(SecurityConfigs.SASL_ENABLED_MECHANISMS, "");
        return Stream.of(Security.PLAIN, Security.SCRAM_SHA_256, Security.SCRAM_SHA_512)
                .filter(login -> enabled.contains(login.mechanism()))
                .findFirst()
                .map(login -> new SecuritySpec(login, users))
                .orElse(none);
    }

    /** Returns the topics that wurstmeister's image creates. */
    List<TopicSpec> topics() {
        String separator = values.getOrDefault(TOPICS + ".separator", ",");
        String list = values.getOrDefault(TOPICS, "");
        List<TopicSpec> topics = new ArrayList<>();
        for (String item : (separator.isEmpty() ? list : list.replace(separator, " ")).split("\\s+", -1)) {
            Matcher topic = TOPIC.matcher(item);
            if (topic.matches()) {
                topics.add(TopicSpec.of(topic.group(1), spec -> {
                    Optional.ofNullable(topic.group(2)).map(Integer::valueOf).ifPresent(spec::partitions);
                    Optional.ofNullable(topic.group(3)).map(Integer::valueOf).ifPresent(spec::replicationFactor);
                    Optional.ofNullable(topic.group(4)).ifPresent(policy -> spec.config("cleanup.policy", policy));
                }));
            } else if (!item.isEmpty()) {
                throw new IllegalArgumentException(
                        "KAFKA_CREATE_TOPICS has the topic [" + item
                                + "]; expected name:partitions:replicas and perhaps a cleanup policy, as in [orders:6:1:compact]");
            }
        }
        return topics;
    }

    /** Returns the number of brokers that the replication factors of a container need. */
    int leastBrokers() {
        IntStream factors = values.entrySet().stream()
                .filter(config -> isContainer
                        && config.getKey().endsWith(".replication.factor")
                        && BrokerConfigs.DEFINITION.key(config.getKey()) != null)
                .mapToInt(config -> Integer.parseInt(config.getValue()));
        return IntStream.concat(factors, topics().stream().mapToInt(TopicSpec::replicationFactor))
                .reduce(1, Math::max);
    }

    @Override
    public String toString() {
        return values.isEmpty() ? "" : values + (needsImage ? " of an image" : "");
    }
}
