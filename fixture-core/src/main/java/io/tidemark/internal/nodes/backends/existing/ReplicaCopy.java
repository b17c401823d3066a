package io.tidemark.internal.nodes.backends.existing;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.disk.BusyFiles;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchRequest.FetchPartition;
import io.tidemark.broker.protocol.message.FetchRequest.FetchTopic;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;

/**
 * Fetches the records of a replica up to its high watermark into a segment file, where assertions read them. Of a long
 * log, only the newest records are copied.
 */
final class ReplicaCopy {
    /** The most offsets that are copied, because a cluster that others use may have partitions of any size. */
    private static final long MOST_OFFSETS = 100_000;

    private static final int MAX_BYTES = 16 * 1024 * 1024;
    private static final int NO_SESSION = -1;

    private ReplicaCopy() {}

    /** @param folder receives the file, which replaces an earlier copy */
    static void write(NodeClient broker, ReplicaSnapshot replica, Path folder) throws IOException {
        Files.createDirectories(folder);
        Path copy = Files.createTempFile(folder, "copy", ".part");
        long offset = Math.max(replica.logStartOffset(), replica.highWatermark() - MOST_OFFSETS);
        Path segment = folder.resolve(String.format(Locale.ROOT, "%020d.log", 0));
        try (OutputStream out = Files.newOutputStream(copy)) {
            while (offset < replica.highWatermark()) {
                ByteBuf batches = fetch(broker, replica, offset);
                long next = offset;
                for (RecordBatch batch : RecordBatches.of(batches.slice())) {
                    batches.readBytes(out, batch.sizeInBytes());
                    next = batch.nextOffset();
                }
                if (next == offset) {
                    break;
                }
                offset = next;
            }
        }
        BusyFiles.retry(() -> Files.move(copy, segment, StandardCopyOption.REPLACE_EXISTING));
    }

    private static ByteBuf fetch(NodeClient broker, ReplicaSnapshot replica, long offset) throws IOException {
        FetchRequest request = new FetchRequest()
                .setMaxWaitMs(0)
                .setMinBytes(0)
                .setMaxBytes(MAX_BYTES)
                .setSessionEpoch(NO_SESSION)
                .setTopics(List.of(new FetchTopic()
                        .setTopicId(replica.topicId())
                        .setPartitions(List.of(new FetchPartition()
                                .setPartition(replica.topicPartition().partition())
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(MAX_BYTES)))));
        FetchResponse.PartitionData fetched = broker.ask(request, FetchResponse.class)
                .responses()
                .get(0)
                .partitions()
                .get(0);
        Records records = fetched.records();
        if (fetched.errorCode() != ErrorCode.NONE.code() || records == null) {
            throw new IOException("cannot fetch the records of " + replica.topicPartition() + " from offset " + offset
                    + ": " + ErrorCode.forCode(fetched.errorCode()));
        }
        return records.toByteBuf();
    }
}
