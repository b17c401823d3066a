package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterNode;
import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.engine.sockets.Peer;
import io.tidemark.chaos.internal.engine.sockets.Reactions;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Start;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Write;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.GatewayActivity;
import io.tidemark.chaos.internal.time.SystemTime;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the servers to which an application writes without its gateway, among all writes of this JVM to sockets. Thread-safe.
 *
 * <table>
 *   <caption>Whose a write is</caption>
 *   <tr><td>a thread of a running instance<td>the application's
 *   <tr><td>a thread of the fixture, of a test or of its instances, or one that answers callers, as in a stub<td>not the application's
 *   <tr><td>any other thread, such as that of a shared pool<td>the application's if the writes to that server {@linkplain Reactions react}
 *       to its input. While no other test runs, it is enough that a task with code of the project writes there, and nobody does while the
 *       application has no input
 *   <tr><td>such a thread, at the real address of a routed service<td>the test uses that address too. So only tasks with code of the project
 *       count, not before the test of a replay has ended, and only if none has written there before the first input
 *   <tr><td>such a thread, at a service that only another run routes<td>that test uses the address too. So while its code runs, a task is not
 *       enough, and the writes must react
 * </table>
 */
public final class SocketWatch implements AutoCloseable {
    /** How often writes that keep their own time may be taken for reactions. */
    private static final double MAX_CHANCE = 1e-4;

    /** The same for tasks of the project that have also kept silent whenever the application had no input. */
    private static final double MAX_CHANCE_OF_TASKS = 0.01;

    private static final Pattern OF_FIXTURE = Pattern.compile("(tidemark|exactly-once)-");
    private static final Pattern URL_PORT = Pattern.compile("https?://[^/]+:(\\d+)");

    private final Cluster cluster;
    private final TestThreads tests = new TestThreads();
    private final List<WatchedInstance> instances = new CopyOnWriteArrayList<>();
    private final ThreadOwners owners = new ThreadOwners(instances);
    private final Map<ConcurrentRuns.Run, ThreadOwners> ownersInOtherRuns = new IdentityHashMap<>();
    private final List<Collection<Integer>> gatewayPorts = new CopyOnWriteArrayList<>();
    private final Set<Integer> fixturePorts = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> routed = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> brokers = ConcurrentHashMap.newKeySet();
    private final ConcurrentRuns.Run ownRun = new ConcurrentRuns.Run(instances, brokers, routed);
    private final ConcurrentRuns concurrent = new ConcurrentRuns(ownRun);
    private final Map<Connection, Writes> connections = new LinkedHashMap<>();
    private final Set<Writer> clientsOfCluster = new HashSet<>();
    private final GatewayActivity inTest = new GatewayActivity();
    private final Instant since = SystemTime.now();
    private volatile Optional<Instant> endOfTest = Optional.empty();
    private volatile boolean isOfFramework;
    private @Nullable SocketWrites recording;
    private @Nullable Throwable failure;

    /** A server to which the application writes without its gateway, and a thread that has done so. */
    public record Bypass(Peer server, String thread) {
        @Override
        public String toString() {
            return server + " (thread " + thread + ")";
        }
    }

    private record Connection(Writer thread, Peer peer) {}

    private static final class Writes {
        final List<Instant> times = new ArrayList<>();
        /** Those among them at which a pool has run a task with code of the project. */
        final Set<Instant> ofTasks = new HashSet<>();

        Writes only(Predicate<Instant> counts) {
            Writes some = new Writes();
            times.stream().filter(counts).forEach(some.times::add);
            some.times.stream().filter(ofTasks::contains).forEach(some.ofTasks::add);
            return some;
        }
    }

    /** Call it in the thread of the test. */
    public SocketWatch(Cluster cluster) {
        this.cluster = cluster;
        // The schema registry is a part of the fixture.
        cluster.services()
                .all()
                .forEach(service -> service.clientConfig()
                        .values()
                        .forEach(value -> URL_PORT.matcher(value)
                                .results()
                                .forEach(url -> fixturePorts.add(Integer.valueOf(url.group(1))))));
    }

