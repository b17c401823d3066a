package io.tidemark.broker.tiering;

import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.log.LocalTier.Segment;
import io.tidemark.broker.log.LocalTier.SegmentFiles;
import io.tidemark.broker.log.directory.CheckpointFile;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteSegment.State;
import io.tidemark.broker.log.remote.RemoteSegment.Status;
import io.tidemark.broker.log.remote.RemoteStore;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Copies and deletes remote segments as a leader. Each operation is recorded before it starts and after it has finished. */
record SegmentTransfers(TieringContext with, HostedPartition partition, MetadataPartition metadata) {

    CompletableFuture<RemoteSegment> copy(Segment local) throws IOException {
        SegmentFiles files = partition.log().localTier().files(local);
        SortedMap<Integer, Long> epochStarts = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        partition.log().epochStarts().forEach((epoch, start) -> {
            if (start <= local.baseOffset()) {
                epochStarts.clear();
            }
            if (start < local.endOffset()) {
                epochStarts.put(epoch, Math.max(start, local.baseOffset()));
                lines.add(epoch + " " + start);
            }
        });
        RemoteSegment started = new RemoteSegment(
                partition.id(),
                Uuid.random(with.random()),
                local.baseOffset(),
                local.endOffset(),
                local.timestampMs(),
                local.sizeInBytes(),
                epochStarts,
                files.transactionIndex() != null,
                status(State.COPY_STARTED, null));
        int leaderEpoch = partition.leaderEpoch();
        return metadata.write(started)
                .thenCompose(written -> upload(started, files, CheckpointFile.format(lines)))
                .thenCompose(
                        custom -> finish(started.with(status(State.COPY_FINISHED, custom.orElse(null))), leaderEpoch));
    }

    private CompletableFuture<Optional<byte[]>> upload(RemoteSegment segment, SegmentFiles files, byte[] epochs) {
        return with.calls()
                .run(
                        Operation.COPY,
                        segment,
                        () -> Optional.ofNullable(with.calls().store().copy(segment, files, epochs)))
                // A store that is away could not delete the partial copy either (KAFKA-19981).
                .exceptionallyCompose(failure -> failure.getCause() instanceof RemoteStore.UnavailableException
                        ? CompletableFuture.failedFuture(failure)
                        : discard(segment, failure));
    }

    private CompletableFuture<RemoteSegment> finish(RemoteSegment copied, int leaderEpoch) {
        byte[] custom = copied.status().customMetadata();
        int maxBytes = with.settings().get().maxCustomMetadataBytes();
        if (custom != null && custom.length > maxBytes) {
            return discard(
                    copied,
                    new IOException("The store has returned " + custom.length + " bytes of metadata for " + copied
                            + "; expected at most " + maxBytes + " (remote.log.metadata.custom.metadata.max.bytes)"));
        }
        // The files of a replica that no longer leads may have changed during the copy.
        return with.hosts(partition) && partition.leaderEpoch() == leaderEpoch ? metadata.write(copied) : purge(copied);
    }

    private <T> CompletableFuture<T> discard(RemoteSegment segment, Throwable reason) {
        return purge(segment)
                .exceptionally(failure -> segment)
                .thenCompose(gone -> CompletableFuture.failedFuture(reason));
    }

    CompletableFuture<RemoteSegment> delete(RemoteSegment segment) {
        return record(segment, State.DELETE_STARTED).thenCompose(this::purge);
    }

    /** Deletes a segment that no replica reads. That works without {@code __remote_log_metadata}, which may be deleted too. */
    CompletableFuture<RemoteSegment> purge(RemoteSegment segment) {
        return with.calls()
                .run(Operation.DELETE, segment, () -> {
                    with.calls().store().delete(segment);
                    return segment;
                })
                .thenCompose(deleted -> record(deleted, State.DELETE_STARTED))
                .thenCompose(deleted -> record(deleted, State.DELETE_FINISHED));
    }

    private CompletableFuture<RemoteSegment> record(RemoteSegment segment, State state) {
        return segment.state() == state
                ? CompletableFuture.completedFuture(segment)
                : metadata.write(segment.with(status(state, segment.status().customMetadata())));
    }

    private Status status(State state, byte @Nullable [] customMetadata) {
        return new Status(state, with.partitions().brokerId(), with.nowMs(), customMetadata);
    }
}
