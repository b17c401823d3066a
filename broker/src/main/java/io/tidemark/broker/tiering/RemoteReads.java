package io.tidemark.broker.tiering;

import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.log.LogReader;
import io.tidemark.broker.log.LogSlice;
import io.tidemark.broker.log.OffsetOutOfRangeException;
import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.log.remote.RemoteLog;
import io.tidemark.broker.log.remote.RemoteLog.Span;
import io.tidemark.broker.log.remote.RemoteSlice;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.PartitionRead;
import io.tidemark.broker.replication.Reader;
import io.tidemark.broker.time.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Reads the remote records of one replica. A load may outlast its fetch: the consumer's next fetch from the same offset
 * takes the result. Each result is used once, so no cache hides a failure of the store.
 */
final class RemoteReads {
    private static final int LOAD_BYTES = 1024 * 1024;
    private static final int MAX_LOADS = 32;
    private static final long KEEP_MS = 5_000;

    private final TieringContext with;
    private final HostedPartition partition;
    private final Supplier<RemoteLog> remote;
    private final Loop loop;
    private final TierTask task;
    private final Map<Key, CompletableFuture<Loaded>> loads = new HashMap<>();
    private final Map<Key, Loop.Timer> expiries = new HashMap<>();

    private record Key(long offset, boolean isReadCommitted, int leaderEpoch) {}

    private record Loaded(RemoteSlice records, List<AbortedTransaction> aborted) {}

    RemoteReads(TieringContext with, HostedPartition partition, Supplier<RemoteLog> remote) {
        this.with = with;
        this.partition = partition;
        this.remote = remote;
        this.loop = with.doors().loop();
        this.task = new TierTask(loop);
    }

    String problem() {
        return task.problem();
    }

    boolean load(Reader.Consumer reader, long offset) {
        Key key = new Key(offset, reader.isReadCommitted(), partition.leaderEpoch());
        CompletableFuture<Loaded> known = loads.get(key);
        long bound = partition.reader().endOffset(reader);
        if (known == null && offset < bound && loads.size() < MAX_LOADS) {
            CompletableFuture<Loaded> started = start(with.calls(), offset, bound, reader.isReadCommitted());
            loads.put(key, started);
            started.whenComplete(
                    (loaded, failure) -> expiries.put(key, loop.scheduleTimeout(KEEP_MS, () -> forget(key))));
            started.whenComplete((loaded, failure) -> loop.execute(() -> {
                task.onOutcome(failure);
                partition.onTiersChanged();
            }));
        }
        return known != null && known.isDone();
    }

