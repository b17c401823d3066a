package io.tidemark.chaos.internal.proxy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.broker.BrokerEnvironment.HostLimits;
import io.tidemark.broker.SystemEnvironment;
import io.tidemark.broker.network.SocketSettings;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transaction.TransactionVersion;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Uuid;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gateways of one run, with the event loop and the data about the cluster that they share. Methods are called by
 * the test's thread; non-final fields are used only on the loop.
 */
public final class Gateways implements AutoCloseable {
    static final String THREAD_NAME = "exactly-once-gateway";
    static final int CONNECT_TIMEOUT_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Gateways.class);
    private static final int MAX_FRAME_BYTES = 1 << 30;
    private static final long ANSWER_SECONDS = 10;

    /** The wait for coordinators at the end. One that a test has taken down for good does not answer. */
    private static final long CLEANUP_SECONDS = 5;

    /** The answers to ApiVersions by version, for clients that still send requests after their gateway was cut. */
    final Map<Short, ApiVersionsResponse> apiVersions = new HashMap<>();

    /** The topics by name, from the latest metadata answers. */
    final Map<String, MetadataResponseTopic> topics = new HashMap<>();

    /** The threads of the test that call into the instances, and so may wait for the pool of a killed one. Thread-safe. */
    public final Set<Thread> visitors = ConcurrentHashMap.newKeySet();

    Interceptor interceptor = exchange -> {};

    volatile Witness witness = Witness.NONE;

    /** The names of the services whose addresses the instances have asked for. Thread-safe. */
    final Set<String> services = ConcurrentHashMap.newKeySet();

    private final OpenTransactions transactions = new OpenTransactions(this);
    private final ClientTimeouts timeouts = new ClientTimeouts();
    private final Cluster cluster;
    private final GatewaySecurity security;
    private final NodeHost host;
    private final List<Gateway> opened = new CopyOnWriteArrayList<>();
    private volatile @Nullable Throwable failure;
    private volatile boolean isUsed;
    private volatile boolean shortensFetches;
    private volatile Optional<BackOffClock> backOffs = Optional.empty();

    public Gateways(Cluster cluster) {
        this.cluster = cluster;
        this.security = GatewaySecurity.of(cluster);
        this.host = new SystemEnvironment(new SystemClock(), 0)
                .newHost(
                        THREAD_NAME,
                        new HostLimits(
                                CONNECT_TIMEOUT_MS,
                                SocketSettings.ofFrames(MAX_FRAME_BYTES).withTls(security.contexts())),
                        thrown -> this.failure = thrown);
    }

    /** Returns true if an instance reaches the service of this name through its gateway. Thread-safe. */
    public boolean leadTo(String service) {
        return services.contains(service);
    }

    /** Opens a new gateway each time that an instance starts. */
    public Gateway open(int instance) {
        List<String> addresses =
                cluster.brokers().stream().map(ClusterNode::address).toList();
        return call(() -> {
            Gateway gateway = new Gateway(this, instance, addresses);
            opened.add(gateway);
            return gateway;
        });
    }

    public Cluster cluster() {
        return cluster;
    }

    GatewaySecurity security() {
        return security;
    }

    /** Returns the address of a broker that runs, or of any broker if none does. */
    String runningBroker() {
        List<ClusterNode> brokers = cluster.brokers();
        return brokers.stream()
                .filter(broker -> broker.state() == NodeState.RUNNING)
                .findFirst()
                .orElse(brokers.get(0))
                .address();
    }

    /** Returns the addresses at which all brokers accept requests without a login. */
    List<String> adminAddresses() {
        return List.of(
                cluster.adminConfig().getOrDefault("bootstrap.servers", "").split(",", -1));
    }

    /** Sets the one interceptor of all gateways. */
    public void intercept(Interceptor next) {
        call(() -> interceptor = next);
    }

    /** Sets the one witness of all requests to other services than Kafka. */
    public void witness(Witness next) {
        witness = next;
    }

    /** Records that a client of the application has connected. Thread-safe. */
    void use() {
        isUsed = true;
    }

    /** Returns true if a client of the application has connected to a gateway. */
    public boolean isUsed() {
        return isUsed;
    }

    /** Returns the name of a topic; empty if no metadata answer has contained it yet. */
    public String topicName(Uuid topicId) {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().topicId().equals(topicId))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    /** Returns the cluster's {@code transaction.version}, as the brokers have told it to the application. */
    TransactionVersion transactionVersion() {
        return TransactionVersion.ofLevel(apiVersions.values().stream()
                .flatMap(answer -> answer.finalizedFeatures().stream())
                .filter(feature -> feature.name().equals(TransactionVersion.FEATURE))
                .mapToInt(ApiVersionsResponse.FinalizedFeatureKey::maxVersionLevel)
                .max()
                .orElse(0));
    }

    /** Returns the name of a topic that a request gives by its name or, in later versions, by its id. */
    public String topicName(String name, Uuid topicId) {
        return name.isEmpty() ? topicName(topicId) : name;
    }

    /** For use on the loop. */
    public OpenTransactions transactions() {
        return transactions;
    }

    SessionCleanup newCleanup() {
        return new SessionCleanup(loop(), network(), adminAddresses(), transactionVersion());
    }

    /** Lets brokers answer an empty fetch sooner. A consumer waits for that answer at each seek and when it closes. */
    public void shortenFetches() {
        shortensFetches = true;
    }

    /** Lets the instances that start from now on shorten their own waits, where their framework allows that. */
    public void shortenWaits() {
        backOffs = Optional.of(new BackOffClock(() -> SystemTime.nanos() / 1_000_000));
    }

    /** Returns nothing if the instances keep their own timing. Thread-safe. */
    public Optional<BackOffClock> backOffs() {
        return backOffs;
    }

    /** Thread-safe. */
    public ClientTimeouts timeouts() {
        return timeouts;
    }

    boolean shortensFetches() {
        return shortensFetches;
    }

    /** Runs a task on the loop after a time. Thread-safe. */
    public void schedule(Duration delay, Runnable task) {
        loop().execute(() -> loop().schedule(delay.toMillis(), task));
    }

    /** Runs a task like {@link #call}. */
    public void run(Runnable task) {
        call(() -> {
            task.run();
            return "";
        });
    }

    Loop loop() {
        return host.loop();
    }

    Network network() {
        return host.network();
    }

    /**
     * Runs a task on the loop and waits for its result.
     *
     * @throws IllegalStateException if the loop has failed
     */
    public <T> T call(Supplier<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        host.loop().execute(() -> {
            try {
                done.complete(task.get());
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        try {
            return Wait.get(done, ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the gateways", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("The gateways between application and cluster failed", cause(e));
        }
    }

    private Throwable cause(Exception e) {
        Throwable known = failure;
        return known != null ? known : e.getCause() != null ? e.getCause() : e;
    }

    /**
     * Checks that the gateways have not failed. If they have, a verdict on the application would be meaningless.
     *
     * @throws IllegalStateException if they have failed, with the cause
     */
    public void requireAlive() {
        call(() -> "");
        if (failure != null) {
            throw new IllegalStateException("The gateways between application and services failed", failure);
        }
    }

    /** Records a failure outside the loop. Thread-safe. */
    void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /**
     * Closes all ports. The group members and open transactions of killed instances are ended first, because they would
     * block the next test on the same cluster until they time out.
     */
    @Override
    public void close() {
        try {
            if (failure == null) {
                Wait.get(call(this::endSessionsOfKilled), CLEANUP_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | IllegalStateException e) {
            LOG.warn(
                    "Group members or transactions of a killed application may stay until they time out: {}",
                    e.toString());
        } finally {
            opened.forEach(Gateway::closeServices);
            host.halt();
        }
    }

    private CompletableFuture<Void> endSessionsOfKilled() {
        return CompletableFuture.allOf(Stream.concat(
                        Stream.of(transactions.abandon(instance -> true)),
                        opened.stream().filter(Gateway::isCut).map(Gateway::endSessions))
                .toArray(CompletableFuture[]::new));
    }
}
