package io.tidemark.chaos.internal.suite.nearmiss;

import io.netty.buffer.Unpooled;
import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.account.CloseCall;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Looks for one {@link Risk} while a test runs. */
public abstract class RiskWatch implements AutoCloseable {
    final Cluster cluster;
    final When start;

    /** Null in the first run. */
    @Nullable
    Trial trial;

    private final ApiKey[] apis;
    private final Map<String, String> topicNames = new HashMap<>();
    private final List<RequestFault> faults = new ArrayList<>();
    private @Nullable AutoCloseable observer;

    /**
     * The second run.
     *
     * @param position that of the near miss
     * @param onLoss gets a description of the fault and of the loss that followed
     */
    public record Trial(long position, Consumer<String> onLoss) {}

    RiskWatch(Cluster cluster, ApiKey... apis) {
        this.cluster = cluster;
        this.apis = apis;
        this.start = ClusterAccount.now(cluster);
    }

    abstract void onMessage(ObservedMessage message);

    /** Returns true if the first run needs more of the writes than the account keeps, and so gets them as messages. */
    boolean observesWrites() {
        return false;
    }

    /** Begins the second run, which lasts until the result is closed. */
    AutoCloseable provoke() {
        return ClusterInternals.requests(cluster).on(apis).intercept(this::onMessage);
    }

    final RiskWatch begin(@Nullable Trial second) {
        trial = second;
        if (second != null) {
            observer = provoke();
        } else if (observesWrites()) {
            observer = ClusterInternals.requests(cluster).on(ApiKey.PRODUCE).observe(this::onMessage);
        }
        return this;
    }

    /** Returns the first near miss. Call it after {@link #close}. */
    public abstract Optional<NearMiss> nearMiss();

    final Optional<CloseCall> first(CloseCall.Type type) {
        return ClusterAccount.of(cluster).closeCalls().stream()
                .filter(call -> call.type() == type && start.isBefore(call.when()))
                .findFirst();
    }

    /** Returns the first close call if the client of a message has had it. A request is in the account before it is held. */
    final Optional<CloseCall> firstOf(ObservedMessage message, CloseCall.Type type) {
        return first(type).filter(call -> call.clientId().equals(message.clientId()));
    }

    final void onLoss(String description) {
        Objects.requireNonNull(trial).onLoss().accept(description);
    }

    /** Returns the name of a topic of which a message has either the name or the id. */
    final String topicName(String name, Uuid topicId) {
        if (!name.isEmpty()) {
            return name;
        }
        if (!topicNames.containsKey(topicId.toString())) {
            cluster.partitionsNow().forEach(partition -> topicNames.put(partition.topicId(), partition.topic()));
        }
        return topicNames.getOrDefault(topicId.toString(), topicId.toString());
    }

    final void healLater(RequestFault fault) {
        faults.add(fault);
    }

    private static void forEachRecord(@Nullable Records records, Consumer<LogRecord> listener) {
        try {
            for (RecordBatch batch : RecordBatches.of(records == null ? Unpooled.EMPTY_BUFFER : records.toByteBuf())) {
                if (!batch.isControl()) {
                    batch.records().forEach(listener);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Records in memory could not be read", e);
        }
    }

    /** Passes each record of a request to a listener, with its partition. */
    final void forEachWritten(ProduceRequest request, BiConsumer<TopicPartition, LogRecord> listener) {
        request.topicData()
                .forEach(topic -> topic.partitionData().forEach(data -> {
                    TopicPartition partition =
                            new TopicPartition(topicName(topic.name(), topic.topicId()), data.index());
                    forEachRecord(data.records(), record -> listener.accept(partition, record));
                }));
    }

    /** Passes each record of an answer to a listener, with its partition. */
    final void forEachFetched(FetchResponse response, BiConsumer<TopicPartition, LogRecord> listener) {
        response.responses()
                .forEach(topic -> topic.partitions().forEach(data -> {
                    TopicPartition partition =
                            new TopicPartition(topicName(topic.topic(), topic.topicId()), data.partitionIndex());
                    forEachRecord(data.records(), record -> listener.accept(partition, record));
                }));
    }

    @Override
    public final void close() {
        Closing closing = new Closing();
        if (observer != null) {
            closing.run(observer);
        }
        faults.forEach(closing::run);
        closing.rethrow("end the search for near misses");
    }
}
