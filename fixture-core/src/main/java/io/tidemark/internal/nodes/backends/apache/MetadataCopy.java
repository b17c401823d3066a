package io.tidemark.internal.nodes.backends.apache;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.quorum.snapshot.SnapshotFiles;
import io.tidemark.broker.quorum.snapshot.SnapshotReader;
import io.tidemark.broker.raft.SnapshotId;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the metadata of a node from its copy of the metadata log, to which the node appends meanwhile. The copy may end
 * with records that are not committed or that the node has not applied, so the caller says how far to read. A former
 * leader of the quorum can also replace records that were read already; the log is then read again. Not thread-safe.
 */
final class MetadataCopy {
    private static final Pattern SEGMENT = Pattern.compile("(\\d{20})\\.log");

    private final Disk disk = FileSystemDisk.withoutForces();
    private final Path folder;
    private Place place = Place.START;

    /**
     * The metadata up to the end of a batch, and the position of that batch.
     *
     * @param segmentOffset the base offset of the segment
     * @param position the position in the segment at which the batch begins
     * @param batch its bytes; empty if no batch was read since the start of the log or since a snapshot
     */
    private record Place(MetadataImage image, long segmentOffset, long position, ByteBuf batch) {
        static final Place START = new Place(MetadataImage.EMPTY, 0, 0, Unpooled.EMPTY_BUFFER);

        /** Returns true if the segment still has the batch. By Raft's rules, it then has all batches before it too. */
        boolean isStartOf(ByteBuf bytes) {
            return ByteBufUtil.equals(batch, 0, bytes, 0, batch.readableBytes());
        }

        long endOffset() {
            return image.lastOffset() + 1;
        }

        Place after(Unread unread) {
            MetadataDelta delta = new MetadataDelta(image);
            replay(unread.batch(), delta);
            return new Place(
                    delta.apply(),
                    unread.segmentOffset(),
                    unread.position(),
                    unread.batch().bytes());
        }
    }

    private record Unread(RecordBatch batch, long segmentOffset, long position) {}

    /** @param folder the folder of the metadata log, which need not exist yet */
    MetadataCopy(Path folder) {
        this.folder = folder;
    }

    /** Returns the name of a topic, or null if the log has none with this id. */
    static @Nullable String topicName(Path folder, Uuid topicId) {
        try {
            TopicImage topic =
                    new MetadataCopy(folder).upTo(Long.MAX_VALUE).topics().topic(topicId);
            return topic == null ? null : topic.name();
        } catch (IOException e) {
            // The node has deleted a file meanwhile.
            return null;
        }
    }

    /** Returns the metadata up to an offset, exclusive, or less if the copy is shorter. */
    MetadataImage upTo(long committedOffset) throws IOException {
        return appliedBy(image -> false, committedOffset);
    }

    /**
     * Returns the newest metadata that agrees with what the node tells its clients. Records that clients do not notice,
     * such as configs, are only included up to the committed offset.
     *
     * @param agrees whether the node answers as if this was its metadata
     * @param committedOffset exclusive; too low if no active controller has reported it lately
     */
    MetadataImage appliedBy(Predicate<MetadataImage> agrees, long committedOffset) throws IOException {
        List<Unread> unread = unread();
        Place committed = place;
        Place applied = agrees.test(place.image()) ? place : null;
        Place next = place;
        for (Unread following : unread) {
            next = next.after(following);
            boolean isCommitted = next.endOffset() <= committedOffset;
            if (applied != null && !isCommitted) {
                break;
            }
            committed = isCommitted ? next : committed;
            applied = agrees.test(next.image()) ? next : applied;
        }
        place = applied == null ? committed : applied;
        return place.image();
    }

    private static void replay(RecordBatch batch, MetadataDelta delta) {
        int leaderEpoch = batch.partitionLeaderEpoch();
        if (batch.isControl()) {
            delta.advance(batch.lastOffset(), leaderEpoch);
            return;
        }
        for (LogRecord record : batch.records()) {
            delta.replay(
                    record.offset(),
                    leaderEpoch,
                    MetadataRecordSerde.read(Objects.requireNonNull(record.value()))
                            .message());
        }
    }

    /** Returns the complete batches after the current place. */
    private List<Unread> unread() throws IOException {
        List<Long> segments = segments();
        if (!segments.isEmpty() && !segments.contains(place.segmentOffset())) {
            place = Place.START;
        }
        if (!segments.isEmpty() && segments.getFirst() > place.endOffset()) {
            continueFromSnapshot(segments);
        }
        List<Unread> unread = new ArrayList<>();
        for (long segment : segments) {
            if (segment < place.segmentOffset()) {
                continue;
            }
            long position = segment == place.segmentOffset() ? place.position() : 0;
            ByteBuf bytes = read(segment, position);
            if (segment == place.segmentOffset() && !place.isStartOf(bytes)) {
                place = Place.START;
                return unread();
            }
            if (!addBatches(bytes, segment, position, unread)) {
                break;
            }
        }
        return unread;
    }

    /** Returns false at bytes that are no valid batch, because the node has replaced them during the read. */
    private boolean addBatches(ByteBuf bytes, long segment, long firstPosition, List<Unread> unread) {
        long position = firstPosition;
        try {
            for (RecordBatch batch : RecordBatches.of(bytes)) {
                if (!batch.isValid()) {
                    return false;
                }
                if (batch.baseOffset() >= place.endOffset()) {
                    unread.add(new Unread(batch, segment, position));
                }
                position += batch.sizeInBytes();
            }
            return true;
        } catch (CorruptBatchException e) {
            return false;
        }
    }

    /** Reads the newest snapshot, because the log does not contain the records before it any more. */
    private void continueFromSnapshot(List<Long> segments) throws IOException {
        List<SnapshotId> snapshots = SnapshotFiles.list(disk, folder);
        if (snapshots.isEmpty()) {
            throw new IOException("The metadata log in [" + folder + "] begins at offset " + segments.getFirst()
                    + ", but there is no snapshot of the records before it");
        }
        SnapshotId newest = snapshots.getLast();
        MetadataImage image = new SnapshotReader(disk, SnapshotFiles.of(folder, newest))
                .read(newest)
                .image();
        long segment = segments.stream()
                .filter(base -> base <= newest.endOffset())
                .max(Comparator.naturalOrder())
                .orElse(newest.endOffset());
        place = new Place(image, segment, 0, Unpooled.EMPTY_BUFFER);
    }

    /** Returns the base offsets of the segments in ascending order. */
    private List<Long> segments() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> SEGMENT.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> Long.valueOf(name.group(1)))
                    .sorted()
                    .toList();
        }
    }

    private ByteBuf read(long segment, long position) throws IOException {
        Path file = folder.resolve(String.format(Locale.ROOT, "%020d.log", segment));
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.max(0, channel.size() - position));
            while (bytes.hasRemaining() && channel.read(bytes, position + bytes.position()) >= 0) {
                // A read may return less than there is.
            }
            return Unpooled.wrappedBuffer(bytes.flip());
        }
    }
}