    PartitionRead take(Reader.Consumer reader, long offset, int maxBytes, boolean minOneBatch) {
        Key key = new Key(offset, reader.isReadCommitted(), partition.leaderEpoch());
        CompletableFuture<Loaded> done = load(reader, offset) ? loads.get(key) : null;
        if (done == null) {
            return partition.reader().readNothing();
        }
        if (done.isCompletedExceptionally()) {
            forget(key);
            return PartitionRead.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
        Loaded loaded = done.join();
        RemoteSlice records = loaded.records().limit(maxBytes, minOneBatch);
        if (!records.isEmpty() || minOneBatch) {
            forget(key);
        }
        long end = records.endOffset();
        return new PartitionRead(
                ErrorCode.NONE,
                partition.highWatermark(),
                partition.lastStableOffset(),
                partition.logStartOffset(),
                records,
                loaded.aborted().stream()
                        .filter(aborted -> aborted.lastOffset() >= offset && aborted.firstOffset() < end)
                        .toList(),
                null);
    }

    private void forget(Key key) {
        loads.remove(key);
        Loop.Timer expiry = expiries.remove(key);
        if (expiry != null) {
            expiry.cancel();
        }
    }

    /** Reads batches without the faults that a test has injected. */
    CompletableFuture<ByteBuffer> inspect(long offset) {
        return start(with.calls().direct(), offset, Long.MAX_VALUE, false)
                .thenApply(loaded -> loaded.records().batches().nioBuffer());
    }

    private CompletableFuture<Loaded> start(StoreCalls calls, long offset, long bound, boolean isReadCommitted) {
        List<Span> spans = remote.get().from(offset);
        if (spans.isEmpty() || spans.getFirst().startOffset() > offset) {
            return CompletableFuture.failedFuture(
                    new IOException("No remote segment has offset " + offset + " of " + partition.topicPartition()));
        }
        Span first = spans.getFirst();
        // The marker of a transaction may be in any later segment, in either tier.
        List<AbortedTransaction> local = partition.log().localTier().abortedTransactions(offset, first.endOffset());
        CompletableFuture<Loaded> read = calls.run(Operation.READ, first.segment(), () -> {
            RemoteSlice records =
                    calls.reader().read(first.segment(), offset, Math.min(bound, first.endOffset()), LOAD_BYTES);
            SortedSet<AbortedTransaction> aborted =
                    new TreeSet<>(Comparator.comparingLong(AbortedTransaction::lastOffset));
            if (isReadCommitted) {
                aborted.addAll(local);
                aborted.addAll(calls.reader().abortedTransactions(spans, records.endOffset()));
            }
            return new Loaded(records, List.copyOf(aborted));
        });
        return read.thenCompose(loaded -> loaded.records().isEmpty() && first.endOffset() < bound
                ? afterGap(calls, first.endOffset(), bound, isReadCommitted)
                : read);
    }

    /** Continues in the next segment. A segment may end with a gap if its topic was compacted before it was tiered. */
    private CompletableFuture<Loaded> afterGap(StoreCalls calls, long offset, long bound, boolean isReadCommitted) {
        if (offset < partition.log().localStartOffset()) {
            return start(calls, offset, bound, isReadCommitted);
        }
        try {
            LogReader local = partition.log().reader();
            LogSlice slice = local.read(offset, 1, bound, true);
            return CompletableFuture.completedFuture(new Loaded(
                    new RemoteSlice(slice.toByteBuf()),
                    isReadCommitted ? local.abortedTransactions(offset, slice) : List.of()));
        } catch (IOException | CorruptBatchException | OffsetOutOfRangeException e) {
            return unreadable(e);
        }
    }

    private <T> CompletableFuture<T> unreadable(Exception cause) {
        return CompletableFuture.failedFuture(new IOException("Cannot read " + partition.log() + ": " + cause, cause));
    }

    void offsetForTimestamp(long timestamp, long timeoutMs, BiConsumer<ErrorCode, Optional<TimestampedOffset>> done) {
        CompletableFuture<Optional<TimestampedOffset>> search = search(timestamp, partition.logStartOffset());
        Loop.Timer timeout = loop.scheduleTimeout(
                timeoutMs > 0 ? timeoutMs : with.settings().get().listOffsetsTimeoutMs(), () -> search.cancel(false));
        search.whenComplete((found, failure) -> loop.execute(() -> {
            timeout.cancel();
            if (search.isCancelled()) {
                done.accept(ErrorCode.REQUEST_TIMED_OUT, Optional.empty());
                return;
            }
            task.onOutcome(failure);
            done.accept(
                    failure == null ? ErrorCode.NONE : ErrorCode.UNKNOWN_SERVER_ERROR,
                    failure == null ? found : Optional.empty());
        }));
    }

    private CompletableFuture<Optional<TimestampedOffset>> search(long timestamp, long fromOffset) {
        for (Span span : remote.get().from(fromOffset)) {
            if (span.segment().maxTimestampMs() >= timestamp
                    && span.startOffset() < partition.log().localStartOffset()) {
                return with.calls()
                        .run(
                                Operation.READ,
                                span.segment(),
                                () -> with.calls().reader().offsetForTimestamp(span, timestamp))
                        .thenCompose(found -> found.isPresent() || !with.hosts(partition)
                                ? CompletableFuture.completedFuture(found)
                                : search(timestamp, span.endOffset()));
            }
        }
        try {
            return CompletableFuture.completedFuture(
                    Optional.ofNullable(partition.log().reader().offsetForTimestamp(timestamp)));
        } catch (IOException | CorruptBatchException e) {
            return unreadable(e);
        }
    }
}
