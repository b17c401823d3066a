package io.tidemark.broker.api.share;

import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.log.BatchSlice;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.PartitionRead;
import io.tidemark.broker.replication.Reader;
import io.tidemark.broker.share.partition.AcquireLimit;
import io.tidemark.broker.share.partition.AcquiredRange;
import io.tidemark.broker.share.partition.FetchedBatch;
import io.tidemark.broker.share.partition.SharePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads records of a share partition and acquires them for a member.
 *
 * @param error NONE, or the reason why the partition could not be read
 * @param records the record batches with the acquired records; null if none were acquired
 * @param acquired the acquired records
 */
record ShareRead(ErrorCode error, @Nullable BatchSlice records, List<AcquiredRange> acquired) {
    private static final ShareRead NOTHING = new ShareRead(ErrorCode.NONE, null, List.of());

    static ShareRead failed(ErrorCode error) {
        return new ShareRead(error, null, List.of());
    }

    int sizeInBytes() {
        return records == null ? 0 : records.sizeInBytes();
    }

    int recordCount() {
        long count = 0;
        for (AcquiredRange range : acquired) {
            count += range.lastOffset() - range.firstOffset() + 1;
        }
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    /**
     * Returns how many bytes of records a member can read now, 0 if it can acquire none.
     *
     * @param enoughBytes the size from which on the exact number does not matter
     */
    static long availableBytes(LedSharePartition share, SharePartition deliveries, int enoughBytes) {
        long offset = deliveries.fetchOffset(share.settings().deliveries());
        FetchItem item = item(share.partition(), offset, enoughBytes);
        if (offset == SharePartition.NOTHING_TO_FETCH
                || !share.partition().reader().hasRecordsFor(reader(share), item)) {
            return 0;
        }
        // Remote records are delivered as soon as they are loaded, and are available once.
        return enoughBytes == 1 || share.partition().reader().isRemote(item)
                ? enoughBytes
                : share.partition()
                        .reader()
                        .read(reader(share), item, enoughBytes, true)
                        .sizeInBytes();
    }

    /**
     * Acquires records.
     *
     * @param maxBytes the maximum size of the record batches
     * @param minOneBatch whether to return the first batch even if it is larger
     */
    static ShareRead acquire(
            LedSharePartition share,
            SharePartition deliveries,
            String memberId,
            AcquireLimit limit,
            int maxBytes,
            boolean minOneBatch) {
        long offset = deliveries.fetchOffset(share.settings().deliveries());
        if (offset == SharePartition.NOTHING_TO_FETCH || limit.maxRecords() <= 0) {
            return NOTHING;
        }
        HostedPartition partition = share.partition();
        PartitionRead read =
                partition.reader().read(reader(share), item(partition, offset, maxBytes), maxBytes, minOneBatch);
        BatchSlice records = read.records();
        if (records == null || records.isEmpty()) {
            // The start offset can lie beyond the log end after an unclean election. Nothing can be read until then.
            // Members do not expect the error of a broker that is still reading its remote metadata.
            return read.error() == ErrorCode.OFFSET_OUT_OF_RANGE || read.error() == ErrorCode.REPLICA_NOT_AVAILABLE
                    ? NOTHING
                    : failed(read.error());
        }
        try {
            Batches batches = Batches.of(records, read.abortedTransactions());
            List<AcquiredRange> acquired = deliveries.acquire(
                    memberId, offset, batches.offsets, limit, share.settings().deliveries(), share.nowMs());
            share.armLockTimer();
            return acquired.isEmpty()
                    ? NOTHING
                    : new ShareRead(ErrorCode.NONE, batches.with(acquired, records), acquired);
        } catch (IOException e) {
            return failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    private static Reader reader(LedSharePartition share) {
        return new Reader.Consumer(share.settings().isReadCommitted(), false);
    }

    private static FetchItem item(HostedPartition partition, long offset, int maxBytes) {
        return new FetchItem(
                partition.id().topicId(),
                partition.id().topic(),
                partition.id().partition(),
                -1,
                offset,
                -1,
                -1,
                maxBytes,
                Long.MAX_VALUE);
    }

    /** The record batches of a slice, with the position after each. */
    private record Batches(List<FetchedBatch> offsets, List<Integer> endPositions) {
        static Batches of(BatchSlice records, List<AbortedTransaction> aborted) throws IOException {
            Batches batches = new Batches(new ArrayList<>(), new ArrayList<>());
            int[] position = {0};
            records.forEachHeader(header -> {
                position[0] += header.sizeInBytes();
                boolean isAborted = header.isTransactional()
                        && !header.isControl()
                        && isAborted(header.producerId(), header.baseOffset(), aborted);
                batches.offsets.add(new FetchedBatch(header.baseOffset(), header.lastOffset(), isAborted));
                batches.endPositions.add(position[0]);
            });
            return batches;
        }

        private static boolean isAborted(long producerId, long offset, List<AbortedTransaction> aborted) {
            return aborted.stream()
                    .anyMatch(transaction -> transaction.producerId() == producerId
                            && transaction.firstOffset() <= offset
                            && offset <= transaction.lastOffset());
        }

        /** Returns the part of the slice from the first to the last batch with acquired records. */
        BatchSlice with(List<AcquiredRange> acquired, BatchSlice records) {
            long first = acquired.getFirst().firstOffset();
            long last = acquired.getLast().lastOffset();
            int from = 0;
            int to = 0;
            for (int i = 0; i < offsets.size(); i++) {
                if (offsets.get(i).lastOffset() < first) {
                    from = endPositions.get(i);
                }
                if (offsets.get(i).firstOffset() <= last) {
                    to = endPositions.get(i);
                }
            }
            return records.part(from, to);
        }
    }
}
