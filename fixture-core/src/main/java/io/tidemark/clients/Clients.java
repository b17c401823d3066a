package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.clients.ProducerBuffer;
import io.tidemark.internal.clients.SerdeTypes;
import io.tidemark.internal.clients.UnsecuredTokens;
import io.tidemark.internal.support.failures.Closing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Creates producers, consumers and admin clients that are connected to the cluster, and closes them. Any of Kafka's
 * settings can be overridden. The defaults are:
 *
 * <ul>
 *   <li>Producers are idempotent and use {@code acks=all}.
 *   <li>Consumers start at the earliest record, each in its own new group. As in Kafka, they commit every five seconds,
 *       also after {@code assign}. With an authorizer, name a group that the user may read, or set
 *       {@code enable.auto.commit=false}.
 *   <li>Consumers use {@code retry.backoff.ms=10}, so that they notice a new assignment at once.
 *   <li>Metrics are available from the client, but are neither registered as MBeans nor pushed to the broker.
 * </ul>
 *
 * <pre>{@code
 * Clients clients = cluster.clients();
 * Producer<String, Long> producer = clients.producer(String.class, Long.class);
 * Consumer<String, Long> consumer = clients.consumer(String.class, Long.class, Map.of("group.id", "billing"));
 * }</pre>
 */
