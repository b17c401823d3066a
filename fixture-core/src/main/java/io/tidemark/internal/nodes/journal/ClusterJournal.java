package io.tidemark.internal.nodes.journal;

import io.tidemark.broker.faults.event.NodeEvent.ClientConnected;
import io.tidemark.broker.faults.event.NodeEvent.ClientDisconnected;
import io.tidemark.broker.faults.event.NodeEvent.ClientMessage;
import io.tidemark.broker.faults.event.NodeEvent.ClientRefused;
import io.tidemark.broker.faults.event.NodeEvent.Journaled;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import io.tidemark.broker.faults.event.NodeEvent.MetricsPushed;
import io.tidemark.broker.faults.event.NodeEvent.RecordsRemoved;
import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.logged.ErrorBook;
import io.tidemark.internal.content.logged.LogTap;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaHistory.Moment;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records what the nodes of a cluster report about themselves. It uses a few megabytes of memory at most. Thread-safe.
 *
 * <pre>{@code
 * ClusterJournal journal = new ClusterJournal(System::currentTimeMillis);
 * journal.add(2, new NodeEvent.ClientConnected("producer-1"));
 * }</pre>
 */
public final class ClusterJournal {
    private static final int MOST_REPLICAS = 300;
    private static final int MOST_ENTRIES = 1_000;
    private static final int LONGEST_LINE = 400;
    private static final short ACKS_ALL = -1;

    /** They take 4 MiB. */
    private static final int MOST_HIGH_WATERMARKS = 262_144;

    /** They take 3 MiB. */
    private static final int MAX_PROGRESS_STEPS = 131_072;

    /** The class that logs the errors of plugins, and nothing else. */
    private static final String OF_PLUGINS = "PluginCalls";

    private final LongSupplier clockMs;
    private final List<Runnable> deliveryListeners = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<String, String>> writeListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Object>> commitListeners = new CopyOnWriteArrayList<>();
    private final AccountKeeper account;
    private final ErrorBook errors = new ErrorBook();
    private final LogEnds logEnds = new LogEnds();
    /** By partition and broker id. */
    private final Map<TopicPartition, Map<Integer, ReplicaTrack>> tracks = new TreeMap<>();

    private int trackCount;
    private final Map<TopicIdPartition, PartitionProgress> progress = new ConcurrentHashMap<>();
    private final AtomicInteger progressBudget = new AtomicInteger(MAX_PROGRESS_STEPS);
    private final Map<TopicPartition, HighWatermarks> highWatermarks = new ConcurrentHashMap<>();
    private final AtomicInteger highWatermarkBudget = new AtomicInteger(MOST_HIGH_WATERMARKS);
    private final Deque<JournalEntry> connections = new ArrayDeque<>();
    private final Deque<JournalEntry> lines = new ArrayDeque<>();
    private final Deque<JournalEntry> refusals = new ArrayDeque<>();
    private final Map<Kind, Long> dropped = new EnumMap<>(Kind.class);
    private final SortedSet<String> clients = new TreeSet<>();
    /** The metrics that clients have pushed, by the client's id. */
    private final Map<String, SortedMap<String, Double>> metrics = new TreeMap<>();

    private final ConnectionBook connectionBook = new ConnectionBook();
    private volatile Consumer<Mistake> pluginErrors = error -> {};

    /** @param clockMs returns the time of the cluster's clock in milliseconds since 1970 */
    public ClusterJournal(LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.account = new AccountKeeper(clockMs);
    }

    /** Sets what gets each {@link Error} that a plugin throws in a node. */
    public void onPluginError(Consumer<Mistake> listener) {
        pluginErrors = listener;
    }

    public AccountKeeper account() {
        return account;
    }

    /** Returns the errors that the applications of the cluster have logged. */
    public ErrorBook errors() {
        return errors;
    }

    /** Returns those that get the topic and the client id of each write before the account does, in the thread that reports it. */
    public List<BiConsumer<String, String>> writeListeners() {
        return writeListeners;
    }

    /** Returns those that get the group and the offsets of each commit after the account, in the thread that reports it. */
    public List<Consumer<Object>> commitListeners() {
        return commitListeners;
    }

    /** Returns those that run before a consumer gets records. */
    public List<Runnable> deliveryListeners() {
        return deliveryListeners;
    }

    private static boolean hasRecords(FetchResponse fetch) {
        return fetch.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(data -> data.records() instanceof BufferRecords records && records.sizeInBytes() > 0);
    }