    /** Begins to record, unless it has. */
    public synchronized void begin() {
        if (recording != null || failure != null) {
            return;
        }
        concurrent.open();
        addBrokersOf(cluster);
        ClassLoader project = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        try {
            // The threads of the recorder must not count as those of an instance.
            recording = CompletableFuture.supplyAsync(
                            () -> new SocketWrites(project),
                            task -> new Thread(null, task, "tidemark-recorder", 0, false).start())
                    .join();
        } catch (CompletionException e) {
            failure = e.getCause();
        }
    }

    WatchedInstance watch(Gateway gateway) {
        begin();
        WatchedInstance instance = WatchedInstance.behind(gateway);
        gatewayPorts.add(gateway.brokerPorts());
        addBrokersOf(gateway.all().cluster());
        instances.add(instance);
        return instance;
    }

    private void addBrokersOf(Cluster watched) {
        Stream.concat(
                        watched.brokers().stream().map(ClusterNode::address),
                        Stream.of(watched.adminConfig()
                                .getOrDefault("bootstrap.servers", "")
                                .split(",", -1)))
                .flatMap(text -> HostPort.tryParse(text).stream())
                .forEach(address -> brokers.add(InetSocketAddress.createUnresolved(address.host(), address.port())));
    }

    List<WatchedInstance> instances() {
        return instances;
    }

    void onRoutable(InetSocketAddress service) {
        routed.add(service);
    }

    void onRoute(InetSocketAddress service, InetSocketAddress proxy) {
        onRoutable(service);
        fixturePorts.add(proxy.getPort());
    }

    /** Tells other runs which services an instance uses, in the run of a test that is replayed afterwards. */
    public void onInstanceInTest(WatchedInstance instance) {
        ownRun.onInstanceInTest(instance);
    }

    /** Notes that the test's cluster delivers records, in the run of a test that is replayed afterwards. */
    public void onDeliveryInTest() {
        inTest.onDelivery();
    }

    /**
     * Says that the run of a test has ended, in which the application has had no gateway to Kafka.
     *
     * @param started its instances; empty if a framework has started it. Its threads are then those that use the cluster
     */
    public void onEndOfTest(List<WatchedInstance> started) {
        instances.addAll(started);
        isOfFramework = started.isEmpty();
        endOfTest = Optional.of(SystemTime.now());
        ownRun.onEndOfTest();
    }

    /** Returns why nothing is recorded. */
    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    boolean isOfCluster(Peer peer) {
        return peer.isAmong(brokers) || (peer.isLocal() && ClusterInternals.leadsToBroker(cluster, peer.port()));
    }

    /** Returns all that have shown until now, apart from servers that have ended. */
    synchronized List<Bypass> bypasses() {
        read();
        Map<Peer, Boolean> servers = new HashMap<>();
        Predicate<Peer> isServer = peer -> servers.computeIfAbsent(peer, Peer::isServer);
        List<Bypass> shown = new ArrayList<>();
        Map<Peer, Map<Writer, Writes>> ofSharedThreads = new LinkedHashMap<>();
        connections.forEach((connection, writes) -> {
            if (writes.times.isEmpty()) {
                return;
            }
            if (isOfApplication(connection, writes)) {
                // A thread of another run can pass for one of ours if both were created at the same moment.
                if (isOfCluster(connection.peer()) || !isOfAnyCluster(connection.peer())) {
                    shown.add(new Bypass(connection.peer(), connection.thread().name()));
                }
            } else if (!tests.include(connection.thread())) {
                Writes open = notOfTest(connection, afterItsInstance(connection.thread(), writes));
                if (!open.times.isEmpty()) {
                    ofSharedThreads
                            .computeIfAbsent(connection.peer(), first -> new LinkedHashMap<>())
                            .put(connection.thread(), open);
                }
            }
        });
        NavigableSet<Instant> inputs = new TreeSet<>(inTest.inputs());
        instances.forEach(instance -> inputs.addAll(instance.activity.inputs()));
        ofSharedThreads.forEach((peer, writers) -> {
            // Finding the threads of stubs opens connections, so it needs a suspicion.
            if ((handedOver(peer, writers).isPresent() || chanceOf(writers.values(), inputs) < MAX_CHANCE)
                    && !isOfAnyCluster(peer)
                    && isServer.test(peer)) {
                writers.keySet()
                        .removeIf(thread -> peer.isAmong(routed)
                                ? worksForStub(thread, isServer)
                                : answersCallers(thread, isServer));
                followerOfInput(peer, writers, inputs).ifPresent(thread -> shown.add(new Bypass(peer, thread.name())));
            }
        });
        Map<String, Bypass> found = new TreeMap<>();
        shown.stream()
                .filter(bypass -> isServer.test(bypass.server()))
                .forEach(bypass -> found.putIfAbsent(bypass.server().toString(), bypass));
        // The system may give the port of a caller to a server later.
        connections
                .keySet()
                .removeIf(connection -> !servers.getOrDefault(connection.peer(), true)
                        && !owners.of(connection.thread()).isEmpty());
        return List.copyOf(found.values());
    }

