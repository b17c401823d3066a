package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.log.LocalTier.SegmentFiles;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentState;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.jspecify.annotations.Nullable;

/** Passes the calls of a broker to a {@code RemoteStorageManager} of the user (KIP-405). */
record KafkaRemoteStore(RemoteStorageManager plugin, ClassLoader loader) implements RemoteStore {
    static RemoteStore of(Object plugin, ClassLoader loader) {
        return new KafkaRemoteStore((RemoteStorageManager) plugin, loader);
    }

    @Override
    public byte @Nullable [] copy(RemoteSegment segment, SegmentFiles files, byte[] leaderEpochs) throws IOException {
        LogSegmentData data = new LogSegmentData(
                files.log(),
                files.offsetIndex(),
                files.timeIndex(),
                Optional.ofNullable(files.transactionIndex()),
                files.producerSnapshot(),
                ByteBuffer.wrap(leaderEpochs));
        return call(() -> plugin.copyLogSegmentData(metadata(segment), data).map(CustomMetadata::value))
                .orElse(null);
    }

    @Override
    public InputStream read(RemoteSegment segment, int position) throws IOException {
        return call(() -> plugin.fetchLogSegment(metadata(segment), position));
    }

    @Override
    public byte[] readIndex(RemoteSegment segment, Index index) throws IOException {
        return call(() -> {
            try (InputStream in =
                    plugin.fetchIndex(metadata(segment), RemoteStorageManager.IndexType.valueOf(index.name()))) {
                return in.readAllBytes();
            }
        });
    }

    @Override
    public void delete(RemoteSegment segment) throws IOException {
        call(() -> {
            plugin.deleteLogSegmentData(metadata(segment));
            return segment;
        });
    }

    private <T> T call(Callable<T> operation) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return operation.call();
        } catch (Exception e) {
            String problem = plugin.getClass().getName() + " has thrown " + e;
            throw isRetriable(e.getClass()) ? new UnavailableException(problem, e) : new IOException(problem, e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Compares names, because older versions of kafka-storage-api do not have the class. */
    private static boolean isRetriable(@Nullable Class<?> type) {
        return type != null
                && (type.getSimpleName().equals("RetriableRemoteStorageException")
                        || isRetriable(type.getSuperclass()));
    }

    private static RemoteLogSegmentMetadata metadata(RemoteSegment segment) throws ReflectiveOperationException {
        RemoteSegment.Status status = segment.status();
        return new RemoteLogSegmentMetadata(
                id(segment),
                segment.startOffset(),
                segment.endOffset() - 1,
                segment.maxTimestampMs(),
                status.brokerId(),
                status.timestampMs(),
                segment.sizeInBytes(),
                Optional.ofNullable(status.customMetadata()).map(CustomMetadata::new),
                RemoteLogSegmentState.forId(status.state().id()),
                segment.epochStarts(),
                !segment.hasAborts());
    }

    /** This module also compiles with kafka-clients 2.8, which has no {@code TopicIdPartition}. */
    private static RemoteLogSegmentId id(RemoteSegment segment) throws ReflectiveOperationException {
        Class<?> type = Class.forName("org.apache.kafka.common.TopicIdPartition");
        Object partition = type.getConstructor(Uuid.class, TopicPartition.class)
                .newInstance(
                        Uuid.fromString(segment.partition().topicId().toString()),
                        new TopicPartition(
                                segment.partition().topic(), segment.partition().partition()));
        return RemoteLogSegmentId.class
                .getConstructor(type, Uuid.class)
                .newInstance(partition, Uuid.fromString(segment.id().toString()));
    }
}
