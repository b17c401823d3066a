package io.tidemark.chaos.internal.suite.nearmiss;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.requests.ObservedMessage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records with the same key in two partitions of a topic, so that their order is not kept. The position of the near miss
 * counts the keys before this one.
 */
final class SplitKey extends RiskWatch {
    private static final int MOST_KEYS = 100_000;

    private final Map<Key, FirstWrite> firstWrites = new HashMap<>();
    private @Nullable Key withheld;
    private @Nullable NearMiss found;

    /** @param bytes a copy of the record's key */
    private record Key(String topic, ByteBuffer bytes) {
        static @Nullable Key of(TopicPartition partition, LogRecord record) {
            ByteBuf key = record.key();
            return key == null ? null : new Key(partition.topic(), ByteBuffer.wrap(ByteBufUtil.getBytes(key)));
        }

        @Override
        public String toString() {
            return RecordText.printed(bytes);
        }
    }

    private record FirstWrite(TopicPartition partition, int position) {}

    SplitKey(Cluster cluster) {
        super(cluster, ApiKey.PRODUCE, ApiKey.FETCH);
    }

    /** The account has only the first keys of a batch. */
    @Override
    boolean observesWrites() {
        return true;
    }

    @Override
    public Optional<NearMiss> nearMiss() {
        return Optional.ofNullable(found);
    }

    @Override
    void onMessage(ObservedMessage message) {
        if (message.body() instanceof ProduceRequest request) {
            forEachWritten(request, this::onWritten);
        } else if (message.body() instanceof FetchResponse response && withheld != null) {
            forEachFetched(response, this::onFetched);
        }
    }

    private void onWritten(TopicPartition partition, LogRecord record) {
        Key key = Key.of(partition, record);
        if (key == null || firstWrites.size() == MOST_KEYS) {
            return;
        }
        int position = firstWrites.size();
        FirstWrite first = firstWrites.putIfAbsent(key, new FirstWrite(partition, position));
        if (first == null && trial != null && trial.position() == position) {
            withheld = key;
            healLater(ClusterInternals.requests(cluster)
                    .partition(partition.topic(), partition.partition())
                    .withholdRecords());
        } else if (first != null && found == null && !first.partition().equals(partition)) {
            found = new NearMiss(
                    Risk.SPLIT_KEY,
                    first.position(),
                    "The producers of " + Subjects.stable(partition.topic()),
                    "The key [" + key + "] is in " + first.partition() + " and in " + partition
                            + ". Let all its producers choose the same partition");
        }
    }

    private void onFetched(TopicPartition partition, LogRecord record) {
        Key key = Key.of(partition, record);
        if (key != null
                && key.equals(withheld)
                && !Objects.requireNonNull(firstWrites.get(key)).partition().equals(partition)) {
            onLoss("one partition was slower, and a consumer got the later record before the earlier one");
        }
    }
}