    private boolean isOfAnyCluster(Peer peer) {
        return isOfCluster(peer) || concurrent.others().stream().anyMatch(run -> peer.isAmong(run.brokers));
    }

    /** Leaves out what a thread has written for an instance of any run. A pool in a static field outlives the instance that has started it. */
    private Writes afterItsInstance(Writer thread, Writes all) {
        List<WatchedInstance> starters = Stream.concat(owners.of(thread).stream(), startersInOtherRuns(thread))
                .toList();
        return all.only(time -> starters.stream().allMatch(starter -> starter.hasEndedAt(time)));
    }

    private Stream<WatchedInstance> startersInOtherRuns(Writer thread) {
        return concurrent.others().stream()
                .map(run -> ownersInOtherRuns.computeIfAbsent(run, first -> new ThreadOwners(run.instances)))
                .flatMap(ofRun -> ofRun.of(thread).stream());
    }

    /**
     * Leaves out the test's own use of a routed service: all that its method sends, the threads that its callbacks and other tests start, and
     * what libraries send by themselves, as a connection pool does.
     */
    private Writes notOfTest(Connection connection, Writes all) {
        if (!connection.peer().isAmong(routed)) {
            return all;
        }
        return tests.haveStarted(connection.thread(), endOfTest.orElseGet(this::firstStart))
                ? new Writes()
                : all.only(time -> all.ofTasks.contains(time) && !isInTest(time));
    }

    private void read() {
        if (recording == null || failure != null) {
            return;
        }
        gatewayPorts.forEach(fixturePorts::addAll);
        tests.look();
        List<Start> starts = new ArrayList<>();
        Map<Peer, Boolean> ofCluster = new HashMap<>();
        Map<Writer, List<WatchedInstance>> strangers = new HashMap<>();
        try {
            recording.read(thread -> !OF_FIXTURE.matcher(thread.name()).lookingAt(), starts::add, write -> {
                if (isInTest(write.time()) && ofCluster.computeIfAbsent(write.peer(), this::isOfCluster)) {
                    clientsOfCluster.add(write.thread());
                } else {
                    onWrite(write, strangers.computeIfAbsent(write.thread(), this::onlyInOtherRuns));
                }
            });
        } catch (IOException | IllegalStateException e) {
            failure = e;
        }
        starts.sort(Comparator.comparing(Start::time));
        for (Start start : starts) {
            instances.forEach(instance -> instance.onThread(start));
            if (instances.stream().noneMatch(instance -> instance.owns(start.thread()))) {
                tests.onThread(start);
            }
        }
    }

    /** Returns the instances of other runs that have started a thread, unless one of this run has. */
    private List<WatchedInstance> onlyInOtherRuns(Writer thread) {
        return owners.of(thread).isEmpty() ? startersInOtherRuns(thread).toList() : List.of();
    }

    /** @param starters the result of {@link #onlyInOtherRuns} for its thread */
    private void onWrite(Write write, List<WatchedInstance> starters) {
        Peer peer = write.peer();
        // A Unix domain socket, such as that of Docker, has no port.
        if (peer.port() > 0 && !(fixturePorts.contains(peer.port()) && peer.isLocal())) {
            Writes writes = connections.computeIfAbsent(new Connection(write.thread(), peer), first -> new Writes());
            if (starters.stream().anyMatch(starter -> !starter.hasEndedAt(write.time()))) {
                // Keeps no times of the applications of other runs, which are most of all writes.
                return;
            }
            writes.times.add(write.time());
            if (write.isOfTask().getAsBoolean()) {
                writes.ofTasks.add(write.time());
            }
        }
    }

