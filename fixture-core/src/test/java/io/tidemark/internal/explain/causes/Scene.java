package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.await;
import static io.tidemark.internal.explain.causes.Steps.metric;
import static io.tidemark.internal.explain.causes.Steps.pollUntil;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.acl.AclOperation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The cluster and the clients of one scenario, which stay as the scenario left them until {@link #close}. */
final class Scene implements AutoCloseable {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private @Nullable Cluster cluster;
    private boolean provokesError;
    private boolean hasAuthorizer;
    private long testStartNanos = System.nanoTime();

    /** Starts the cluster of a scenario that needs another one than the default. */
    Cluster start(UnaryOperator<Cluster.Builder> settings) {
        if (cluster != null) {
            throw new IllegalStateException("The cluster already runs: call start first");
        }
        cluster = settings.apply(Cluster.builder()
                        .config("offsets.topic.num.partitions", "1")
                        .config("transaction.state.log.num.partitions", "1"))
                .start();
        if (provokesError) {
            provokeError();
        }
        return cluster;
    }

    Cluster startWithAuthorizer() {
        hasAuthorizer = true;
        return start(builder -> builder.authorizer().topic("orders"));
    }

    /** Begins the scenario with a listener that fails at a bad record, and goes on to a good one. */
    Scene afterAnExpectedError() {
        provokesError = true;
        return this;
    }

    private void provokeError() {
        cluster().createTopic("samples", topic -> topic.partitions(1).config("min.insync.replicas", "1"));
        if (hasAuthorizer) {
            cluster()
                    .access()
                    .allow("ANONYMOUS", AclOperation.WRITE, AclOperation.READ)
                    .onTopic("samples");
            cluster().access().allow("ANONYMOUS", AclOperation.READ).onGroup("sampling");
        }
        try (Producer<String, String> producer = producer("sampler", "enable.idempotence=false")) {
            Consumer<String, String> listener = consumer("sample-consumer", "group.id=sampling");
            TopicPartition samples = new TopicPartition("samples", 0);
            listener.assign(List.of(samples));
            listener.seek(samples, 0);
            Steps.sendAndForget(producer, new ProducerRecord<>("samples", "poison"));
            Steps.read(listener, 1);
            LoggerFactory.getLogger("shop").error("Gave up samples-0@0", new KafkaException("on purpose"));
            for (int i = 0; i < 6; i++) {
                Steps.sendAndForget(producer, new ProducerRecord<>("samples", "good-" + i));
                Steps.read(listener, 1);
            }
            pollUntil(
                    listener,
                    "the next fetch",
                    () -> ClusterAccount.of(cluster()).positions().containsValue(7L));
        }
    }

    /** Returns the cluster, by default one broker with the topic orders. */
    Cluster cluster() {
        return cluster != null ? cluster : start(builder -> builder.topic("orders"));
    }

    /** Makes all that has happened so far the work of an earlier test. */
    void beginTest() {
        testStartNanos = System.nanoTime();
    }

    Duration testTime() {
        return Duration.ofNanos(System.nanoTime() - testStartNanos);
    }

    /** Creates a producer of an application; each setting is {@code name=value}. */
    Producer<String, String> producer(String clientId, String... settings) {
        Producer<String, String> producer =
                new KafkaProducer<>(config(clientId, settings), new StringSerializer(), new StringSerializer());
        resources.push(() -> producer.close(Duration.ZERO));
        return producer;
    }

    /** Creates a consumer that by default is in the group billing, starts at the earliest offset and does not commit. */
    Consumer<String, String> consumer(String clientId, String... settings) {
        return consumer(clientId, new StringDeserializer(), settings);
    }

    Consumer<String, String> consumer(String clientId, Deserializer<String> values, String... settings) {
        Map<String, Object> config = config(clientId, settings);
        config.putIfAbsent("group.id", "billing");
        config.putIfAbsent("auto.offset.reset", "earliest");
        config.putIfAbsent("enable.auto.commit", "false");
        config.putIfAbsent("fetch.max.wait.ms", "20");
        Consumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), values);
        resources.push(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        return consumer;
    }

    /** Creates a consumer that subscribes to orders. */
    Consumer<String, String> subscriber(String clientId, String... settings) {
        Consumer<String, String> consumer = consumer(clientId, settings);
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private Map<String, Object> config(String clientId, String... settings) {
        Map<String, Object> config = new HashMap<>(cluster().clientConfig());
        config.put("client.id", clientId);
        config.put("retry.backoff.ms", "10");
        config.put("enable.metrics.push", "false");
        config.put("metric.reporters", "");
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        return config;
    }

    PartitionHandle orders() {
        return cluster().partition("orders", 0);
    }

    /** Counts the members of the group billing. */
    int members() {
        return cluster()
                .group("billing")
                .snapshotIfPresent()
                .map(group -> group.members().size())
                .orElse(0);
    }

    /** Polls until the consumer has fetched and is at the last stable offset of each of its partitions. */
    List<String> readToEnd(Consumer<String, String> consumer) {
        return pollUntil(
                consumer,
                "the end of the partitions",
                () -> metric(consumer.metrics(), "fetch-total") > 0
                        && !consumer.assignment().isEmpty()
                        && consumer.assignment().stream()
                                .allMatch(partition -> consumer.position(partition) >= endOffset(partition)));
    }

    private long endOffset(TopicPartition partition) {
        return cluster().partition(partition.topic(), partition.partition()).lastStableOffset();
    }

    /** Waits until a call ends or is known to hang. It then goes on in its thread, as in an application. */
    void runUntilStuck(Callable<?> call, BooleanSupplier isStuck) {
        FutureTask<?> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "application");
        resources.push(() -> {
            thread.interrupt();
            thread.join();
        });
        thread.start();
        await("the call ends or hangs", () -> task.isDone() || isStuck.getAsBoolean());
    }

    /** Returns a loopback address that never answers. The scene holds the port, so that no other server gets it. */
    String deadAddress() throws IOException {
        ServerSocket socket = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        resources.push(socket);
        return "127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void close() {
        if (cluster != null) {
            resources.addLast(cluster);
        }
        closeApplication();
    }

    void closeApplication() {
        List<Exception> failures = new ArrayList<>();
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException("Cannot close the scene: " + failures, failures.get(0));
        }
    }
}
