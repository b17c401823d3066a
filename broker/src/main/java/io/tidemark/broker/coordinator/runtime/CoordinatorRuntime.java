package io.tidemark.broker.coordinator.runtime;

import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorLog;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.coordinator.TransactionalWriter;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.protocol.CoordinatorRecordTypes;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.TransactionMarker;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the shards of one internal topic on this node. It has to be added to the listeners of the node's metadata.
 *
 * @param <S> the kind of shard
 */
public final class CoordinatorRuntime<S extends CoordinatorShard> implements MetadataListener {
    private final String topic;
    private final IntFunction<S> shards;
    private final CoordinatorLog log;
    private final ShardHost.ShardContext surroundings;
    private final SortedMap<Integer, ShardHost<S>> hosts = new TreeMap<>();
    private ShardObserver<S> observer = new ShardObserver<>() {};
    private MetadataImage image = MetadataImage.EMPTY;

    /**
     * @param topic the internal topic
     * @param shards creates the empty shard of a partition
     * @param runningTimeMs returns the milliseconds since some fixed moment, without the time in which this node was
     *     stalled
     */
    public CoordinatorRuntime(
            Topic topic,
            IntFunction<S> shards,
            CoordinatorLog log,
            Loop loop,
            Clock clock,
            LongSupplier runningTimeMs) {
        this.topic = topic.name();
        this.shards = shards;
        this.log = log;
        this.surroundings = new ShardHost.ShardContext(topic, log, loop, clock, runningTimeMs, () -> image);
    }

    /**
     * The internal topic of a coordinator.
     *
     * @param name the topic's name
     * @param recordTypes the types of its records
     * @param commitTimeoutMs the commit timeout for records that a shard writes at a deadline, without a request
     * @param loadBufferBytes the number of bytes to read at a time while a shard loads
     * @param compression the codec after which the records of a request must fit {@code max.message.bytes}
     */
    public record Topic(
            String name,
            CoordinatorRecordTypes recordTypes,
            long commitTimeoutMs,
            int loadBufferBytes,
            CompressionType compression) {
        public Topic(String name, CoordinatorRecordTypes recordTypes, long commitTimeoutMs, int loadBufferBytes) {
            this(name, recordTypes, commitTimeoutMs, loadBufferBytes, CompressionType.NONE);
        }
    }

    /** Starts to load and unload shards as this node gains and loses the leadership of their partitions. */
    public void start() {
        log.listen(topic, new Leaderships());
        surroundings.loop().onClockPush(() -> List.copyOf(hosts.values()).forEach(ShardHost::onClockPush));
    }

    /** Like {@link #start()}, with an observer that carries out the shards' effects. */
    public void start(ShardObserver<S> newObserver) {
        observer = newObserver;
        start();
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage newImage) {
        image = newImage;
        List.copyOf(hosts.values()).forEach(host -> host.onMetadata(delta, newImage));
    }

    private final class Leaderships implements CoordinatorLog.Listener {
        @Override
        public void onLeader(int partition, int leaderEpoch) {
            // In a higher epoch the log is loaded again, since records appended in the old one may not have survived.
            unload(partition);
            ShardHost<S> host = new ShardHost<>(
                    new TopicPartition(topic, partition), leaderEpoch, shards.apply(partition), surroundings, observer);
            hosts.put(partition, host);
            host.load();
        }

        @Override
        public void onNotLeader(int partition) {
            unload(partition);
        }

        @Override
        public void onHighWatermark(int partition, long highWatermark) {
            ShardHost<S> host = hosts.get(partition);
            if (host != null) {
                host.onHighWatermark(highWatermark);
            }
        }

        private void unload(int partition) {
            ShardHost<S> host = hosts.remove(partition);
            if (host != null) {
                host.unload();
                observer.onGone(partition);
            }
        }
    }

    /** Returns the name of the internal topic. */
    public String topic() {
        return topic;
    }

    /** Returns the partitions whose shards this node runs or loads. */
    public List<Integer> partitions() {
        return new ArrayList<>(hosts.keySet());
    }

