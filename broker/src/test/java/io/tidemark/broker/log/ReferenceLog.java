package io.tidemark.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.xerial.snappy.SnappyError;

/** Apache Kafka's log of {@code orders-0}, with a clock that does not advance. */
final class ReferenceLog implements AutoCloseable {
    private static final short PRODUCE_VERSION = 13;

    private final BrokerTopicStats stats = new BrokerTopicStats(false);
    private final KafkaScheduler scheduler = new KafkaScheduler(1);
    private final UnifiedLog log;

    ReferenceLog(Path folder, Map<String, String> configs, long nowMs) throws IOException {
        scheduler.startup();
        log = UnifiedLog.create(
                Files.createDirectories(folder.resolve("orders-0")).toFile(),
                new LogConfig(new HashMap<>(configs)),
                0,
                0,
                scheduler,
                stats,
                new StoppedTime(nowMs),
                900_000,
                new ProducerStateManagerConfig(86_400_000, false),
                600_000,
                new LogDirFailureChannel(1),
                true,
                Optional.of(new Uuid(7, 77)));
    }

    /** Appends the bytes of a produce request, and returns the result with the batch that the log then contains. */
    AppendOutcome append(byte[] batch) throws IOException {
        MemoryRecords records = MemoryRecords.readableRecords(ByteBuffer.wrap(batch.clone()));
        long before = log.logEndOffset();
        try {
            ProduceRequest.validateRecords(PRODUCE_VERSION, records);
            LogAppendInfo info = log.appendAsLeader(records, 0);
            return AppendOutcome.appended(info.logAppendTime(), log.logEndOffset() - before, read(before));
        } catch (RecordValidationException e) {
            List<Integer> indexes =
                    e.recordErrors().stream().map(error -> error.batchIndex).toList();
            return AppendOutcome.refused(
                    Errors.forException(e.invalidException()).code(),
                    indexes,
                    e.invalidException().getMessage());
        } catch (RuntimeException | SnappyError e) {
            return AppendOutcome.refused(Errors.forException(e).code(), List.of(), e.toString());
        }
    }

    long logEndOffset() {
        return log.logEndOffset();
    }

    /** Returns the error code of a fetch and the number of bytes that it returns. */
    String fetch(long offset, int maxBytes) throws IOException {
        try {
            return "0, "
                    + log.read(offset, maxBytes, FetchIsolation.LOG_END, true)
                            .records
                            .sizeInBytes() + " bytes";
        } catch (RuntimeException e) {
            return String.valueOf(Errors.forException(e).code());
        }
    }

    private byte[] read(long offset) throws IOException {
        if (offset == log.logEndOffset()) {
            // A duplicate is not stored.
            return new byte[0];
        }

        FileRecords records = (FileRecords) log.read(offset, 1, FetchIsolation.LOG_END, true).records;
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
        records.readInto(bytes, 0);
        return bytes.array();
    }

    @Override
    public void close() {
        log.close();
        stats.close();
        try {
            scheduler.shutdown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record StoppedTime(long nowMs) implements Time {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }

        @Override
        public void sleep(long ms) {}
    }
}
