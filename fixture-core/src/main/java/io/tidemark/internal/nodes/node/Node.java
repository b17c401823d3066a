package io.tidemark.internal.nodes.node;

import io.tidemark.backend.Capability;
import io.tidemark.broker.PageCacheReport;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.faults.control.BrokerCommand.AppendUnverified;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.faults.control.BrokerCommand.ControlPageCache;
import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.DescribeLogDirsRequest;
import io.tidemark.broker.protocol.message.DescribeLogDirsResponse;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.files.FlushPolicy;
import io.tidemark.internal.content.files.SegmentCorruption;
import io.tidemark.internal.content.files.UnforcedTail;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.content.layout.LogDirectories;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.HaltCheck;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.control.Obstacles;
import io.tidemark.internal.nodes.faults.FaultListener;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.NodeState;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node of a cluster over all its runs: its id and files, and its addresses unless it is moved, stay the same when it restarts.
 * Methods that cause a fault return when the fault is in effect. They throw at once if the state of the node does not
 * allow it or the backend does not support it. Thread-safe.
 */
public final class Node {
    private final ClusterControl control;
    private final int id;
    /** Supplies the configuration for each start of the node. */
    private final Supplier<NodeSpec> specs;

    private final boolean broker;
    private final boolean isTiered;
    private volatile ClusterListeners listeners;

    /** The ports at which the fixture listens in its place. */
    private final Set<Integer> yielded = new HashSet<>();

    private final Path directory;
    private final List<Path> logDirectories;
    private final Duration timeout;
    /** The bit flips in its files that have not been reverted. */
    private final List<SegmentCorruption> corruptions = new CopyOnWriteArrayList<>();

    private final FaultClaims claims = new FaultClaims();

    /** Records what is done to the node. */
    private volatile @Nullable FaultListener listener;

    private volatile NodeState state = NodeState.STARTING;
    private final AtomicInteger outages = new AtomicInteger();
    private volatile BackendNode current;
    private volatile boolean hadFlippedBit;

    /** Ends the fault while the node's host has vanished; null at other times. */
    private volatile @Nullable Runnable hostReturn;

    private volatile @Nullable Thread endedBy;
    private volatile @Nullable SessionKeeper sessionKeeper;

    /** The last run that was asked to shut down. It drops its requests before its state changes. */
    private volatile @Nullable BackendNode stopping;

    /** Completes when the node is ready after its last restart. */
    private volatile CompletableFuture<Void> joined = CompletableFuture.allOf();

    /** The change of its listeners that a paused node makes when it is resumed. */
    private CompletableFuture<Void> listenerChange = CompletableFuture.allOf();

    /**
     * Creates the node without starting it.
     *
     * @param broker whether the node has the broker role
     * @param directory the folder of its files
     * @param timeout for each start, shutdown and answer
     */
    public Node(
            ClusterControl control,
            Supplier<NodeSpec> specs,
            boolean broker,
            ClusterListeners listeners,
            Path directory,
            Duration timeout) {
        this.control = control;
        this.specs = specs;
        this.broker = broker;
        this.listeners = listeners;
        this.directory = directory;
        this.timeout = timeout;
        NodeSpec first = specs.get();
        this.id = first.nodeId();
        this.logDirectories = LogDirectories.ofNode(first.properties(), directory);
        this.isTiered = BooleanSetting.isTrue(first.properties().get(TieringConfigs.ENABLE));
        this.current = control.create(first);
    }

    /** Records an action on the node. Its text continues a sentence whose subject is the node. */
    public void recordAction(String text) {
        recordAction(text, text);
    }

    /**
     * Records an action on the node.
     *
     * @param predicate continues a sentence whose subject is the node; empty if the action has changed nothing
     */
    public void recordAction(String text, String predicate) {
        recordAction(predicate.isEmpty() ? Action.NO_CHANGE : Action.OTHER, text, predicate);
    }

    /** Records an action that the causes of a failure must recognize. */
    public void recordAction(Action action, String text, String predicate) {
        FaultListener registered = listener;
        if (registered != null) {
            registered.onAction(
                    action,
                    broker ? OptionalInt.of(id) : OptionalInt.empty(),
                    toString(),
                    text,
                    predicate.isEmpty() ? "" : sentence(predicate));
        }
    }

    private void reportHit() {
        FaultListener registered = listener;
        if (registered != null) {
            registered.onHit();
        }
    }