@ApiStatus.Stable
public final class Clients implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final int ID_LENGTH = 8;

    /**
     * The prefix of the {@code client.id} of clients that a test does not name. The evidence recognizes the fixture's
     * clients by it.
     */
    private static final String FIXTURE = "tidemark-";

    private final TargetCluster cluster;
    private final String place;
    private final Set<String> forEveryKind;
    private final Deque<AutoCloseable> closings = new ArrayDeque<>();
    volatile LocalClients local = new LocalClients(null);

    private Clients(TargetCluster cluster, String place, Set<String> forEveryKind) {
        this.cluster = cluster;
        this.place = place;
        this.forEveryKind = forEveryKind;
    }

    /**
     * Creates a factory whose clients the caller must close. {@link io.tidemark.Cluster#clients()} returns the one that
     * is closed with the cluster.
     */
    public static Clients of(TargetCluster cluster) {
        return new Clients(cluster, "the test", Set.of());
    }

    /**
     * Creates a factory for the clients that one place uses, for example a parameter of a test.
     *
     * @param place names the place in warnings
     * @param forEveryKind names of settings that are passed to every type of client, so that none warns of them
     */
    public static Clients of(TargetCluster cluster, String place, Set<String> forEveryKind) {
        return new Clients(cluster, place, forEveryKind);
    }

    /**
     * Creates a producer with serializers for the given types.
     *
     * @throws IllegalArgumentException if there is no default serializer for a type
     */
    public <K, V> Producer<K, V> producer(Class<K> key, Class<V> value) {
        return producer(key, value, Map.of());
    }

    /** Creates a producer like {@link #producer(Class, Class)}. The given settings override the fixture's defaults. */
    public <K, V> Producer<K, V> producer(Class<K> key, Class<V> value, Map<String, ?> settings) {
        Map<String, ?> all = withSerdes(key, value, "serializer", settings);
        return make(
                all.containsKey("key.serializer") ? null : SerdeTypes.of(key).serializer(),
                all.containsKey("value.serializer")
                        ? null
                        : SerdeTypes.of(value).serializer(),
                all);
    }

    /** Creates a producer with the given serializers. The given settings override the fixture's defaults. */
    public <K, V> Producer<K, V> producer(Serializer<K> key, Serializer<V> value, Map<String, ?> settings) {
        return make(key, value, settings);
    }

    /** Creates a producer. If a serializer is null, Kafka creates the one that the settings name. */
    private <K, V> Producer<K, V> make(
            @Nullable Serializer<K> key, @Nullable Serializer<V> value, Map<String, ?> settings) {
        check("Producer", settings, ProducerConfig.configNames());
        Map<String, Object> all = common("producer", settings);
        if (!settings.containsKey("acks") && !settings.containsKey("enable.idempotence")) {
            // This is the default since Kafka 3.0; set it for older clients too.
            all.put("acks", "all");
            all.put("enable.idempotence", "true");
        }
        WatchedProducer<K, V> producer = new WatchedProducer<>(all, key, value, local);
        ProducerBuffer buffer = new ProducerBuffer(producer);
        local.addProducer(buffer);
        return closedLater(producer, () -> {
            local.removeProducer(buffer);
            producer.closeWithin(CLOSE_TIMEOUT, cluster::joinAtClose);
        });
    }

    /**
     * Creates a consumer with deserializers for the given types. It is not subscribed to any topic.
     *
     * @throws IllegalArgumentException if there is no default deserializer for a type
     */
    public <K, V> Consumer<K, V> consumer(Class<K> key, Class<V> value) {
        return consumer(key, value, Map.of());
    }

    /** Creates a consumer like {@link #consumer(Class, Class)}. The given settings override the fixture's defaults. */
    public <K, V> Consumer<K, V> consumer(Class<K> key, Class<V> value, Map<String, ?> settings) {
        Map<String, ?> all = withDeserializers(key, value, settings);
        return make(deserializer(key, "key", all), deserializer(value, "value", all), all);
    }

    Map<String, ?> withDeserializers(Class<?> key, Class<?> value, Map<String, ?> settings) {
        return withSerdes(key, value, "deserializer", settings);
    }

    /** Returns the deserializer for a type, or null if the settings name one, which Kafka then creates. */
    static <T> @Nullable Deserializer<T> deserializer(Class<T> type, String part, Map<String, ?> settings) {
        return settings.containsKey(part + ".deserializer")
                ? null
                : SerdeTypes.of(type).deserializer();
    }

    /** Creates a consumer with the given deserializers. The given settings override the fixture's defaults. */
    public <K, V> Consumer<K, V> consumer(Deserializer<K> key, Deserializer<V> value, Map<String, ?> settings) {
        return make(key, value, settings);
    }

    @SuppressWarnings("deprecation") // every version since 2.8 has close(Duration)
    private <K, V> Consumer<K, V> make(
            @Nullable Deserializer<K> key, @Nullable Deserializer<V> value, Map<String, ?> settings) {
        check("Consumer", settings, ConsumerConfig.configNames());
        Map<String, Object> all = consumerSettings(settings);
        LocalClients.Polled polled =
                local.addConsumer(String.valueOf(all.get("client.id")), settings.containsKey("group.id"));
        Consumer<K, V> consumer = new WatchedConsumer<>(all, key, value, polled);
        return closedLater(consumer, () -> consumer.close(CLOSE_TIMEOUT));
    }

    /**
     * Creates a {@code ShareConsumer<K, V>} (KIP-932) with deserializers for the given types. It is not subscribed to any
     * topic. Unless its group sets {@code share.auto.offset.reset}, it starts at the earliest record.
     *
     * <pre>{@code
     * ShareConsumer<String, String> worker = clients.shareConsumer(String.class, String.class, Map.of("group.id", "workers"));
     * }</pre>
     *
     * @param <C> {@code ShareConsumer<K, V>}, which this class cannot name because it also works with kafka-clients before 4.0
     * @throws IllegalArgumentException if the brokers have no share groups, or if there is no default deserializer for a type
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <C extends AutoCloseable> C shareConsumer(Class<?> key, Class<?> value, Map<String, ?> settings) {
        ShareConsumers.requireServedTo("create a share consumer", cluster);
        return (C) ShareConsumers.create(this, key, value, settings);
    }

    /** Creates an admin client. */
    public Admin admin() {
        return admin(Map.of());
    }

    /** Creates an admin client. The given settings override the fixture's defaults. */
    public Admin admin(Map<String, ?> settings) {
        check("Admin", settings, AdminClientConfig.configNames());
        Admin admin = Admin.create(common("admin", settings));
        return closedLater(admin, () -> {
            admin.close(CLOSE_TIMEOUT);
            // The first call returns at the moment at which the thread gives up its open calls. This one waits for its
            // end.
            admin.close(CLOSE_TIMEOUT);
        });
    }

    /**
     * Closes all clients, the newest first, and gives each half a second to finish its requests. Calling it again has no effect.
     *
     * <p>The thread of a producer that is still connecting to a silent broker ends only with that fault, or with the cluster. This
     * method waits for that thread only if the callback of a send is still to be called. The producer sends no more records.
     */
    @Override
    public void close() {
        Closing closing = new Closing();
        while (true) {
            AutoCloseable client;
            synchronized (closings) {
                client = closings.pollLast();
            }
            if (client == null) {
                break;
            }
            closing.run(client);
        }
        closing.rethrow("close the clients");
    }

    Map<String, Object> consumerSettings(Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(Map.of("auto.offset.reset", "earliest"));
        all.putAll(settings);
        return reader("consumer", all);
    }

    /** Returns the settings that all types of consumers have in common, overridden by the given ones. */
    Map<String, Object> reader(String kind, Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>();
        all.put("group.id", "group-" + UUID.randomUUID());
        // With the newer group protocols, a consumer waits this long between two steps of a join; 100 ms by default.
        all.put("retry.backoff.ms", "10");
        all.putAll(settings);
        return common(kind, all);
    }

    void check(String kind, Map<String, ?> settings, Set<String> known) {
        Set<String> all = new HashSet<>(known);
        if (!forEveryKind.isEmpty()) {
            Stream.of(ProducerConfig.configNames(), ConsumerConfig.configNames(), AdminClientConfig.configNames())
                    .flatMap(Set::stream)
                    .filter(forEveryKind::contains)
                    .forEach(all::add);
        }
        SettingCheck.warn(cluster, kind + " of " + place, settings, all);
    }

    Map<String, Object> common(String kind, Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(ClientMetrics.UNREAD);
        all.putAll(cluster.clientConfig());
        all.put("client.id", FIXTURE + kind + "-" + UUID.randomUUID().toString().substring(0, ID_LENGTH));
        all.putAll(settings);
        local.noteSettings(settings);
        if ("OAUTHBEARER".equals(all.get("sasl.mechanism"))) {
            UnsecuredTokens.addTo(all);
        }
        return all;
    }

    <T> T closedLater(T client, AutoCloseable closing) {
        synchronized (closings) {
            closings.addLast(closing);
        }
        return client;
    }

    /**
     * Adds the serdes of the cluster's services for types that Kafka has none for.
     *
     * @param role {@code serializer} or {@code deserializer}
     */
    private Map<String, ?> withSerdes(Class<?> key, Class<?> value, String role, Map<String, ?> settings) {
        Map<String, Object> all = new LinkedHashMap<>();
        for (String part : List.of("key.", "value.")) {
            Class<?> type = part.equals("key.") ? key : value;
            if (!settings.containsKey(part + role) && !SerdeTypes.isKnown(type)) {
                all.putAll(cluster.serdeConfig(type, part + role));
            }
        }
        all.putAll(settings);
        return all;
    }
}