    private static Optional<Object> offsetsOf(ClientMessage message) {
        if (message.body() instanceof OffsetCommitRequest commit) {
            return Optional.of(List.of(commit.groupId(), commit.topics()));
        }
        return message.body() instanceof TxnOffsetCommitRequest commit
                ? Optional.of(List.of(commit.groupId(), commit.topics()))
                : Optional.empty();
    }

    public LogEnds logEnds() {
        return logEnds;
    }

    /** Records what a node reports. Replicas of internal topics have no history, nor do those after the first 300. */
    public void add(int nodeId, Journaled event) {
        if (event instanceof ReplicaChanged change) {
            addReplica(nodeId, change);
        } else if (event instanceof RecordsRemoved removed) {
            progressOf(new TopicIdPartition(removed.topicId(), removed.partition()))
                    .onRemoval(System.nanoTime());
        } else if (event instanceof ClientMessage message) {
            if (!writeListeners.isEmpty() && message.body() instanceof ProduceRequest produce) {
                account.topicsOf(produce)
                        .forEach(topic -> writeListeners.forEach(each -> each.accept(topic, message.clientId())));
            }
            if (!deliveryListeners.isEmpty() && message.body() instanceof FetchResponse fetch && hasRecords(fetch)) {
                deliveryListeners.forEach(Runnable::run);
            }
            account.add(nodeId, message);
            if (!commitListeners.isEmpty()) {
                offsetsOf(message).ifPresent(offsets -> commitListeners.forEach(each -> each.accept(offsets)));
            }
            if (message.body() instanceof ProduceRequest produce && produce.acks() != ACKS_ALL) {
                logEnds.onEarlyAnswer();
            }
        } else if (event instanceof LineLogged line) {
            addLine(nodeId, line.level(), line.source() + ": " + line.message());
            if (line.source().equals(OF_PLUGINS)) {
                pluginErrors.accept(new Mistake("plugin", line.message()));
            }
        } else if (event instanceof ClientRefused refused) {
            add(refusals, Kind.REFUSAL, nodeId, shortened(refused.message()), false, null);
        } else if (event instanceof MetricsPushed pushed) {
            addMetrics(nodeId, pushed);
        } else if (event instanceof ClientConnected client) {
            // An application configures its logging before it connects.
            LogTap.refresh();
            addClient(nodeId, client.clientId());
            add(connections, Kind.CONNECTION, nodeId, client.clientId() + " connects", false, client);
        } else if (event instanceof ClientDisconnected client) {
            connectionBook.onClose(nodeId, client.clientId());
            String cause = client.cause();
            add(
                    connections,
                    Kind.CONNECTION,
                    nodeId,
                    client.clientId() + (cause == null ? " is gone" : " is lost: " + cause),
                    false,
                    client);
        }
    }

    private synchronized void addMetrics(int nodeId, MetricsPushed pushed) {
        List<MetricPoint> points;
        try {
            points = MetricPoint.of(pushed.metrics());
        } catch (RuntimeException e) {
            String client = pushed.clientId();
            addLine(nodeId, "WARN", "client " + client + " has pushed metrics that cannot be read: " + e);
            return;
        }
        SortedMap<String, Double> ofClient = metrics.get(pushed.clientId());
        if (ofClient == null) {
            if (metrics.size() == MOST_ENTRIES) {
                return;
            }
            ofClient = new TreeMap<>();
            metrics.put(pushed.clientId(), ofClient);
        }
        for (MetricPoint point : points) {
            ofClient.merge(point.name(), point.value(), point.isIncrement() ? Double::sum : (before, now) -> now);
        }
    }

    /**
     * Returns the newest value of each metric that clients with this {@code client.id} have pushed to a broker. The
     * increments of counters are added up.
     */
    public synchronized SortedMap<String, Double> metrics(String clientId) {
        return new TreeMap<>(metrics.getOrDefault(clientId, new TreeMap<>()));
    }

    private void addReplica(int brokerId, ReplicaChanged change) {
        TopicPartition partition = change.partition();
        logEnds.onReplica(brokerId, partition, change.leads(), change.logEndOffset());
        if (change.leads()) {
            highWatermarks(partition).add(clockMs.getAsLong(), change.highWatermark());
            progressOf(new TopicIdPartition(change.topicId(), partition)).add(System.nanoTime(), change);
            if (change.logEndOffset() == 0) {
                account.onEmptyLog(partition);
                account.onTopic(change.topicId(), partition.topic());
            }
        }
        if (!partition.topic().startsWith("__")) {
            ReplicaTrack track = track(partition, brokerId);
            if (track != null) {
                track.add(new Moment(
                        clockMs.getAsLong(),
                        change.leads(),
                        change.logEndOffset(),
                        change.highWatermark(),
                        change.lastStableOffset()));
            }
        }
    }

