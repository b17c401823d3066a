package io.tidemark.broker.replication;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.coordinator.CoordinatorLog;
import io.tidemark.broker.coordinator.CoordinatorLogException;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.log.LogSlice;
import io.tidemark.broker.log.OffsetOutOfRangeException;
import io.tidemark.broker.partition.EpochFence;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Stores the records of coordinators in the replicas of this broker. A coordinator decides and appends in one step, so a slow disk
 * holds back the high watermark that it is told, and with that its answers.
 */
public final class HostedCoordinatorLog implements CoordinatorLog {
    private final HostedPartitions partitions;
    private final Map<String, Listener> listeners = new HashMap<>();

    /** The first offsets of the batches that wait for the disk, in the present leader epoch of each partition. */
    private final Map<TopicPartition, NavigableSet<Long>> unwritten = new HashMap<>();

    public HostedCoordinatorLog(HostedPartitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public void listen(String topic, Listener listener) {
        listeners.put(topic, listener);
        partitions.listen(topic, new PartitionListener() {
            @Override
            public void onLeader(HostedPartition partition, int leaderEpoch) {
                unwritten.remove(partition.topicPartition());
                listener.onLeader(partition.id().partition(), leaderEpoch);
            }

            @Override
            public void onNotLeader(HostedPartition partition) {
                unwritten.remove(partition.topicPartition());
                listener.onNotLeader(partition.id().partition());
            }

            @Override
            public void onHighWatermark(HostedPartition partition, long highWatermark) {
                listener.onHighWatermark(partition.id().partition(), written(partition, highWatermark));
            }
        });
    }

    @Override
    public Appended append(TopicPartition partition, int leaderEpoch, ByteBuf batch, AppendTerms terms)
            throws CoordinatorLogException {
        // A small ISR does not prevent the append. The reply waits for the high watermark, which waits for the ISR.
        HostedPartition led = led(partition, leaderEpoch);
        LocalAppend outcome = led.leaderLog().append(batch, leaderEpoch, terms, false);
        if (outcome instanceof LocalAppend.Refused refused) {
            throw new CoordinatorLogException(
                    refused.error(),
                    "Append to " + partition + " in leader epoch " + leaderEpoch + " failed with " + refused.error()
                            + (refused.message() == null ? "" : ", " + refused.message()));
        }
        LocalAppend.Appended appended = (LocalAppend.Appended) outcome;
        DiskWait wait = led.appends().nextWait();
        if (!wait.isNone()) {
            holdBack(led, appended.firstOffset(), wait);
        }
        return new Appended(appended.firstOffset(), appended.endOffset(), wait.delayMs());
    }

    private void holdBack(HostedPartition led, long firstOffset, DiskWait wait) {
        int leaderEpoch = led.leaderEpoch();
        NavigableSet<Long> offsets = unwritten.computeIfAbsent(led.topicPartition(), name -> new TreeSet<>());
        offsets.add(firstOffset);
        partitions.after(wait, () -> {
            offsets.remove(firstOffset);
            Listener listener = listeners.get(led.id().topic());
            if (listener != null
                    && partitions.partition(led.topicPartition()) == led
                    && led.checkLeader(leaderEpoch) == ErrorCode.NONE) {
                listener.onHighWatermark(led.id().partition(), written(led, led.highWatermark()));
            }
        });
    }

    private long written(HostedPartition partition, long highWatermark) {
        NavigableSet<Long> offsets = unwritten.get(partition.topicPartition());
        return offsets == null || offsets.isEmpty() ? highWatermark : Math.min(highWatermark, offsets.first());
    }

    @Override
    public Records read(TopicPartition partition, int leaderEpoch, long startOffset, int maxBytes)
            throws CoordinatorLogException {
        HostedPartition led = led(partition, leaderEpoch);
        try {
            return led.log().reader().read(startOffset, maxBytes, led.logEndOffset(), true);
        } catch (OffsetOutOfRangeException e) {
            throw new CoordinatorLogException(ErrorCode.OFFSET_OUT_OF_RANGE, message(e), e);
        } catch (CorruptBatchException e) {
            throw new CoordinatorLogException(ErrorCode.CORRUPT_MESSAGE, message(e), e);
        } catch (IOException e) {
            led.failed("read at offset " + startOffset, e);
            throw new CoordinatorLogException(ErrorCode.KAFKA_STORAGE_ERROR, message(e), e);
        }
    }

    @Override
    public void afterRead(Records records, Runnable task) {
        partitions.after(records instanceof LogSlice slice ? slice.beforeLoad() : DiskWait.NONE, task);
    }

    private static String message(Exception e) {
        String message = e.getMessage();
        return message == null ? e.toString() : message;
    }

    @Override
    public boolean isUnderMinIsr(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException {
        LeaderPartition leader = led(partition, leaderEpoch).leader();
        return leader != null && leader.isUnderMinIsr();
    }

    @Override
    public int maxBatchBytes(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException {
        return led(partition, leaderEpoch).log().config().maxMessageBytes();
    }

    @Override
    public Bounds bounds(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException {
        HostedPartition led = led(partition, leaderEpoch);
        return new Bounds(led.logStartOffset(), led.highWatermark(), led.logEndOffset());
    }

    private HostedPartition led(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException {
        HostedPartition hosted = partitions.partition(partition);
        ErrorCode error =
                hosted == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : hosted.checkLeader(EpochFence.NO_LEADER_EPOCH);
        if (hosted == null || error != ErrorCode.NONE || hosted.leaderEpoch() != leaderEpoch) {
            throw new CoordinatorLogException(
                    error == ErrorCode.NONE ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error,
                    "Broker " + partitions.brokerId() + " does not lead " + partition + " in leader epoch "
                            + leaderEpoch
                            + (hosted == null ? "; it has no replica" : "; its epoch is " + hosted.leaderEpoch()));
        }
        return hosted;
    }
}
