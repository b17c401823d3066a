package io.tidemark;

import io.tidemark.backend.Backend;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.clients.Clients;
import io.tidemark.clients.TargetCluster;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.requests.DeclaredObserver;
import io.tidemark.requests.ReplicationRule;
import io.tidemark.requests.RequestRule;
import io.tidemark.security.Security;
import io.tidemark.settings.ClusterSettings;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.settings.TopicSpec;
import io.tidemark.state.PartitionState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running Kafka cluster for tests. It is ready for use when {@link Builder#start()} returns. {@link #close()} stops
 * its nodes and deletes its files. Thread-safe.
 *
 * <p>Use a cluster to look, {@code Chaos} to inject faults, and {@code TidemarkAssertions.assertThat} to check. The
 * methods for faults here are those on which {@code Chaos} is built; it also heals its faults when the test ends.
 *
 * <pre>{@code
 * try (Cluster cluster = Cluster.builder()
 *         .brokers(3)
 *         .topic("orders", t -> t.partitions(3).config("min.insync.replicas", "2"))
 *         .start()) {
 *     Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
 *     producer.send(new ProducerRecord<>("orders", "key", "value")).get();
 *     assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 2, 3);
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class Cluster extends InspectableCluster implements TargetCluster, AutoCloseable {
    final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();

    private final RunningCluster running;
    private final ClusterTransactions transactions = new ClusterTransactions(this);
    private final ClusterClients clients = new ClusterClients();

    private Cluster(RunningCluster running) {
        this.running = running;
        running.control().journal().onPluginError(error -> TestMistakes.of(this).report(error));
    }

    /**
     * Returns a builder for a cluster. Without further settings the cluster has one broker, one controller and no
     * topics.
     */
    public static Builder builder() {
        return new Builder();
    }

    static Cluster start(ClusterSpec spec, Backend backend) {
        return new Cluster(RunningCluster.start(spec, backend.unwrap(NodeRunner.class)));
    }

    /**
     * Returns the address for clients: the host and port of every broker, separated by commas. It does not change when
     * brokers are killed or restarted, only when brokers are added or removed.
     */
    @Override
    public String bootstrapServers() {
        return DivertedAddress.of(this).orElse(handOut(running.nodes().bootstrapServers()));
    }

    /**
     * Returns the settings with which your own clients connect: the address and, in a cluster with
     * {@linkplain Builder#security security}, everything that the login needs. Certificates are in the settings
     * themselves and not in files.
     *
     * <pre>{@code
     * Map<String, Object> settings = new HashMap<>(cluster.clientConfig());
     * settings.put("group.id", "billing");
     * }</pre>
     */
    @Override
    public Map<String, String> clientConfig() {
        return clientConfig(running.security().defaultUser());
    }

    /**
     * Returns the settings like {@link #clientConfig()}, for another user.
     *
     * @throws IllegalArgumentException if there is no such user; the message lists the users
     */
    public Map<String, String> clientConfig(String user) {
        return services().addTo(running.clientConfig(user));
    }

    /**
     * Returns the settings like {@link #clientConfig(String)}, for another listener or SASL mechanism than that of the
     * cluster's security. The configs {@code listeners} and {@code sasl.enabled.mechanisms} add these.
     *
     * <pre>{@code
     * Cluster cluster = Cluster.builder()
     *         .security(Security.SCRAM_SHA_512)
     *         .config("sasl.enabled.mechanisms", "SCRAM-SHA-512,PLAIN")
     *         .start();
     * Map<String, String> settings = cluster.clientConfig("test", Security.PLAIN);
     * }</pre>
     *
     * <p>The cluster creates the certificates and credentials that its users need for these configs:
     *
     * <ul>
     *   <li>{@code listeners=PLAINTEXT://:0} adds a listener without a login, for {@code clientConfig("",
     *       Security.NONE)}. Its clients are the user {@code ANONYMOUS}.
     *   <li>{@code listeners=OUTSIDE://:0} with {@code listener.security.protocol.map=OUTSIDE:SASL_SSL} adds a named
     *       listener with its own protocol.
     *   <li>{@code listener.name.outside.sasl.enabled.mechanisms=PLAIN} gives that listener other mechanisms.
     * </ul>
     *
     * <p>The mechanism PLAIN always accepts the declared users with their original passwords, even if the test has
     * changed a SCRAM password.
     *
     * @param user is ignored if the security has no users
     * @throws IllegalArgumentException if there is no such user, or no listener has this security
     */
    public Map<String, String> clientConfig(String user, Security security) {
        return services().addTo(running.clientConfig(user, security));
    }

    /**
     * Returns the settings of clients that check or prepare something for the test. They need no login and have all
     * rights, whatever the users of the application may do.
     *
     * <pre>{@code
     * Producer<String, String> producer = cluster.clients().producer(String.class, String.class, cluster.adminConfig());
     * }</pre>
     */
    public Map<String, String> adminConfig() {
        return running.adminConfig();
    }

    /**
     * Returns Kafka's configs for a server that the cluster's clients trust like a broker, for example a proxy that
     * decrypts their requests. They contain a key and a certificate, and are empty without TLS.
     *
     * @param hosts the host names and IP addresses at which clients reach the server
     */
    public Map<String, String> serverConfig(String... hosts) {
        return running.security().serverConfig(List.of(hosts));
    }

    /**
     * Returns the address for clients that connect through one of the {@linkplain Builder#listeners listeners}. These
     * clients then get the addresses that the brokers advertise for that listener.
     *
     * @param listener the listener's name, in upper or lower case; that of {@link #bootstrapServers()} has the name of the
     *     security protocol, for example {@code PLAINTEXT}
     * @throws IllegalArgumentException if the brokers have no such listener; the message lists the ones they have
     */
    public String bootstrapServers(String listener) {
        return handOut(running.nodes().bootstrapServers(listener));
    }

    @Override
    public String clusterId() {
        return running.clusterId();
    }

    @Override
    public long seed() {
        return running.spec().seed();
    }

    /**
     * Adds a broker with the next free id to the running cluster. On return the broker is registered and unfenced, and
     * all nodes know it. It holds no replicas until partitions are reassigned to it or created on it.
     *
     * <pre>{@code
     * ClusterNode added = cluster.addBroker();
     * cluster.createTopic("more", topic -> topic.replicas(0, added.id(), 1));
     * }</pre>
     *
     * @throws ClusterException if the broker does not start; it is removed again
     */
    public ClusterNode addBroker() {
        return handleOf(Uninterrupted.get(() -> running.membership().addBroker()));
    }

    /**
     * Adds a broker with the given id. If a broker with this id was removed before, the new one gets its address and an
     * empty folder, and copies the replicas that are still assigned to this id from their leaders.
     *
     * @param id from 1 to 1000 inclusive
     * @throws IllegalArgumentException if the id is out of range or a node already has it
     */
    public ClusterNode addBroker(int id) {
        return handleOf(Uninterrupted.get(() -> running.membership().addBroker(id)));
    }

    /**
     * Removes a broker that holds no replicas. The broker is shut down if it runs, and is then unregistered. Its folder
     * is deleted. Its port stays reserved and refuses connections until the cluster is closed.
     *
     * @throws IllegalStateException if the broker holds replicas, which the message lists, if it is also a controller,
     *     or if no other broker runs
     */
    public void removeBroker(int id) {
        removeBroker(id, HeldReplicas.REFUSE);
    }

    /**
     * Removes a broker after its replicas were moved to other brokers, or without moving them, as {@code held} says.
     *
     * <pre>{@code
     * List<PartitionState> underReplicated = cluster.removeBroker(3, HeldReplicas.ABANDON);
     * }</pre>
     *
     * @return the partitions whose assignment still contains the broker: they have one replica too few now, or no
     *     leader
     * @throws IllegalStateException if the broker is also a controller, if no other broker runs, or if no other broker
     *     can take a replica
     */
    public List<PartitionState> removeBroker(int id, HeldReplicas held) {
        return Uninterrupted.get(() -> running.membership().removeBroker(id, held));
    }

    /**
     * Adds a controller as a separate node with the next free id from 1001 on. On return it is a voter of the metadata
     * quorum (KIP-853). The first change of the voters raises {@code kraft.version} to 1, which cannot be undone.
     *
     * @throws ClusterException if the controller does not start or does not become a voter; it is removed again
     * @throws IllegalStateException if the cluster was started
     *     {@linkplain Builder#from from the data of another cluster}
     */
    public ClusterNode addController() {
        return handleOf(Uninterrupted.get(() -> running.membership().addController()));
    }

    /**
     * Adds a controller with the given id. An id can be used again after its controller was removed. For a combined
     * node that was removed from the voters, this makes it a voter again.
     *
     * @param id 1001 or higher, or the id of such a combined node
     * @throws IllegalArgumentException if the id is not allowed or a controller already has it
     */
    public ClusterNode addController(int id) {
        return handleOf(Uninterrupted.get(() -> running.membership().addController(id)));
    }

    /**
     * Removes a controller from the voters and stops it. If it was the active controller, another one has taken over on
     * return. A combined node keeps running as a broker and as an observer of the quorum, as in Kafka.
     *
     * <p>If only added controllers remain, the call first waits until the running nodes have learned of them. A node that is
     * paused or cut off until the last controller that it knows has gone finds no other, and needs a restart.
     *
     * @throws IllegalStateException if it is the only controller
     */
    public void removeController(int id) {
        Uninterrupted.run(() -> running.membership().removeController(id));
    }

    /**
     * Restarts all nodes one after the other, each as {@link ClusterNode#restartWith} does. Separate controllers come first,
     * and the active controller is the last of its kind. Before each node and on return, a controller is active and every
     * replica is in its ISR. Leaders do not move back. Nodes that are added later get the configs too.
     *
     * <pre>{@code
     * cluster.rollingRestart(Map.of("tidemark.kafka.release", "4.4")); // then Admin.updateFeatures raises the features
     * }</pre>
     *
     * <p>After a change of {@code sasl.enabled.mechanisms}, {@link #clientConfig(String, Security)} returns settings
     * for the new mechanism, and creates missing SCRAM credentials. {@code authorizer.class.name} can change only in a
     * cluster that was declared without an authorizer, and whose clients all have a login or a certificate. The
     * listener of the controllers then stays without a login, so a client with {@code bootstrap.controllers} has all
     * rights. {@link #reset()} deletes the added credentials and ACLs.
     *
     * @param configs the static configs to change on every node; empty to change none
     * @throws IllegalArgumentException if a node cannot get the configs; no node was stopped
     * @throws IllegalStateException if a node does not run; no node was stopped
     * @throws ClusterException if a node does not start, or if the replicas are not in sync within the
     *     {@linkplain Builder#startTimeout timeout of a start}; the remaining nodes are left as they are
     */
    public void rollingRestart(Map<String, String> configs) {
        rollingRestart(configs, Duration.ZERO);
    }

    /**
     * Restarts all nodes like {@link #rollingRestart(Map)}, and leaves each down for a time. Without that, a node is back so soon
     * that the retries of clients hide what a restart in production does to them.
     *
     * @param downtime the real time between the stop and the start of each node, also of a controller
     * @throws IllegalArgumentException if the time is negative, or if a node cannot get the configs; no node was stopped
     */
    public void rollingRestart(Map<String, String> configs, Duration downtime) {
        running.restarts().roll(configs, downtime);
    }

    /** Returns the clock of the nodes. A test can advance it if the backend supports that. */
    public ClusterClock clock() {
        return new ClusterClock(this, running.control(), false);
    }

    /**
     * Returns the network links between the nodes, which a test can cut. Prefer {@code chaos.cut},
     * {@code chaos.isolate} and {@code chaos.split}, which are healed when the test ends.
     *
     * @throws UnsupportedOperationException if the backend cannot cut links
     */
    public ClusterLinks links() {
        running.requireOpen();
        return new ClusterLinks(this, running.control().links());
    }

    /**
     * Starts a rule that makes requests of clients or nodes fail, wait or get lost. The rule selects the requests, says
     * when it applies, and names the fault. Prefer {@code chaos.requests()}, which also heals the fault, and fails the
     * test if it was never triggered.
     *
     * <pre>{@code
     * chaos.requests().on(ApiKey.PRODUCE).topic("orders").once().answer(ErrorCode.NOT_ENOUGH_REPLICAS);
     * }</pre>
     *
     * @throws UnsupportedOperationException if the backend cannot do that
     */
    public RequestRule requests() {
        RequestRule all = ruleFor(TestMistakes.of(this)::reporter).whenDeclared(FaultTargets.of(this)::onDeclared);
        Runnable onEnd = TestMistakes.of(this)
                .expectFinalCall("a fault, such as loseAnswer() or stall()", RequestRule.class, ReplicationRule.class);
        return DeclaredObserver.passEach(all, TestObservers.of(this)::onDeclared, onEnd);
    }

    RequestRule ruleFor(Supplier<Consumer<Mistake>> reporters) {
        running.requireOpen();
        return running.control().requestFaults().newRule(this::node, faultLog(), reporters, seed());
    }

    /**
     * Returns the rights of users, in a cluster with an {@linkplain Builder#authorizer() authorizer}.
     *
     * <pre>{@code
     * cluster.access().allow("billing", AclOperation.READ).onTopic("orders");
     * }</pre>
     */
    public ClusterAccess access() {
        return new ClusterAccess(running.aclChanges(), new SecurityChange.Recorder(faultLog()), TestMistakes.of(this));
    }

    /**
     * Returns the users, in a cluster whose {@linkplain Builder#security security} uses SCRAM.
     *
     * <pre>{@code
     * cluster.users().changePassword("billing", "new-secret");
     * }</pre>
     */
    public ClusterUsers users() {
        return new ClusterUsers(running.userChanges(), running.security(), new SecurityChange.Recorder(faultLog()));
    }

    /** Returns the quotas of users. */
    public ClusterQuotas quotas() {
        return new ClusterQuotas(running.quotaChanges(), new SecurityChange.Recorder(faultLog()));
    }

    /**
     * Returns the certificates of the brokers, which a test can renew or make invalid.
     *
     * @throws IllegalStateException if the {@linkplain Builder#security security} of the cluster has no TLS
     */
    public ClusterCertificates certificates() {
        return new ClusterCertificates(
                running.certificateChanges(), running.security(), new SecurityChange.Recorder(faultLog()));
    }

    /** Returns the OAuth server from which clients get their tokens. */
    public ClusterTokens tokens() {
        running.requireOpen();
        return new ClusterTokens(running.security(), new SecurityChange.Recorder(faultLog()));
    }

    /** Returns the operations that change the leaders of partitions. Prefer {@code chaos.leadership()}. */
    public ClusterLeadership leadership() {
        running.requireManaged();
        return new ClusterLeadership(this);
    }

    /** Returns the operations that disturb consumer groups. Prefer {@code chaos.group(id)}. */
    public ClusterGroups groups() {
        running.requireManaged();
        return new ClusterGroups(this);
    }

    /**
     * Returns the operations that create hanging transactions and disturb transactional ids. Prefer
     * {@code chaos.openTransaction}, {@code chaos.orphanTransaction} and {@code chaos.transaction(id)}.
     */
    public ClusterTransactions transactions() {
        running.requireOpen();
        return transactions;
    }

    /**
     * Creates a topic. On return it has its leaders, every running broker knows it, and each replica on a running broker is
     * in the ISR.
     *
     * @return the name
     */
    public String createTopic(String name, Consumer<TopicSpec.Builder> settings) {
        return running.createTopic(TopicSpec.of(name, settings));
    }

    /** Creates a topic with a random name and returns the name. */
    public String createTopic(Consumer<TopicSpec.Builder> settings) {
        return running.createTopic(TopicSpec.of(null, settings));
    }

    /**
     * Returns a factory for producers, consumers and admins of this cluster. All clients that it creates are closed
     * with the cluster at the latest.
     *
     * @throws IllegalStateException if kafka-clients is not on the class path
     */
    public Clients clients() {
        running.requireOpen();
        return clients.of(this);
    }

    /**
     * Returns the cluster to the state in which {@link Builder#start()} left it. A node that runs is only restarted if
     * its {@linkplain ClusterNode#restartWith static configs were changed}. Faults are healed and the clock shows the system's time again. Topics, records, groups, committed offsets,
     * transactions and changed configs are removed. Added nodes are removed, and removed nodes are added again.
     * Declared topics are created again, empty and with the same names. Users, rights, quotas and features are the declared
     * ones, and the {@linkplain #timeline() timeline} begins anew.
     *
     * <p>Clients from {@link #clients()} are closed. Close your own clients before: whatever they do afterwards, such
     * as creating topics or joining groups, affects the reset cluster.
     *
     * <pre>{@code
     * @AfterEach
     * void forget() {
     *     cluster.reset();
     * }
     * }</pre>
     *
     * <p>Because the nodes keep running, their counters continue: metrics, producer ids, the trigger counts of disk
     * faults, and the epochs of brokers and controllers. Kafka cannot lower {@code kraft.version} or most levels of
     * {@code metadata.version}, so a reset cannot either.
     *
     * @throws ClusterException if something cannot be reset, such as an upgrade after which {@code metadata.version} was
     *     raised; the message says what
     * @throws IllegalStateException if the cluster was started {@linkplain Builder#from from saved data}, which a reset
     *     would delete
     */
    public void reset() {
        TestMistakes.of(this).beforeReset();
        services().inTurn(() -> services().resetWithNodes(clients));
        clients.awaitEnding();
    }

    /**
     * Ends all faults: links, requests and disks work again, and the clocks show the system's time. Paused nodes are
     * resumed; stopped, killed and failed nodes are restarted. Topics, records, groups and configs are kept.
     *
     * <pre>{@code
     * chaos.kill(1);
     * cluster.heal(); // broker 1 serves again
     * }</pre>
     *
     * @throws ClusterException if a node does not serve again in time; the message names it
     */
    public void heal() {
        services().inTurn(services()::healWithNodes);
    }

    /**
     * Brings nodes back whose faults are healed: resumes the paused ones, and restarts those that do not run. On return
     * they run, and every replica of the cluster is in sync.
     *
     * <pre>{@code
     * cluster.broker(2).disk().heal();
     * cluster.recover(Set.of(2), Duration.ofSeconds(30), node -> {});
     * }</pre>
     *
     * @param nodeIds the nodes; those that were removed from the cluster are ignored
     * @param listener is called with each node before it is resumed or restarted
     * @throws ClusterException if the cluster has not recovered in time; the message says what is missing
     */
    public void recover(Set<Integer> nodeIds, Duration timeout, Consumer<ClusterNode> listener) {
        running.healing().recoverFully(nodeIds, timeout, node -> listener.accept(handleOf(node)));
    }

    /**
     * Records a warning about a probable mistake in the test. If the test fails, its evidence lists it.
     *
     * <pre>{@code
     * cluster.warn("Producer of parameter [producer]", "has the setting [linger.msec], which it does not know");
     * }</pre>
     */
    @Override
    public void warn(String subject, String text) {
        running.faultLog().warn(subject, text);
    }

    /**
     * Registers the thread of a closed client that a fault keeps from ending, so that the cluster joins it at its end.
     *
     * @hidden
     */
    @Override
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a method can be hidden.
    public void joinAtClose(Thread thread) {
        clients.addEnding(thread);
    }

    /**
     * Copies the data of all nodes into an empty folder, from which {@link Builder#from(Path)} can start other
     * clusters. The running nodes are paused during the copy, so clients have to wait. The copy equals the files after
     * a crash of all nodes, and contains every committed record.
     *
     * <pre>{@code
     * cluster.saveTo(prepared);
     * Cluster another = Cluster.builder().brokers(3).from(prepared).start();
     * }</pre>
     *
     * <p>The folder takes the space of the records on all replicas, and of a few small files for each replica. Its file
     * {@code tidemark.properties} holds the version of its format. A start refuses a folder with a later format, and
     * one for which this method did not finish.
     *
     * @throws IllegalArgumentException if the folder is not empty
     */
    public void saveTo(Path folder) {
        running.saveTo(folder);
    }

    /**
     * Closes the clients, stops all nodes and deletes the cluster's folder, unless {@link Builder#keepFiles} is set.
     * Calling it again has no effect.
     *
     * @throws AssertionError if something that the test has declared was in vain, such as an {@code eventually()} that no assertion
     *     has followed; the cluster is closed nevertheless
     */
    @Override
    public void close() {
        Closing closing = new Closing();
        for (Runnable task : beforeClose) {
            closing.run(task::run);
        }
        closing.run(TestObservers.of(this)::drainAll);
        closing.run(TestMistakes.of(this)::beforeClose);
        RunningTests.beforeClose(this);
        try {
            services().closeWithNodes(clients);
        } finally {
            clients.awaitEnding();
        }
        closing.rethrow("check the test of " + this);
    }

    @Override
    RunningCluster running() {
        return running;
    }

    @Override
    Cluster self() {
        return this;
    }

    @Override
    public String toString() {
        return running.toString();
    }

    /** Collects the settings of a cluster, checks them and starts the cluster. Not thread-safe. */
    public static final class Builder extends ClusterSettings<Builder> {
        private final List<ServiceSpec<?>> services = new ArrayList<>();

        private Builder() {}

        /** Declares a service beside the cluster. It is started when the declared topics exist. */
        public Builder service(ServiceSpec<?> service) {
            services.add(service);
            return this;
        }

        /**
         * Starts the cluster and waits until every broker is registered, unfenced and caught up with the metadata, and
         * every declared topic has its leaders and its full ISR and is known to every broker.
         *
         * @throws IllegalArgumentException if the settings are invalid or contradict each other; nothing was started
         * @throws ClusterException if the cluster is not ready in time; its nodes are stopped and its files deleted
         */
        public Cluster start() {
            return ClusterStartListener.announce(
                    Cluster.start(ClusterSpec.of(this), newBackend()).services().startDeclared(services));
        }

        /**
         * Starts the cluster like {@link #start()}, on a backend that was created with options of its own.
         *
         * <pre>{@code
         * ContainerOptions options = ContainerOptions.DEFAULT.withImage("eclipse-temurin:25-jdk");
         * Cluster cluster = Cluster.builder().backend(BackendType.CONTAINERS).start(new ContainerBackend(options));
         * }</pre>
         *
         * @param backend runs the nodes of this cluster only; its type is that of {@link #backend(BackendType)}, which
         *     determines the defaults of some configs
         */
        public Cluster start(Backend backend) {
            return ClusterStartListener.announce(
                    Cluster.start(ClusterSpec.of(this), backend).services().startDeclared(services));
        }

        @Override
        public String toString() {
            return super.toString() + (services.isEmpty() ? "" : ", services " + services);
        }

        @Override
        protected Builder self() {
            return this;
        }
    }
}