    /**
     * Returns true if the partition belongs to this topic and its shard is not yet loaded in the given leader epoch.
     */
    public boolean isLoading(TopicPartition partition, int leaderEpoch) {
        if (!partition.topic().equals(topic)) {
            return false;
        }
        ShardHost<S> host = hosts.get(partition.partition());
        return host == null || host.leaderEpoch() != leaderEpoch || host.isLoading();
    }

    /**
     * Runs an operation on a shard, appends and replays the records that it returns, and replies when they are
     * committed. If it returns no records, the reply waits until all earlier records of the shard are committed.
     *
     * @param timeoutMs the time to wait for the commit; after it, the completion receives COORDINATOR_NOT_AVAILABLE
     */
    public <R> void write(int partition, long timeoutMs, WriteOperation<S, R> operation, Completion<R> completion) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            completion.onError(fault(partition));
        } else {
            host.write(timeoutMs, null, operation, completion);
        }
    }

    /**
     * Like {@link #write}, but if the ISR is smaller than {@code min.insync.replicas}, nothing is appended and the
     * completion receives COORDINATOR_NOT_AVAILABLE at once instead of after the timeout.
     */
    public <R> void writeInSync(
            int partition, long timeoutMs, WriteOperation<S, R> operation, Completion<R> completion) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            completion.onError(fault(partition));
        } else {
            host.writeInSync(timeoutMs, operation, completion);
        }
    }

    /**
     * Like {@link #write}, but as part of a producer's transaction: the records take effect when it is committed.
     *
     * @param writer the producer. The operation fails with INVALID_TXN_STATE if its transaction does not include this
     *     partition, and with INVALID_PRODUCER_EPOCH if the producer is fenced
     */
    public <R> void writeInTransaction(
            int partition,
            long timeoutMs,
            TransactionalWriter writer,
            WriteOperation<S, R> operation,
            Completion<R> completion) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            completion.onError(fault(partition));
        } else {
            host.write(timeoutMs, writer, operation, completion);
        }
    }

    /**
     * Ends a producer's transaction in a partition.
     *
     * @param timeoutMs the time to wait for the commit; after it, the outcome is COORDINATOR_NOT_AVAILABLE
     * @param outcome called once, with NONE when the marker is committed, else with the error
     */
    public void endTransaction(int partition, TransactionMarker marker, long timeoutMs, Consumer<ErrorCode> outcome) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            outcome.accept(fault(partition));
        } else {
            host.endTransaction(marker, timeoutMs, outcome::accept);
        }
    }

    /**
     * Like {@link #write}, for an operation that may answer several waiting requests, or leave its own request waiting.
     * All answers are sent when the records are committed, or fail together.
     *
     * @param notRun called with the error if the operation could not run
     */
    public void writeWithAnswers(
            int partition, long timeoutMs, WriteOperation<S, List<Answer<?>>> operation, Consumer<ErrorCode> notRun) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            notRun.accept(fault(partition));
        } else if (!host.writeWithAnswers(timeoutMs, operation)) {
            notRun.accept(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    /**
     * Reads from a shard without waiting for a commit. The result may include uncommitted state if the shard exposes
     * it.
     */
    public <R> void read(int partition, ReadOperation<S, R> operation, Completion<R> completion) {
        ShardHost<S> host = active(partition);
        if (host == null) {
            completion.onError(fault(partition));
        } else {
            host.read(operation, completion);
        }
    }

    private @Nullable ShardHost<S> active(int partition) {
        ShardHost<S> host = hosts.get(partition);
        return host != null && host.isActive() ? host : null;
    }

    /** Returns the error for requests to a shard that is not active, or NONE if it is. */
    private ErrorCode fault(int partition) {
        ShardHost<S> host = hosts.get(partition);
        if (host == null || host.hasFailed()) {
            return ErrorCode.NOT_COORDINATOR;
        }
        return host.isActive() ? ErrorCode.NONE : ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
    }

    /** An operation that may change a shard's state through records. */
    @FunctionalInterface
    public interface WriteOperation<S, R> {
        CommandResult<CoordinatorRecord, R> decide(S shard, long nowMs);
    }

    /** An operation that reads a shard and does not change its logged state. */
    @FunctionalInterface
    public interface ReadOperation<S, R> {
        R ask(S shard, long nowMs);
    }
}
