package io.tidemark.settings;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.backend.Backend;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.acl.StandardAuthorizer;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.content.security.AclSpec;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.internal.support.names.ReplayNotice;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.security.Security;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of a cluster, which {@link Cluster.Builder} collects. Not thread-safe.
 *
 * <pre>{@code
 * Cluster.builder().brokers(3).controllers(3).topic("orders", topic -> topic.partitions(6)).start();
 * }</pre>
 *
 * @param <B> the type of the builder, which every method returns
 */
@ApiStatus.Stable
public abstract class ClusterSettings<B extends ClusterSettings<B>> {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSettings.class);

    private final List<TopicSpec> topics = new ArrayList<>();
    private final SortedMap<String, SortedMap<String, String>> groupConfigs = new TreeMap<>();
    private final List<AclSpec> acls = new ArrayList<>();
    private final GivenConfigs given = new GivenConfigs();
    private final Map<String, String> config = given.values();
    private final SortedMap<String, Integer> features = new TreeMap<>();
    private List<String> listeners = List.of();
    private final SortedMap<String, AdvertisedAddress> advertisedListeners = new TreeMap<>();
    private final Map<String, String> users = new LinkedHashMap<>();
    private Security security = Security.NONE;
    private List<String> racks = List.of();
    private BackendType backend = BackendType.DEFAULT.resolved();
    private String bootstrapServers = "";
    private @Nullable Map<String, String> clientConfig;
    // With 0, the configs decide the number.
    private int brokers;
    private int controllers;
    private boolean combined;
    private @Nullable Long seed;
    private @Nullable Path directory;
    private @Nullable Path source;
    private boolean keepFiles;
    private Duration startTimeout = Duration.ofSeconds(30);

    protected ClusterSettings() {}

    /** Sets where the nodes run. The default is in this JVM, or what the whole test run has chosen. */
    public B backend(BackendType backend) {
        this.backend = backend.resolved();
        return self();
    }

    /**
     * Connects to a cluster that already runs, instead of starting nodes ({@link BackendType#RUNNING}). The cluster must
     * have at least as many nodes as this builder asks for. Its settings cannot be changed. Topics that the test declares
     * or creates must be new, and are deleted when the {@link Cluster} is closed. A later call of
     * {@link #backend(BackendType)} starts nodes after all.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder().bootstrapServers("kafka.test:9092").topic("orders").start();
     * }</pre>
     *
     * @param address host and port of one or more brokers, separated by commas
     */
    public B bootstrapServers(String address) {
        this.bootstrapServers = address;
        this.clientConfig = null;
        return backend(BackendType.RUNNING);
    }

    /**
     * Connects to a cluster that already runs like {@link #bootstrapServers(String)}, at a listener with TLS or a login.
     * The clients of the test get the same settings.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder()
     *         .bootstrapServers("kafka.test:9093", Map.of("security.protocol", "SSL"))
     *         .start();
     * }</pre>
     *
     * @param clientConfig settings of Kafka's clients, for example {@code security.protocol} and {@code sasl.jaas.config}.
     *     Logins by PLAIN, SCRAM and OAUTHBEARER with unsecured tokens are supported
     */
    public B bootstrapServers(String address, Map<String, String> clientConfig) {
        bootstrapServers(address);
        this.clientConfig = Map.copyOf(clientConfig);
        return self();
    }

    /** Returns false if the cluster already runs, so that a start only connects to it. */
    public boolean startsNodes() {
        return backend != BackendType.RUNNING;
    }

    /** Creates the backend that runs the nodes. */
    protected Backend newBackend() {
        if (backend != BackendType.RUNNING || bootstrapServers.isEmpty()) {
            return backend.create();
        }
        return clientConfig == null
                ? new ExistingClusterBackend(bootstrapServers)
                : new ExistingClusterBackend(bootstrapServers, clientConfig);
    }

    /**
     * Sets the number of brokers, from 1 to 100; the default is 1, or what the configs of a larger cluster need. Their ids
     * count up from 1, or from {@code node.id}.
     */
    public B brokers(int brokers) {
        if (brokers < 1 || brokers > ClusterSpec.MOST_BROKERS) {
            throw new IllegalArgumentException(
                    "A cluster cannot have [" + brokers + "] brokers: ask for 1 to " + ClusterSpec.MOST_BROKERS);
        }
        this.brokers = brokers;
        return self();
    }

    /**
     * Sets the number of controllers, from 1 to 9; the default is 1, or the number in {@code controller.quorum.voters}.
     * Their ids are 1001, 1002 and so on. A majority of
     * them must run for the cluster to accept changes: three controllers tolerate the failure of one, five the failure
     * of two.
     */
    public B controllers(int controllers) {
        if (controllers < 1 || controllers > ClusterSpec.MOST_CONTROLLERS) {
            throw new IllegalArgumentException("A cluster cannot have [" + controllers + "] controllers: ask for 1 to "
                    + ClusterSpec.MOST_CONTROLLERS + ", best an odd number");
        }
        this.controllers = controllers;
        return self();
    }

    /** Sets whether the first brokers are also the controllers. By default controllers are separate nodes. */
    public B combined(boolean combined) {
        this.combined = combined;
        return self();
    }

    /**
     * Assigns the brokers to racks ({@code broker.rack}) in turn: with two racks, brokers 1 and 3 are in the first and
     * broker 2 is in the second. Replicas of topics that clients create are spread over the racks.
     */
    public B racks(String... racks) {
        this.racks = List.of(racks);
        return self();
    }

    /**
     * Adds listeners to every broker, each with its own port on this host, for clients that connect in a different way,
     * for example from another network. All of them have the cluster's {@linkplain #security security}.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder().brokers(3).listeners("EXTERNAL").start();
     * String address = cluster.bootstrapServers("EXTERNAL");
     * }</pre>
     */
    public B listeners(String... names) {
        List<String> all = new ArrayList<>();
        for (String name : names) {
            all.add(ListenerNames.checked(name, all));
        }
        this.listeners = all;
        return self();
    }

    /**
     * Adds a listener to every broker that advertises another address than the broker's own, for example that of a
     * proxy such as Toxiproxy. Clients that are to use the proxy must start with
     * {@link Cluster#bootstrapServers(String)}. The brokers and the fixture's own clients still connect directly.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder()
     *         .advertisedListener("PROXY", (brokerId, address) -> proxies.startFor(address)) // "127.0.0.1:19091"
     *         .start();
     * String throughTheProxy = cluster.bootstrapServers("PROXY");
     * }</pre>
     *
     * @param name the listener's name, which must not be one of {@link #listeners}
     * @param address chooses the advertised address of each broker, before the broker starts
     */
    public B advertisedListener(String name, AdvertisedAddress address) {
        advertisedListeners.put(ListenerNames.checked(name, advertisedListeners.keySet()), address);
        return self();
    }

    /**
     * Adds a listener like {@link #advertisedListener(String, AdvertisedAddress)}, for proxies whose addresses are
     * known in advance. The proxies may be started later, with {@link ClusterNode#boundAddress} as their upstreams.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder().brokers(3).advertisedListener("PROXY://localhost:1909{id}").start();
     * for (ClusterNode broker : cluster.brokers()) {
     *     toxiproxy.createProxy("broker-" + broker.id(), broker.address("PROXY"), broker.boundAddress("PROXY"));
     * }
     * }</pre>
     *
     * @param listener name and address as in Kafka's {@code advertised.listeners}, with {@code {id}} in place of the
     *     broker's id. Port 0 is the broker's own port: at {@code DOCKER://host.docker.internal:0}, containers reach the
     *     brokers. These then listen at the address of Docker's bridge, or at the loopback address if there is none
     */
    public B advertisedListener(String listener) {
        int end = listener.indexOf("://");
        if (end < 0) {
            throw new IllegalArgumentException("Advertised listener [" + listener
                    + "] has no address: write name, host and port, for example [PROXY://localhost:1909{id}]");
        }
        return advertisedListener(listener.substring(0, end), new AddressPattern(listener.substring(end + 3)));
    }

    /** A record, so that equal patterns are equal and clusters with the same settings can be shared. */
    private record AddressPattern(String text) implements AdvertisedAddress {
        @Override
        public String of(int brokerId, String address) {
            String advertised = text.replace("{id}", Integer.toString(brokerId));
            return advertised.replaceFirst(":0$", ":" + HostPort.portOf(address));
        }
    }

    /** Declares a topic with one partition. */
    public B topic(String name) {
        return topic(name, topic -> {});
    }

    /** Declares a topic. It exists, with its leaders and its full ISR, when {@link Cluster.Builder#start()} returns. */
    public B topic(String name, Consumer<TopicSpec.Builder> settings) {
        topics.add(TopicSpec.of(name, settings));
        return self();
    }

    /** Declares a topic with a random name, which {@link Cluster#topics()} returns. */
    public B topic(Consumer<TopicSpec.Builder> settings) {
        topics.add(TopicSpec.of(null, settings));
        return self();
    }

    /**
     * Sets a config of a group, as {@code Admin.incrementalAlterConfigs} does. The group has it from the start, and after each reset.
     *
     * <pre>{@code
     * Cluster.builder().groupConfig("workers", "share.isolation.level", "read_committed")
     * }</pre>
     */
    public B groupConfig(String groupId, String key, String value) {
        if (groupId.isEmpty()) {
            throw new IllegalArgumentException("Config [" + key + "] needs the id of its group");
        }
        groupConfigs.computeIfAbsent(groupId, _ -> new TreeMap<>()).put(key, Objects.requireNonNull(value, key));
        return self();
    }

    /**
     * Sets how clients connect and log in. The default is {@link Security#NONE}. Clients of {@link Cluster#clients()}
     * are configured accordingly; {@link Cluster#clientConfig()} returns the settings for other clients.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder().security(Security.SCRAM_SHA_512_TLS).user("billing").start();
     * }</pre>
     */
    public B security(Security security) {
        this.security = security;
        return self();
    }

    /**
     * Declares a user with the password {@code NAME-secret}. Clients log in as the first user unless they name another
     * one. Without this method, there is a user {@code test}.
     */
    public B user(String name) {
        return user(name, SecuritySpec.defaultPassword(name));
    }

    /** Declares a user with a password. */
    public B user(String name, String password) {
        if (name.isBlank() || password.isEmpty()) {
            throw new IllegalArgumentException("User [" + name + "] needs a name and a password");
        }
        if (users.put(name, password) != null) {
            throw new IllegalArgumentException("User [" + name + "] is declared twice: remove one");
        }
        return self();
    }

    /**
     * Makes the nodes check the rights of clients, as Kafka's {@code StandardAuthorizer} does. At first, clients may do
     * nothing; {@link Cluster#access()} allows it. The clients of the nodes themselves are not checked.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder().authorizer().topic("orders").start();
     * }</pre>
     */
    public B authorizer() {
        // Keeps an authorizer class that the user has configured.
        return config.getOrDefault(BrokerConfigs.AUTHORIZER_CLASS_NAME, "").isBlank()
                ? config(BrokerConfigs.AUTHORIZER_CLASS_NAME, StandardAuthorizer.CLASS_NAME)
                : self();
    }

    /**
     * Allows a user some operations from the start, in a cluster with an authorizer.
     *
     * <pre>{@code
     * Cluster.builder().allow("billing", ResourceType.TOPIC, "orders", AclOperation.READ, AclOperation.WRITE)
     * }</pre>
     *
     * @param user the name of the user, or {@code *} for all users
     * @param name the name of the resource; a prefix if it ends with {@code *}; {@code *} for all of this type
     */
    public B allow(String user, ResourceType type, String name, AclOperation... operations) {
        acls.add(new AclSpec(user, Permission.ALLOW, List.of(operations), type, name));
        return authorizer();
    }

    /**
     * Sets a broker config on every node. It overrides the value in {@link FixtureDefaults}.
     *
     * <p>These configs decide the ids and addresses. They describe the first broker, and the ids and ports of the
     * others count up from it:
     *
     * <ul>
     *   <li>{@code node.id} or {@code broker.id} is the id of the first broker. All ids must be from 0 to 1000.
     *       {@code cluster.id} is the id of the cluster.
     *   <li>{@code port} is the port of {@link Cluster#bootstrapServers()}. A list gives one port for each broker.
     *   <li>Of the {@code listeners}, {@code bootstrapServers()} returns the one that is named after the cluster's
     *       security protocol, such as {@code PLAINTEXT}. If that one advertises another host and a second one
     *       advertises {@code localhost}, they are read as those of a container. The fixture chooses the addresses of
     *       {@code CONTROLLER}, {@code REPLICATION} and those in {@code controller.listener.names}.
     *   <li>With {@code process.roles=broker,controller}, the first brokers are also the controllers.
     *   <li>Three entries in {@code controller.quorum.voters} or {@code controller.quorum.bootstrap.servers} give three
     *       controllers and three brokers, unless the test sets these numbers, as {@code @KafkaCluster} always does. If
     *       the ports of several brokers would overlap, there is only one broker.
     *   <li>{@code tidemark.brokers.stopped} lists the ids of the brokers that are down when the test begins.
     * </ul>
     *
     * <p>These are accepted with a warning:
     *
     * <ul>
     *   <li>Names that Kafka has dropped since 2.8, variables such as {@code KAFKA_HEAP_OPTS}, and the configs with
     *       which nodes reach each other are ignored.
     *   <li>The paths in {@code log.dirs} are ignored. Each broker gets that number of log directories in the cluster's
     *       folder.
     *   <li>A {@code log.segment.bytes} below 1048576 works, and {@code DescribeConfigs} shows it as
     *       {@code internal.segment.bytes}.
     *   <li>With {@code tidemark.kafka3.topic.configs.enable=true}, topics accept the configs of Kafka 3.9. Of these,
     *       {@code message.format.version} and {@code message.downconversion.enable} have no effect.
     *   <li>An unknown name is passed to plugins if {@code tidemark.unknown.configs} was set to {@code warn} before.
     *       Otherwise it is refused. An unknown variable is refused only if it resembles a config, and never in the
     *       whole environment of a container, which has a variable for listeners or ZooKeeper.
     * </ul>
     *
     * <p>The class {@code kafka.security.authorizer.AclAuthorizer} starts its successor, the
     * {@code StandardAuthorizer}. {@code sasl.login.callback.handler.class} may name only Kafka's
     * {@code OAuthBearerLoginCallbackHandler}.
     *
     * <p>{@code tidemark.config.file} sets all configs in a properties file, or in the {@code environment} of a compose
     * file, as a map or a list. Placeholders are filled from the environment of the JVM. These rules apply to the
     * variables of a container:
     *
     * <ul>
     *   <li>A listener that advertises {@code localhost} or {@code 127.0.0.1} listens on the loopback interface at the
     *       advertised port. Listeners for other containers are left out. If there are only such listeners, they move
     *       to {@code localhost} and keep their ports.
     *   <li>With {@code KAFKA_ADVERTISED_HOST_NAME} or {@code ALLOW_PLAINTEXT_LISTENER} and no listeners, the port is
     *       {@code KAFKA_ADVERTISED_PORT}, {@code KAFKA_PORT} or 9092.
     *   <li>The cluster gets as many brokers as the highest replication factor needs, unless the test sets their
     *       number. A broker id above 1000 is ignored.
     *   <li>The topics in {@code KAFKA_CREATE_TOPICS} are created. If a listener has a login,
     *       {@code KAFKA_CLIENT_USERS} and {@code KAFKA_CLIENT_PASSWORDS} give the users.
     *   <li>The start is refused if a keystore or the PLAIN users are in a mounted file. Add
     *       {@code ssl.keystore.location} or the listener's {@code sasl.jaas.config}, or call {@link #security}.
     *   <li>A plain file of variables, without quotes, dashes, placeholders or any of these cases, is read as ordinary
     *       configs. A listener for other hosts is then kept, and bound to all interfaces.
     * </ul>
     *
     * @param name the name of the config as in Kafka, for example {@code num.partitions}, or as a variable of its container
     *     images, for example {@code KAFKA_NUM_PARTITIONS}
     */
    public B config(String name, String value) {
        given.put(name, value);
        return self();
    }

    /**
     * Sets the level of a feature of the new cluster, as {@code kafka-features} does, for example
     * {@code transaction.version} 0 to 2 or {@code eligible.leader.replicas.version} 0 or 1. Other features have
     * Kafka's default level. This overrides the same feature in the config {@code cluster.features}.
     */
    public B feature(String name, int level) {
        if (level < 0) {
            throw new IllegalArgumentException(
                    "Feature [" + name + "] cannot have the level [" + level + "]: levels begin at 0");
        }
        features.put(name, level);
        return self();
    }

    /**
     * Sets the seed of the cluster's random choices, so that they are the same in each run. The default is a random
     * seed.
     */
    public B seed(long seed) {
        this.seed = seed;
        return self();
    }

    /** Sets the directory in which the cluster creates its folder. The default is {@code java.io.tmpdir}. */
    public B directory(Path directory) {
        this.directory = directory;
        return self();
    }

    /**
     * Starts the cluster with a copy of saved data: topics, records, groups and configs. The data was written by
     * {@link Cluster#saveTo(Path)}, or left in the {@link Cluster#directory()} of a cluster with
     * {@link #keepFiles(boolean)}. The numbers of brokers and controllers must be the same as then. Declared topics
     * that exist in the data are left unchanged.
     */
    public B from(Path folder) {
        this.source = folder;
        return self();
    }

    /** Sets whether the cluster's folder is kept when the cluster is closed. If so, all nodes are shut down cleanly. */
    public B keepFiles(boolean keepFiles) {
        this.keepFiles = keepFiles;
        return self();
    }

    /**
     * Sets how long the start may take; the default is 30 seconds, or 2 minutes if the nodes run in processes or
     * containers, where a lower value has no effect. The same limit applies to creating the topics, and to stopping and
     * restarting a node.
     */
    public B startTimeout(Duration startTimeout) {
        if (startTimeout.isNegative() || startTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "A cluster cannot start within [" + startTimeout + "]: give it some seconds");
        }
        // Requests and sockets take it as an int.
        Duration longest = Duration.ofMillis(Integer.MAX_VALUE);
        this.startTimeout = startTimeout.compareTo(longest) > 0 ? longest : startTimeout;
        return self();
    }

    /** Returns all settings except the seed: two builders with the same text describe equal clusters. */
    @Override
    public String toString() {
        return "Cluster of " + Math.max(1, brokers) + " brokers" + (racks.isEmpty() ? "" : " in racks " + racks)
                + (listeners.isEmpty() ? "" : " with listeners " + listeners)
                + (advertisedListeners.isEmpty() ? "" : " with advertised listeners " + advertisedListeners) + ", "
                + Math.max(1, controllers) + (combined ? " of them controllers" : " controllers apart") + ", config "
                + config + given.beyondValues(brokers, controllers)
                + (security == Security.NONE
                        ? ""
                        : ", security " + security + " for " + users.keySet() + " with passwords #" + users.hashCode())
                + (features.isEmpty() ? "" : ", features " + features)
                + (acls.isEmpty() ? "" : ", ACLs " + acls) + (groupConfigs.isEmpty() ? "" : ", groups " + groupConfigs)
                + ", topics " + topics + ", folder " + directory + (source == null ? "" : " from " + source)
                + (keepFiles ? " kept" : "") + ", start within "
                + startTimeout + ", nodes " + backend
                + (bootstrapServers.isEmpty() ? "" : " at " + bootstrapServers)
                + (clientConfig == null ? "" : " with client settings #" + clientConfig.hashCode());
    }

    private String allFeatures() {
        StringJoiner all = new StringJoiner(",");
        for (String level :
                config.getOrDefault(BrokerConfigs.CLUSTER_FEATURES, "").split(",", -1)) {
            if (!level.isBlank() && !features.containsKey(level.split("=", 2)[0].strip())) {
                all.add(level.strip());
            }
        }
        features.forEach((name, level) -> all.add(name + "=" + level));
        return all.toString();
    }

    /** Returns the settings that only a cluster can have whose nodes are started for it. */
    private List<String> settingsOfNodes() {
        Map<String, Boolean> present = new LinkedHashMap<>();
        present.put("config " + config.keySet(), !config.isEmpty());
        present.put("features " + features.keySet(), !features.isEmpty());
        present.put("listeners", !listeners.isEmpty() || !advertisedListeners.isEmpty());
        present.put("racks", !racks.isEmpty());
        present.put("security", security != Security.NONE || !users.isEmpty());
        present.put("allow", !acls.isEmpty());
        present.put("groups " + groupConfigs.keySet(), !groupConfigs.isEmpty());
        present.put("combined", combined);
        present.put("from", source != null);
        present.put("keepFiles", keepFiles);
        return present.keySet().stream().filter(present::get).toList();
    }

    ClusterSpec spec() {
        RunProperties.checkSystemProperties();
        ReplayNotice.warnWithoutPlatform();
        if (backend == BackendType.RUNNING && !settingsOfNodes().isEmpty()) {
            throw new UnsupportedByBackendException(
                    backend.toString(),
                    "A running cluster has its own settings, which a test cannot change, but this test sets "
                            + settingsOfNodes() + ": run it on another backend");
        }
        SecuritySpec logins = security == Security.NONE && users.isEmpty()
                ? given.image().security(config)
                : new SecuritySpec(security, users);
        String protocol = logins.security().protocol();
        NodeCounts nodes = new NodeCounts(brokers, controllers, combined).completedBy(given, protocol, source);
        Map<String, String> onHost = given.image().onHost(config, nodes.brokers(), protocol);
        SortedMap<String, String> all = FixtureDefaults.forBrokers(nodes.brokers());
        if (BooleanSetting.isTrue(config.get(TieringConfigs.ENABLE))) {
            all.putAll(FixtureDefaults.forTieredStorage(nodes.brokers()));
        }
        all.putAll(backend.defaults());
        Departures.apply(config, all);
        all.putAll(onHost);
        all.remove(Departures.SETTING);
        if (!features.isEmpty()) {
            all.put(BrokerConfigs.CLUSTER_FEATURES, allFeatures());
        }
        SortedMap<String, AdvertisedAddress> allListeners = new TreeMap<>(advertisedListeners);
        for (String listener : listeners) {
            allListeners.put(ListenerNames.checked(listener, advertisedListeners.keySet()), (id, own) -> own);
        }
        given.newWarning(remarks(nodes, onHost)).ifPresent(LOG::warn);
        long actualSeed = seed == null ? new SplittableRandom().nextLong() : seed;
        return new ClusterSpec(
                nodes.brokers(),
                nodes.controllers(),
                nodes.combined(),
                allTopics(),
                groupConfigs,
                acls,
                all,
                onHost.keySet(),
                allListeners,
                logins,
                racks,
                actualSeed,
                directory,
                source,
                keepFiles,
                backend.startTimeout(startTimeout));
    }

    /** A declared topic replaces one of the same name in the variables of an image. */
    private List<TopicSpec> allTopics() {
        List<TopicSpec> all = new ArrayList<>(topics);
        for (TopicSpec ofImage : given.image().topics()) {
            if (all.stream().noneMatch(topic -> Objects.equals(topic.name(), ofImage.name()))) {
                all.add(ofImage);
            }
        }
        return all;
    }

    private String[] remarks(NodeCounts nodes, Map<String, String> onHost) {
        List<String> remarks = new ArrayList<>();
        String moved = onHost.get(BrokerConfigs.LISTENERS);
        if (moved != null && !onHost.equals(config)) {
            remarks.add("In place of the listeners of a container, the first broker has [" + moved + "].");
        }
        if (given.voters() > 1 || given.image().leastBrokers() > 1) {
            remarks.add("The numbers of brokers and controllers are " + nodes.brokers() + " and " + nodes.controllers()
                    + ".");
        }
        return remarks.toArray(String[]::new);
    }

    /** Returns this builder. */
    protected abstract B self();
}