    private boolean isOfApplication(Connection connection, Writes writes) {
        List<WatchedInstance> starters = owners.of(connection.thread());
        Peer peer = connection.peer();
        if (starters.isEmpty()) {
            // In the test itself, the application of a framework has the real address of each service.
            return isOfFramework
                    && clientsOfCluster.contains(connection.thread())
                    && !tests.include(connection.thread())
                    && !tests.haveStarted(connection.thread(), since)
                    && !peer.isAmong(routed)
                    && writes.times.stream().anyMatch(this::hasInputInTestAt);
        }
        return starters.stream()
                .anyMatch(owner ->
                        !owner.mayReach(peer, routed) && writes.times.stream().anyMatch(owner::isRunningAt));
    }

    /** Returns the thread with the best evidence of its own, if the writes to a server follow the input. */
    private Optional<Writer> followerOfInput(Peer server, Map<Writer, Writes> writers, NavigableSet<Instant> inputs) {
        NavigableSet<Instant> times = timesOf(writers.values());
        double chance = chanceOf(writers.values(), inputs);
        Optional<Writer> ofTask = handedOver(server, writers);
        if (ofTask.isPresent()
                && (!tests.areParallel() || chance < MAX_CHANCE_OF_TASKS)
                && times.stream().allMatch(this::hasInputAt)) {
            return ofTask;
        }
        // The callbacks of a test keep the rhythm of the input too, but they begin before it.
        if (chance >= MAX_CHANCE || (server.isAmong(routed) && !hasInputAt(times.first()))) {
            return Optional.empty();
        }
        return writers.entrySet().stream()
                .min(Comparator.comparingDouble(one -> chanceOf(List.of(one.getValue()), inputs)))
                .map(Map.Entry::getKey);
    }

    private double chanceOf(Collection<Writes> writes, NavigableSet<Instant> inputs) {
        return Reactions.chanceOfCoincidence(since, inputs, timesOf(writes));
    }

    private static NavigableSet<Instant> timesOf(Collection<Writes> writes) {
        NavigableSet<Instant> times = new TreeSet<>();
        writes.forEach(one -> times.addAll(one.times));
        return times;
    }

    private Optional<Writer> handedOver(Peer server, Map<Writer, Writes> writers) {
        return writers.entrySet().stream()
                .filter(one -> isHandedOver(server, one.getKey(), one.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns true for the tasks of a pool that the test has not started beside the running application. */
    private boolean isHandedOver(Peer server, Writer thread, Writes writes) {
        boolean isOfTest = tests.haveStarted(thread, firstStart());
        return writes.ofTasks.stream()
                .filter(time -> !isOfTest || endOfTest.filter(time::isAfter).isPresent())
                .filter(time -> !mayBeOfAnotherTest(server, time))
                .anyMatch(time -> instances.stream().noneMatch(one -> one.isStartingOrEndingAt(time)));
    }

    private boolean mayBeOfAnotherTest(Peer server, Instant time) {
        return !server.isAmong(routed) && concurrent.others().stream().anyMatch(run -> run.mayHaveUsed(server, time));
    }

    private Instant firstStart() {
        return isOfFramework || instances.isEmpty() ? since : instances.getFirst().created;
    }

    private boolean hasInputAt(Instant time) {
        return hasInputInTestAt(time) || instances.stream().anyMatch(instance -> instance.hasInputAt(time));
    }

    private boolean hasInputInTestAt(Instant time) {
        return isInTest(time) && inTest.inputs().stream().anyMatch(time::isAfter);
    }

    private boolean isInTest(Instant time) {
        return endOfTest.filter(time::isBefore).isPresent();
    }

    /** Returns true for a thread of a server, such as a stub. What it sends on is not sent by the application. */
    private boolean answersCallers(Writer thread, Predicate<Peer> isServer) {
        return connections.keySet().stream()
                .filter(connection -> connection.thread().equals(thread))
                .anyMatch(connection -> !isServer.test(connection.peer()));
    }

    /** Also accepts a thread of a stub that has not answered yet, and one to which a stub hands its work. */
    private boolean worksForStub(Writer thread, Predicate<Peer> isServer) {
        return connections.keySet().stream()
                .map(Connection::thread)
                .distinct()
                .filter(other -> TestThreads.areOfOnePool(thread, other) || tests.descendsFrom(thread, other))
                .filter(other -> !tests.include(other))
                .anyMatch(other -> answersCallers(other, isServer));
    }

    @Override
    public synchronized void close() {
        concurrent.close();
        if (recording != null) {
            recording.close();
        }
    }
}
