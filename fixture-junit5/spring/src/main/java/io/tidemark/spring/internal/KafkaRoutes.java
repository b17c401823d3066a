package io.tidemark.spring.internal;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/**
 * Decides which Kafka clients of one context go to the cluster of the test. All do, except those of a second cluster that
 * the test itself has named. Thread-safe.
 */
final class KafkaRoutes {
    static final String SERVERS = "bootstrap.servers";

    private static final Logger LOG = LoggerFactory.getLogger(KafkaRoutes.class);
    private static final String PROTOCOL = "security.protocol";
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]+]|[\\w.-]+):\\d+");
    private static final Pattern MAIN_CLUSTER = Pattern.compile(
            "spring\\.(kafka\\.((consumer|producer|streams)\\.)?bootstrap|cloud\\.stream\\.kafka\\.(streams\\.)?binder\\.).*");
    private static final int CONNECT_MS = 500;
    private static final Pattern PORT = Pattern.compile("[1-9]\\d{1,4}");
    private static final Pattern LISTENER = Pattern.compile("^[A-Z_]+://");

    private final Pipeline.Instance instance;
    private final Set<String> direct;
    private final Set<String> namedByTest = new HashSet<>();
    private final Set<String> portsOfTest = new HashSet<>();
    private final Map<String, Boolean> listening = new HashMap<>();
    private final Set<Set<String>> warned = new HashSet<>();

    KafkaRoutes(Pipeline.Instance instance, List<Map<?, ?>> testProperties, Set<String> direct) {
        this.instance = instance;
        this.direct = direct;
        for (Map<?, ?> properties : testProperties) {
            properties.forEach((key, value) -> {
                if (!MAIN_CLUSTER.matcher(key.toString()).matches() && isAddress(value) && !isOwn(value)) {
                    namedByTest.addAll(addressesIn(value));
                } else if (key.toString().toLowerCase(Locale.ROOT).endsWith("port")
                        && PORT.matcher(value.toString()).matches()) {
                    portsOfTest.add(value.toString());
                }
            });
        }
    }

    /** Splits a text with commas, or a collection. */
    static Set<String> addressesIn(@Nullable Object servers) {
        String text = servers instanceof Collection<?> list
                ? StringUtils.collectionToCommaDelimitedString(list)
                : Objects.toString(servers, "");
        return Stream.of(text.split(",", -1))
                .map(one -> LISTENER.matcher(one.strip()).replaceFirst(""))
                .collect(Collectors.toSet());
    }

    static boolean isAddress(Object servers) {
        return addressesIn(servers).stream().allMatch(ADDRESS.asMatchPredicate());
    }

    String servers() {
        return instance.bootstrapServers();
    }

    boolean isOwn(@Nullable Object servers) {
        return addressesIn(servers()).containsAll(addressesIn(servers));
    }

    /** Returns true if the fixture sends the input, which is then in its own cluster. */
    boolean bringsInput() {
        return !instance.input().isEmpty();
    }

    synchronized boolean mayConsumeElsewhere() {
        return !direct.isEmpty() || !namedByTest.isEmpty() || listening.containsValue(true);
    }

    /** Returns true if a client keeps its address, which is that of a second cluster. */
    synchronized boolean stays(String client, @Nullable Object servers) {
        Set<String> addresses = addressesIn(servers);
        if (direct.containsAll(addresses)) {
            return true;
        }
        if (!addresses.stream().allMatch(address -> namedByTest.contains(address) || isAtPortOfTest(address))) {
            return false;
        }
        if (warned.add(addresses)) {
            LOG.warn(
                    "{} has the address {} from the test, which counts as a second cluster without faults. For the"
                            + " cluster of the test, pass ${spring.kafka.bootstrap-servers}",
                    client,
                    servers);
        }
        return true;
    }

    /** A file of the application may have the host, and the test only the port. A port at which nothing listens is a dummy. */
    private boolean isAtPortOfTest(String address) {
        HostPort server = HostPort.tryParse(address).orElse(null);
        if (server == null
                || server.host().isEmpty()
                || !portsOfTest.contains(String.valueOf(server.port()))
                || isOwn(address)
                || InstanceContext.of(instance).isOfCluster(server.port())) {
            return false;
        }
        return listening.computeIfAbsent(address, first -> {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(server.resolve(), CONNECT_MS);
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Changes the settings of a client, unless it is that of a second cluster. */
    synchronized void reroute(String client, Map<?, ?> config, Consumer<Map<String, Object>> change) {
        Map<String, Object> changes = new HashMap<>(Map.of(SERVERS, servers()));
        String protocol = instance.clientConfig().getOrDefault(PROTOCOL, "PLAINTEXT");
        // A client with the right protocol may log in as a user of its own.
        if (!protocol.equalsIgnoreCase(Objects.toString(config.get(PROTOCOL), "PLAINTEXT"))) {
            instance.clientConfig().forEach(changes::putIfAbsent);
            changes.put(PROTOCOL, protocol);
        }
        if (!stays(client, config.get(SERVERS))) {
            change.accept(changes);
        }
    }

    /** Refuses a client that would connect to another cluster. */
    void require(String client, Map<?, ?> config) {
        Object servers = config.get(SERVERS);
        if (!isOwn(servers) && !stays(client, servers)) {
            throw new IllegalStateException(
                    client + " would connect to Kafka at " + servers + " instead of the cluster of"
                            + " the test, and cannot be rerouted. Give it the address ${spring.kafka.bootstrap-servers}. If it needs"
                            + " a second cluster, list that address in the property tidemark.direct");
        }
    }
}
