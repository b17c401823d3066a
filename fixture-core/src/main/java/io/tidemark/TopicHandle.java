package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.internal.support.names.MissingName;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Gives access to the state and the records of a topic. Each call requests the current state from the brokers. The
 * topic need not exist. Thread-safe.
 *
 * <pre>{@code
 * TopicHandle orders = cluster.topic("orders");
 * assertThat(orders.partition(0)).hasLeader(1);
 * }</pre>
 */
@ApiStatus.Stable
public final class TopicHandle {
    private final Cluster cluster;
    private final String name;

    TopicHandle(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
    }

    /** Returns the cluster of the topic. */
    public Cluster cluster() {
        return cluster;
    }

    public String name() {
        return name;
    }

    /** Returns true if the topic exists according to the newest metadata of the cluster. */
    public boolean exists() {
        // Unlike hasTopic, this throws if no node answers.
        return cluster.members().view(name, 0).partitionOrNull(name, 0) != null;
    }

    /**
     * Returns true if the topic was deleted after the given metadata offset. A node that merely lags behind does not
     * count.
     *
     * @param metadataOffset the {@link PartitionState#metadataOffset()} at which the topic existed
     */
    public boolean isDeletedSince(long metadataOffset) {
        return cluster.members().viewOfMetadata().isDeletedSince(metadataOffset, name);
    }

    /** Returns a handle for a partition. The partition need not exist. */
    public PartitionHandle partition(int partition) {
        return cluster.partition(name, partition);
    }

    /**
     * Returns handles for all partitions, in order.
     *
     * @throws IllegalArgumentException if the topic does not exist
     */
    public List<PartitionHandle> partitions() {
        int count = snapshot().size();
        return IntStream.range(0, count).mapToObj(this::partition).toList();
    }

    /**
     * Returns the current state of all partitions, in order.
     *
     * @throws IllegalArgumentException if the topic does not exist
     */
    public List<PartitionState> snapshot() {
        List<PartitionState> states = states(cluster.settling().await(Selection.topic(name)));
        if (states.isEmpty()) {
            throw new IllegalArgumentException("Topic [" + name + "] does not exist; create it with"
                    + " cluster.createTopic(\"" + name + "\", topic -> {}). "
                    + new KnownNames("topics", cluster.topics()).insteadOf(name));
        }
        return states;
    }

    /**
     * Returns all committed records of the topic, partition by partition. They are read from the leaders' files.
     *
     * @throws IllegalStateException if a partition has no leader
     * @throws ClusterException if the records need more than half of the heap; {@link #forEachRecord} has no limit
     */
    public List<ReplicaRecord> committedRecords() {
        return readableRecords(false);
    }

    /**
     * Returns the records that a consumer with {@code isolation.level=read_committed} can read, partition by partition.
     * They are read from the leaders' files.
     *
     * @throws IllegalStateException if a partition has no leader
     * @throws ClusterException if the records need more than half of the heap; {@link #forEachRecord} has no limit
     */
    public List<ReplicaRecord> readCommittedRecords() {
        return readableRecords(true);
    }

    private List<ReplicaRecord> readableRecords(boolean readCommitted) {
        List<ReplicaRecord> records = new ArrayList<>();
        HeapBudget budget = new HeapBudget("The records of " + name, "Read them one by one with forEachRecord");
        logs(readCommitted).forEach(log -> records.addAll(log.records().toList(budget)));
        return Collections.unmodifiableList(records);
    }

    /**
     * Passes on the records of {@link #readCommittedRecords()} or {@link #committedRecords()} one by one, each with the number of
     * its partition, so the topic may be larger than the heap.
     *
     * @return the state in which the partitions were read
     * @throws IllegalStateException if a partition has no leader
     */
    public List<PartitionState> forEachRecord(boolean readCommitted, ObjIntConsumer<ReplicaRecord> action) {
        List<ReadableLog> logs = logs(readCommitted);
        for (ReadableLog log : logs) {
            log.records().forEach(record -> action.accept(record, log.state().partition()));
        }
        return logs.stream().map(ReadableLog::state).toList();
    }

    List<ReadableLog> logs(boolean readCommitted) {
        ClusterWork.localClients(cluster).noteUse(name);
        return snapshot().stream()
                .map(state -> new ReadableLog(
                        state, new PartitionHandle(cluster, name, state.partition()).readable(state, readCommitted)))
                .toList();
    }

    /**
     * Waits until every running broker knows the topic, and every partition has its full ISR and a leader that is
     * ready.
     *
     * @throws ClusterException if this does not happen in time; the message says what is missing
     */
    public void awaitSettled(Duration timeout) {
        List<Integer> running = cluster.members().runningBrokerIds();
        MissingName itself =
                new MissingName("the topic itself", name, () -> new KnownNames("topics", cluster.topics()));
        Readiness.awaitNothing(
                cluster.members(),
                () -> exists() ? Readiness.missing(cluster.view(), running, List.of(name)) : List.of(itself),
                "Topic " + name + " is not settled",
                Deadline.capped(timeout).toMillis());
    }

    private List<PartitionState> states(ClusterView view) {
        return view.partitionOrNull(name, 0) == null ? List.of() : view.partitionsOf(name);
    }

    /** Returns the name of the topic, so that a handle can be used in place of a name in texts. */
    @Override
    public String toString() {
        return name;
    }
}
