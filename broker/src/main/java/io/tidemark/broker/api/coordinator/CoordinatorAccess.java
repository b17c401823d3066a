package io.tidemark.broker.api.coordinator;

import io.tidemark.broker.api.CallbackCompletion;
import io.tidemark.broker.api.ResponseAggregator;
import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.coordinator.runtime.CoordinatorRuntime;
import io.tidemark.broker.coordinator.runtime.CoordinatorRuntime.ReadOperation;
import io.tidemark.broker.coordinator.runtime.CoordinatorRuntime.WriteOperation;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes operations to the coordinator of a group or of a transactional id. The coordinator is the shard of one
 * partition of an internal topic. If this broker does not run it, the operation fails with NOT_COORDINATOR.
 *
 * <p>In all methods, {@code key} is a group id or a transactional id. The reply or the error is passed on once, perhaps
 * later.
 *
 * @param <S> the kind of coordinator
 */
public final class CoordinatorAccess<S extends CoordinatorShard> {
    private final CoordinatorRuntime<S> runtime;
    private final Supplier<MetadataImage> image;
    private final int configuredPartitions;
    private final long commitTimeoutMs;

    /**
     * Creates the access.
     *
     * @param image supplies the newest metadata that this node has
     * @param configuredPartitions the number of partitions that the internal topic will have, used until it exists
     * @param commitTimeoutMs how long to wait until the records of an operation are committed
     */
    public CoordinatorAccess(
            CoordinatorRuntime<S> runtime,
            Supplier<MetadataImage> image,
            int configuredPartitions,
            long commitTimeoutMs) {
        this.runtime = runtime;
        this.image = image;
        this.configuredPartitions = configuredPartitions;
        this.commitTimeoutMs = commitTimeoutMs;
    }

    public CoordinatorRuntime<S> runtime() {
        return runtime;
    }

    public MetadataImage image() {
        return image.get();
    }

    public long commitTimeoutMs() {
        return commitTimeoutMs;
    }

    /** Returns whether this node leads the partition in that epoch but is still loading its coordinator. */
    public boolean isLoading(TopicPartition partition, int leaderEpoch) {
        return runtime.isLoading(partition, leaderEpoch);
    }

    /** Returns the partition of the internal topic that stores the key. */
    public int partitionOf(String key) {
        TopicImage topic = image().topics().topic(runtime.topic());
        return CoordinatorPartition.of(
                key, topic == null ? configuredPartitions : topic.partitions().size());
    }

    /** Like {@link CoordinatorRuntime#write}. */
    public <R> void write(String key, WriteOperation<S, R> operation, Consumer<R> reply, Consumer<ErrorCode> error) {
        runtime.write(partitionOf(key), commitTimeoutMs, operation, new CallbackCompletion<>(reply, error));
    }

    /** Like {@link CoordinatorRuntime#writeInSync}. */
    public <R> void writeInSync(
            String key, WriteOperation<S, R> operation, Consumer<R> reply, Consumer<ErrorCode> error) {
        runtime.writeInSync(partitionOf(key), commitTimeoutMs, operation, new CallbackCompletion<>(reply, error));
    }

    /** Like {@link CoordinatorRuntime#writeWithAnswers}. */
    public void writeWithAnswers(String key, WriteOperation<S, List<Answer<?>>> operation, Consumer<ErrorCode> notRun) {
        runtime.writeWithAnswers(partitionOf(key), commitTimeoutMs, operation, notRun);
    }

    /** Like {@link CoordinatorRuntime#read}. */
    public <R> void read(String key, ReadOperation<S, R> operation, Consumer<R> reply, Consumer<ErrorCode> error) {
        runtime.read(partitionOf(key), operation, new CallbackCompletion<>(reply, error));
    }

    /** Reads from all coordinators that this broker runs, and joins their replies. One error fails the whole read. */
    public <R> void readAll(ReadOperation<S, List<R>> operation, Consumer<List<R>> reply, Consumer<ErrorCode> error) {
        List<ErrorCode> errors = new ArrayList<>();
        ResponseAggregator.collect(
                runtime.partitions(),
                (Integer partition, Consumer<List<R>> answer) -> {
                    Consumer<ErrorCode> failed = code -> {
                        // A partition that has moved to another broker meanwhile is read there.
                        if (code != ErrorCode.NOT_COORDINATOR) {
                            errors.add(code);
                        }
                        answer.accept(List.of());
                    };
                    runtime.read(partition, operation, new CallbackCompletion<>(answer, failed));
                },
                answers -> {
                    if (errors.isEmpty()) {
                        List<R> all = new ArrayList<>();
                        answers.forEach(all::addAll);
                        reply.accept(all);
                    } else {
                        error.accept(errors.getFirst());
                    }
                });
    }
}