    private String sentence(String predicate) {
        String name = toString();
        return Character.toUpperCase(name.charAt(0)) + name.substring(1) + " " + predicate + ".";
    }

    /** Records that a fault of this node was triggered. */
    void recordTrigger(String fault, String text, String predicate) {
        FaultListener registered = listener;
        if (registered != null) {
            registered.onTriggered(new NodeFault(toString(), fault), toString(), text, sentence(predicate));
        }
    }

    /** Identifies a fault of one node for the listener. */
    private record NodeFault(String node, String fault) {
        @Override
        public String toString() {
            return fault;
        }
    }

    public int id() {
        return id;
    }

    /** Returns true if the node has the broker role, so that clients may connect to it. */
    public boolean isBroker() {
        return broker;
    }

    public ClusterListeners listeners() {
        return listeners;
    }

    /** Notes the addresses that the node has from its next start on. */
    public void moveTo(ClusterListeners newListeners) {
        listeners = newListeners;
    }

    /** Returns the {@code host:port} for clients, or that of a separate controller for other nodes. */
    public String address() {
        return address(listeners.main());
    }

    /** Returns the {@code host:port} that the node advertises for a listener. */
    public String address(String listener) {
        return addressIn(listeners.advertised(), listener);
    }

    /** Returns the {@code host:port} at which clients of the test itself need no login and have all rights. */
    public String adminAddress() {
        String ofBrokers = listeners.advertised().get(ListenerNames.REPLICATION);
        return ofBrokers == null ? address() : ofBrokers;
    }

    /** Returns the {@code host:port} at which the node listens. */
    public String boundAddress(String listener) {
        return addressIn(listeners.bound(), listener);
    }

    private String addressIn(SortedMap<String, String> addresses, String listener) {
        String address = addresses.get(listener.toUpperCase(Locale.ROOT));
        if (address == null) {
            throw new IllegalArgumentException("The " + this + " has no listener [" + listener + "]; it has "
                    + addresses.keySet() + ". Ask for more with listeners(\"" + listener
                    + "\") when the cluster is built");
        }
        return address;
    }

    /** Returns true if the node advertises an API to clients. */
    public boolean serves(int apiKey) {
        return apiVersions().apiKeys().stream().anyMatch(api -> api.apiKey() == apiKey);
    }

    public static ApiVersionsRequest apiVersionsRequest() {
        return new ApiVersionsRequest().setClientSoftwareName("tidemark").setClientSoftwareVersion("fixture");
    }

    /** Returns the APIs and the features that the node advertises. */
    public ApiVersionsResponse apiVersions() {
        return call(apiVersionsRequest(), ApiVersionsResponse.class, "read the API versions of " + this);
    }

    /**
     * Sends a request to the node's request router and returns the answer.
     *
     * @param task what the request does, for the message of an error, for example {@code create topics}
     */
    public <R extends ApiMessage> R call(ApiMessage request, Class<R> type, String task) {
        return type.cast(Outcome.await(send(request), timeout.toMillis(), task, control.halts()));
    }

    /** Sends a request like {@link #call}, and does not wait for the answer. */
    public CompletableFuture<ApiMessage> send(ApiMessage request) {
        return current.send(new CallApi(request));
    }

    /** Like {@link #call}, but returns nothing if the node is down, or ends before it answers. */
    public <R extends ApiMessage> Optional<R> callUnlessEnded(ApiMessage request, Class<R> type, String task) {
        return unlessEnded(() -> call(request, type, task));
    }