    private synchronized @Nullable ReplicaTrack track(TopicPartition partition, int brokerId) {
        ReplicaTrack track = tracks.getOrDefault(partition, Map.of()).get(brokerId);
        if (track == null && trackCount < MOST_REPLICAS) {
            track = new ReplicaTrack();
            tracks.computeIfAbsent(partition, first -> new TreeMap<>()).put(brokerId, track);
            trackCount++;
        }
        return track;
    }

    private static String shortened(String line) {
        return line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line;
    }

    private synchronized void addClient(int nodeId, String client) {
        if (clients.size() < MOST_ENTRIES) {
            clients.add(client);
        }
        connectionBook.onOpen(nodeId, client);
    }

    public ConnectionBook connectionBook() {
        return connectionBook;
    }

    /** Records that a node has ended, and all its connections with it. */
    public synchronized void forgetConnections(int nodeId) {
        connectionBook.closeAll(nodeId);
        logEnds.forgetLeader(nodeId);
    }

    /** Returns the {@code client.id} of every client that has an open connection to a node. */
    public synchronized SortedSet<String> connectedClients() {
        return connectionBook.connectedClients();
    }

    /** Returns the {@code client.id} of every client that has connected, up to 1,000. */
    public synchronized SortedSet<String> clients() {
        return new TreeSet<>(clients);
    }

    private void addLine(int nodeId, String level, String text) {
        add(
                lines,
                Kind.LOG,
                nodeId,
                shortened(level + " " + text),
                level.equals("WARN") || level.equals("ERROR"),
                null);
    }

    private synchronized void add(
            Deque<JournalEntry> entries,
            Kind kind,
            int nodeId,
            String text,
            boolean isWarning,
            @Nullable Journaled connection) {
        if (entries.size() == MOST_ENTRIES) {
            entries.removeFirst();
            dropped.merge(kind, 1L, Long::sum);
        }
        entries.addLast(new JournalEntry(clockMs.getAsLong(), nodeId, text, isWarning, connection));
    }

    /** Removes all but the open connections, for example after a reset. */
    public synchronized void forgetHistories() {
        account.clear();
        errors.clear();
        logEnds.clear();
        tracks.clear();
        trackCount = 0;
        progress.clear();
        progressBudget.set(MAX_PROGRESS_STEPS);
        highWatermarks.clear();
        highWatermarkBudget.set(MOST_HIGH_WATERMARKS);
        metrics.clear();
        connections.clear();
        connectionBook.forgetClosed();
        lines.clear();
        refusals.clear();
        dropped.clear();
        clients.retainAll(connectedClients());
    }

    /** Returns the high watermarks that a partition has had, also one of an internal topic. */
    public HighWatermarks highWatermarks(TopicPartition partition) {
        return highWatermarks.computeIfAbsent(partition, key -> new HighWatermarks(highWatermarkBudget));
    }

    /** Returns how the offsets of a partition have risen so far, also those of an internal topic. */
    public ProgressHistory progress(TopicIdPartition partition) {
        return progressOf(partition).history();
    }

    /** Returns when records were last deleted from a partition, compacted away or lost, by {@link System#nanoTime}. */
    public OptionalLong lastRemovalNanos(TopicIdPartition partition) {
        return progressOf(partition).lastRemovalNanos();
    }

    private PartitionProgress progressOf(TopicIdPartition partition) {
        return progress.computeIfAbsent(partition, first -> new PartitionProgress(progressBudget));
    }

    /** Returns the histories of all replicas, sorted by topic, partition and broker. */
    public synchronized List<ReplicaHistory> histories() {
        List<ReplicaHistory> all = new ArrayList<>();
        tracks.forEach((partition, byBroker) -> byBroker.forEach((brokerId, track) ->
                all.add(new ReplicaHistory(partition.topic(), partition.partition(), brokerId, track.moments()))));
        return all;
    }

    /** Returns how many connections, lines and refusals are no longer kept. */
    public synchronized Map<Kind, Long> dropped() {
        return Map.copyOf(dropped);
    }

    /** Returns the newest 1,000 connections and disconnections of clients. */
    public synchronized List<JournalEntry> connections() {
        return List.copyOf(connections);
    }

    /** Returns the newest 1,000 lines that the nodes logged at INFO or above. */
    public synchronized List<JournalEntry> lines() {
        return List.copyOf(lines);
    }

    /** Returns the newest 1,000 sentences about what the nodes refused to clients: logins and operations. */
    public synchronized List<JournalEntry> refusals() {
        return List.copyOf(refusals);
    }
}