    /** Returns the result of an operation that needs this node, or nothing if it fails because the node has ended. */
    public <T> Optional<T> unlessEnded(Supplier<T> operation) {
        BackendNode run = current;
        try {
            return hasEnded(run) ? Optional.empty() : Optional.of(operation.get());
        } catch (ClusterException | IllegalStateException e) {
            if (!hasEnded(run) || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            requireNoHalt();
            return Optional.empty();
        }
    }

    /** Returns true if a run of this node is over, or is being shut down. */
    public boolean hasEnded(BackendNode run) {
        return !state().isUp() || !run.equals(current) || run.equals(stopping);
    }

    /** Returns true if the calling thread has killed or stopped the node, which was therefore down before its present call. */
    boolean isLeftDown() {
        return (state == NodeState.KILLED || state == NodeState.STOPPED) && endedBy == Thread.currentThread();
    }

    /** Returns the folder of the node, which is its log directory or contains several. */
    public Path directory() {
        return directory;
    }

    /** Returns the log directories, whose files need not be on this machine. */
    public List<Path> logDirectories() {
        return logDirectories;
    }

    /**
     * Returns the folder of a replica, for reading its files.
     *
     * @param partition for example {@code orders-0}
     * @throws UnsupportedByBackendException if the files of the node cannot be read
     */
    public Path readableFolder(String partition) {
        require(Capability.FILES);
        return file(partition);
    }

    /**
     * Returns the log directories, for reading their files.
     *
     * @throws UnsupportedByBackendException if the files of the node cannot be read
     */
    public List<Path> readableDirectories() {
        require(Capability.FILES);
        return logDirectories;
    }

    /**
     * Returns a file or folder of the node, or of the log directory that has it, for reading it now. It is a copy if the
     * node keeps its files elsewhere.
     */
    public Path file(String name) {
        Path own = control.upToDate(directory.resolve(name));
        if (logDirectories.size() == 1 || Files.exists(own)) {
            return own;
        }
        return logDirectories.stream()
                .map(logDirectory -> control.upToDate(logDirectory.resolve(name)))
                .filter(Files::exists)
                .findFirst()
                .orElse(own);
    }

    /** Returns a folder with the current records of one of its replicas. The node may be down if it has files here. */
    public Path recordsOf(TopicPartition partition) {
        Path folder = file(partition.toString());
        Outcome.await(
                current.copyRecords(partition, folder),
                timeout.toMillis(),
                "copy the records of " + partition + " on " + this);
        return folder;
    }

    /** Returns true if each {@link #file} of the node can be read, and not only copies of its records. */
    public boolean hasFiles() {
        return control.reachesFiles();
    }

    /** Returns true if the node has tiered storage, and the backend can inspect it. */
    public boolean hasTiers() {
        return isTiered && control.capabilities().contains(Capability.TIERED_STORAGE);
    }

    /** Returns how long a start, a shutdown or an answer of the node may take. */
    public Duration timeout() {
        return timeout;
    }

    public NodeState state() {
        NodeState left = state;
        return left.isUp() && current.fault() != null ? NodeState.FAILED : left;
    }

    /** Returns how often the node was killed, stopped or paused while it ran. */
    public int outages() {
        return outages.get();
    }

    private void leaveFor(NodeState next) {
        // Counted first, so that nobody sees the new state, and the count only later.
        if (state() == NodeState.RUNNING) {
            outages.incrementAndGet();
            reportHit();
        }
        state = next;
    }

    /** Throws the reason if the node has halted by itself, and not after a disk fault of the test. */
    public void requireNoHalt() {
        BackendNode run = current;
        Throwable fault = run.fault();
        boolean isUnexpected = !control.hasFailedDisk(id) && !hadFlippedBit;
        // Another thread may be restarting the node.
        if (fault != null && isUnexpected && state.isUp() && run.equals(current)) {
            throw new ClusterException(
                    "The " + this + " has halted by itself; remove the cause and restart it. The cause: " + fault,
                    fault);
        }
    }

    /** Notes that a test damages the node's records, so that it may halt. */
    void onBitFlipped() {
        hadFlippedBit = true;
    }

    /** Returns true if a record is still damaged, so that no follower can copy it. */
    public boolean hasFlippedBit() {
        return !corruptions.isEmpty();
    }

    /** Kills the node at once and informs the controllers. */
    public synchronized void kill() {
        end("killed");
        control.reportCrash(id);
    }

    /**
     * Kills the node at once. The controllers only notice when its session expires.
     *
     * @param keeper makes the session last longer; null for none
     */
    public synchronized void killSilently(@Nullable SessionKeeper keeper) {
        requireCanKill();
        if (keeper != null) {
            // First, because the end of a node may take longer than its session.
            releaseSession();
            sessionKeeper = keeper;
            keeper.start();
        }
        end("killed silently");
    }

    /** Lets the session of a silently killed broker expire. It takes no lock, because a restart holds that while it waits for the expiry. */
    public void releaseSession() {
        SessionKeeper keeper = sessionKeeper;
        if (keeper != null) {
            keeper.close();
        }
    }

    private void requireCanKill() {
        require(Capability.KILL);
        if (!state().isUp()) {
            throw refused("kill", "restart it first");
        }
    }

    private void end(String how) {
        requireCanKill();
        endedBy = Thread.currentThread();
        leaveFor(NodeState.KILLED);
        current.kill();
        control.onNodeEnded(id);
        recordAction(Action.KILL, how, "was " + how);
    }

    /**
     * Kills the node like {@link #kill}, but closes none of its connections. A system closes the sockets of a process that ends, so
     * the run is only frozen. It never continues: {@link #endVanishedRun} kills it.
     *
     * @param beforeRestart ends the fault
     */
    public synchronized void vanish(Runnable beforeRestart) {
        requireCanVanish();
        endedBy = Thread.currentThread();
        hostReturn = beforeRestart;
        leaveFor(NodeState.KILLED);
        current.pause();
        control.onNodeEnded(id);
        control.reportCrash(id);
        recordAction(Action.VANISH, "vanished", "vanished");
    }

    public void requireCanVanish() {
        require(Capability.KILL);
        require(Capability.PAUSE);
        if (state() != NodeState.RUNNING) {
            throw refused(
                    "take away the host of", state() == NodeState.PAUSED ? "resume it first" : "restart it first");
        }
    }

    public boolean hasVanished() {
        return hostReturn != null;
    }

    /** Ends the fault of a host that has vanished. The caller must not hold the lock of this node. */
    public void returnHost() {
        Runnable ending = hostReturn;
        if (ending != null) {
            ending.run();
        }
    }

    /** Closes the connections that {@link #vanish} has left open. */
    public synchronized void endVanishedRun() {
        if (hasVanished()) {
            current.kill();
            hostReturn = null;
        }
    }

    /** Kills the node at once, loses part of the data that it has not forced to disk, and informs the controllers. */
    public synchronized void losePower(long seed) {
        losePower(() -> current.losePower(seed));
    }

    /**
     * Kills the node at once, cuts one of its logs at an offset, and informs the controllers.
     *
     * @param view the current state of the cluster
     */
    public synchronized void losePower(TopicPartition partition, long fromOffset, ClusterView view) {
        require(Capability.LOSE_POWER);
        NodeReport report = view.snapshots().get(id);
        ReplicaSnapshot replica = report == null ? null : report.partitions().get(partition);
        MetadataReport metadata = Objects.requireNonNullElse(view.metadata(), MetadataReport.EMPTY);
        UnforcedTail tail = new UnforcedTail(
                readableFolder(partition.toString()),
                partition,
                FlushPolicy.of(partition.topic(), id, metadata, specs.get().properties()),
                replica == null ? -1 : replica.recoveryPoint());
        Uninterrupted.run(() -> tail.requireLosable(fromOffset));
        losePower(() -> current.kill());
        Uninterrupted.run(() -> tail.cut(fromOffset));
    }

    private void losePower(Runnable end) {
        require(Capability.LOSE_POWER);
        if (!state().isUp()) {
            throw refused("cut the power of", "restart it first");
        }
        endedBy = Thread.currentThread();
        leaveFor(NodeState.KILLED);
        end.run();
        control.onNodeEnded(id);
        control.reportCrash(id);
        recordAction(Action.POWER_LOSS, "lost its power", "lost its power");
    }

    /** Returns the faults of the node's disk. */
    public NodeDiskFaults disk() {
        require(Capability.DISK_FAULTS);
        return new NodeDiskFaults(this, control.disk(id), corruptions);
    }

    public FaultClaims claims() {
        return claims;
    }

    /** Shuts the node down cleanly. */
    public synchronized void stop() {
        require(Capability.STOP);
        if (state() != NodeState.RUNNING) {
            throw refused("stop", state() == NodeState.PAUSED ? "resume it first" : "restart it first");
        }
        endedBy = Thread.currentThread();
        stopping = current;
        reportHit();
        try {
            await(current.shutdown(), "stop");
        } catch (ClusterException e) {
            // A node that is left to stop by itself would count as running, and no heal would restart it.
            if (state().isUp()) {
                kill();
            }
            throw e;
        }
        leaveFor(NodeState.STOPPED);
        control.onNodeEnded(id);
        // As in Kafka, the session of a broker that led nothing outlasts its shutdown, and a restart would wait for it.
        control.reportCrash(id);
        recordAction(Action.STOP, "stopped", "was stopped");
    }

    /**
     * Starts a killed, stopped or failed node again. Returns when it is ready.
     *
     * @param needed ends the wait if a node has halted that this one needs for its start
     * @param isCutOff true if the node cannot join the cluster now; the restart then returns when the node listens
     */
    synchronized void restart(HaltCheck needed, BooleanSupplier isCutOff) {
        require(Capability.RESTART);
        if (state().isUp() || state == NodeState.STARTING) {
            throw refused("restart", "kill or stop it first");
        }
        endVanishedRun();
        NodeState before = state();
        if (state() == NodeState.FAILED) {
            // A thread of the failed node may still be running.
            current.kill();
        }
        state = before;
        hadFlippedBit = !corruptions.isEmpty();
        current = control.create(specs.get());
        state = NodeState.STARTING;
        try {
            joined = current.start();
            awaitStart(needed, isCutOff);
            state = NodeState.RUNNING;
            String how = broker && isJoining() ? "restarted, and cannot register yet" : "restarted";
            recordAction(how, "was " + how);
        } catch (RuntimeException e) {
            current.kill();
            state = before;
            throw e;
        }
    }

    private void awaitStart(HaltCheck needed, BooleanSupplier isCutOff) {
        Wait wait = Wait.upTo(timeout, "the restart of " + this).failingOn(needed::requireNoHalt);
        boolean isInTime = wait.untilDone(joined, isCutOff);
        if (isInTime && !joined.isDone()) {
            needed.requireNoHalt();
            // A node takes its first snapshot when it has opened its ports and its folders.
            isInTime = wait.untilDone(current.send(new TakeSnapshot()), joined::isDone);
        }
        if (joined.isDone()) {
            Outcome.await(joined, timeout.toMillis(), "restart " + this, needed);
        } else if (!isInTime && !obstacles().hasUncertainEffect(id)) {
            throw new ClusterException("Could not restart " + this + " within " + timeout.toMillis() + " ms");
        }
    }

    /** Returns true if the node runs, but has not reached the controllers since its restart. */
    public boolean isJoining() {
        return state() == NodeState.RUNNING && !joined.isDone();
    }

    /** Returns true if the broker runs without one of its log directories. */
    public boolean hasOfflineDirectory() {
        if (logDirectories.size() == 1
                || state() != NodeState.RUNNING
                || isJoining()
                || !(control.hasFailedDisk(id) || hadFlippedBit)) {
            return false;
        }
        ApiMessage answer = Outcome.awaitUnless(
                () -> state() != NodeState.RUNNING,
                current.send(new CallApi(new DescribeLogDirsRequest())),
                timeout.toMillis(),
                "describe the log directories of " + this);
        return answer instanceof DescribeLogDirsResponse described
                && described.results().stream()
                        .anyMatch(result -> result.errorCode() == ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    Obstacles obstacles() {
        return control.obstacles();
    }

    public synchronized void pause() {
        require(Capability.PAUSE);
        if (state() != NodeState.RUNNING) {
            throw refused("pause", state() == NodeState.PAUSED ? "resume it first" : "restart it first");
        }
        leaveFor(NodeState.PAUSED);
        listenerChange = CompletableFuture.allOf();
        current.pause();
        recordAction(Action.PAUSE, "paused", "was paused");
    }

    public synchronized void resume() {
        require(Capability.PAUSE);
        if (state() != NodeState.PAUSED) {
            throw refused("resume", "only a paused node can be resumed");
        }
        current.resume();
        control.obstacles().noteLostHeartbeats();
        state = NodeState.RUNNING;
        recordAction("resumed", "was resumed");
        awaitListeners(listenerChange, "change the listeners of");
    }

    /** Makes the node refuse new connections and close the present ones, also after a restart. */
    public synchronized void refuseConnections() {
        reportHit();
        refuse(true, "refuse the connections of");
        recordAction(Action.REFUSE_CONNECTIONS, "refuses connections", "refuses connections");
    }

    public synchronized void acceptConnections() {
        refuse(false, "take connections again at");
        claims.clear(FaultClaims.LISTENERS);
        recordAction("takes connections", "accepts connections again");
    }

    private void refuse(boolean isRefused, String what) {
        require(Capability.REQUEST_FAULTS);
        changeListeners(control.requestFaults().refuse(id, isRefused), what);
    }

    /** Makes the node stop listening on some ports, also after a restart. Its connections stay open. */
    public synchronized void yieldPorts(Set<Integer> ports) {
        if (state() == NodeState.PAUSED) {
            throw refused("drop the connects to", "resume it first, or pause it afterwards");
        }
        yielded.addAll(ports);
        changeListeners(control.requestFaults().yieldPorts(id, yielded), "take the ports of");
    }

    public synchronized boolean yields(int port) {
        return yielded.contains(port);
    }

    public synchronized void takePortsBack(Set<Integer> ports) {
        if (yielded.removeAll(ports)) {
            changeListeners(control.requestFaults().yieldPorts(id, yielded), "give the ports back to");
        }
    }

    private void changeListeners(CompletableFuture<Void> change, String what) {
        if (state() == NodeState.PAUSED) {
            listenerChange = CompletableFuture.allOf(listenerChange, change);
        } else {
            awaitListeners(change, what);
        }
    }

    /** A node that has halted does not reply. Its next run gets the change. */
    private void awaitListeners(CompletableFuture<Void> change, String what) {
        Uninterrupted.run(
                () -> Outcome.awaitUnless(() -> !state().isUp(), change, timeout.toMillis(), what + " " + this));
    }

    /** Reads or changes the page cache of a replica. The node must run, because it manages the files. */
    public PageCacheReport pageCache(TopicPartition partition, PageCacheAction action) {
        require(Capability.PAGE_CACHE);
        if (state() != NodeState.RUNNING) {
            throw refused(
                    "reach the page cache of " + partition + " on",
                    state() == NodeState.PAUSED ? "resume it first" : "restart it first");
        }
        String task = action.name().toLowerCase(Locale.ROOT) + (action == PageCacheAction.LOOK ? " at" : "")
                + " the page cache of " + partition + " on " + this;
        try {
            Residencies cached =
                    Outcome.await(current.send(new ControlPageCache(partition, action)), timeout.toMillis(), task);
            return new PageCacheReport(id, partition, cached.files(), cached.areMeasured());
        } catch (ClusterException e) {
            if (e.getCause() instanceof UnsupportedOperationException) {
                throw new UnsupportedOperationException(e.getMessage(), e);
            }
            throw e;
        }
    }

    /**
     * Appends a batch without verifying the transaction with its coordinator, and returns the offset of the first
     * record.
     */
    public long appendUnverified(TopicPartition partition, ByteBuffer batch) {
        require(Capability.ORPHAN_TRANSACTIONS);
        return Outcome.await(
                current.send(new AppendUnverified(partition, batch)),
                timeout.toMillis(),
                "append to " + partition + " on " + this);
    }

    /** Starts the node for the first time. The result completes when it is ready. */
    public CompletableFuture<Void> begin() {
        return current.start();
    }

    /**
     * Marks the node as running after its first start.
     *
     * @param newListener is notified of what is done to the node from now on
     */
    public void serving(FaultListener newListener) {
        state = NodeState.RUNNING;
        listener = newListener;
    }

    /** Starts to take a snapshot. Returns null if the node cannot answer in its current state. */
    @Nullable
    CompletableFuture<NodeReport> beginSnapshot(TakeSnapshot wanted) {
        return state() == NodeState.RUNNING || state == NodeState.STARTING ? current.send(wanted) : null;
    }

    /** Returns the current run of the node. */
    public BackendNode current() {
        return current;
    }

    /** Ends the node when the cluster is closed: cleanly if the files are kept, otherwise as fast as possible. */
    public synchronized void close(boolean inGoodOrder) {
        releaseSession();
        endVanishedRun();
        if (state == NodeState.KILLED || state == NodeState.STOPPED) {
            return;
        }
        try {
            if (inGoodOrder && state() == NodeState.RUNNING) {
                await(current.shutdown(), "stop");
            }
        } finally {
            current.kill();
            state = NodeState.STOPPED;
        }
    }

    private void require(Capability capability) {
        if (!control.capabilities().contains(capability)) {
            throw new UnsupportedByBackendException(
                    control.name(), "Cannot use " + capability + " on " + this + ": " + control.describeCapabilities());
        }
    }

    private IllegalStateException refused(String fault, String remedy) {
        return new IllegalStateException("Cannot " + fault + " " + this + ": it is [" + state() + "]; " + remedy);
    }

    private void await(CompletableFuture<Void> done, String what) {
        Outcome.await(done, timeout.toMillis(), what + " " + this);
    }

    /** Returns for example {@code broker 2}. */
    @Override
    public String toString() {
        return (broker ? "broker " : "controller ") + id;
    }
}
