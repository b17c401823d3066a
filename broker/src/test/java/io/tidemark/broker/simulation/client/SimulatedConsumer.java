package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated consumer. It reads a topic from the start with the epoch checks of KIP-320, and lists latest offsets. */
public final class SimulatedConsumer extends SimulatedClient {
    private static final long LATEST = -1;
    private static final int MOST_REWINDS = 3;

    private final int number;
    private final String topic;
    private final @Nullable ReadCommittedView view;
    private final Map<Integer, Position> positions = new TreeMap<>();
    private @Nullable Topic known;
    private int maxWaitMs;
    private int turn;
    private int rewinds;
    private boolean interruptsFetches;
    private long longestPauseMs = 100;

    /** @param view collects the records of a read_committed consumer; null for a read_uncommitted one */
    public SimulatedConsumer(
            World world,
            ClusterOracle oracle,
            SimulatedMachine machine,
            int brokers,
            int number,
            String topic,
            @Nullable ReadCommittedView view) {
        super(world, oracle, machine, brokers);
        this.view = view;
        this.number = number;
        this.topic = topic;
        this.maxWaitMs = random.nextInt(50, 500);
    }

    /** The consumer's position in one partition. */
    private static final class Position {
        long offset;
        int lastEpoch = -1;
        long latestSeen;
    }

    @Override
    public void start() {
        loop.execute(() -> {
            refresh();
            later(50, this::poll);
        });
    }

    /** Makes the consumer follow some fetches with a request that closes its fetch session, as one that closes does. */
    public void interruptFetches() {
        interruptsFetches = true;
    }

    /** Ends the pauses between requests, with which a long log of small segments takes minutes to read. */
    public void hurry() {
        longestPauseMs = 2;
        maxWaitMs = 10;
    }

    private void poll() {
        Topic current = topic(topic);
        if (current == null) {
            refresh();
            later(100, this::poll);
            return;
        }
        if (current != known) {
            known = current;
            positions.clear();
        }
        if ((world.has(Feature.COMPACTION) || world.has(Feature.SLOW_DISK))
                && rewinds < MOST_REWINDS
                && random.nextInt(25) == 0) {
            // A consumer at the end of a log never reads what is compacted or cold.
            rewinds++;
            positions.clear();
            if (view != null) {
                view.rewind();
            }
        }
        if (view != null && current.leaders.containsValue(-1)) {
            // The run ends only when this consumer has read every partition, so it needs all leaders.
            refresh();
        }
        List<Integer> led = new ArrayList<>();
        int leader = nextLeader(led);
        if (leader < 0) {
            refresh();
            later(100, this::poll);
        } else if (random.nextInt(4) == 0) {
            askLatest(leader, led);
        } else {
            fetch(leader, led);
            if (interruptsFetches && random.nextInt(4) == 0) {
                FetchRequest closing = new FetchRequest().setSessionEpoch(-1);
                later(random.nextLong(0, 30), () -> send(leader, closing, -1, response -> {}, () -> {}));
            }
        }
    }

    /** Returns the next leader in turn, or -1 if there is none, and adds its partitions to {@code led}. */
    private int nextLeader(List<Integer> led) {
        List<Integer> leaders = known.leaders.values().stream()
                .filter(leader -> leader >= 0)
                .distinct()
                .toList();
        if (leaders.isEmpty()) {
            return -1;
        }
        int leader = leaders.get(turn++ % leaders.size());
        known.leaders.forEach((partition, leads) -> {
            if (leads == leader) {
                led.add(partition);
            }
        });
        return leader;
    }

    private Position position(int partition) {
        return positions.computeIfAbsent(partition, number -> new Position());
    }

    private void fetch(int leader, List<Integer> led) {
        Topic asked = known;
        FetchRequest.FetchTopic part = new FetchRequest.FetchTopic().setTopicId(asked.id);
        for (int partition : led) {
            part.partitions()
                    .add(new FetchRequest.FetchPartition()
                            .setPartition(partition)
                            .setFetchOffset(position(partition).offset)
                            .setCurrentLeaderEpoch(asked.epoch(partition))
                            .setLastFetchedEpoch(position(partition).lastEpoch)
                            .setPartitionMaxBytes(4_096));
        }
        FetchRequest request = new FetchRequest()
                .setIsolationLevel(isolationLevel())
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setSessionId(0)
                .setSessionEpoch(-1)
                .setTopics(new ArrayList<>(List.of(part)));
        send(
                leader,
                request,
                -1,
                response -> {
                    if (asked == known) {
                        take(leader, (FetchResponse) response);
                    }
                    later(random.nextLong(1, longestPauseMs), this::poll);
                },
                this::afterFailure);
    }

    private byte isolationLevel() {
        return (byte) (view == null ? 0 : 1);
    }

    private void afterFailure() {
        refresh();
        later(50, this::poll);
    }

    private void take(int leader, FetchResponse response) {
        for (FetchResponse.FetchableTopicResponse answered : response.responses()) {
            for (FetchResponse.PartitionData data : answered.partitions()) {
                take(leader, data);
            }
        }
    }

    private void take(int leader, FetchResponse.PartitionData data) {
        Position at = position(data.partitionIndex());
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        switch (error) {
            case NONE -> {
                if (world.has(Feature.COMPACTION) && data.divergingEpoch().endOffset() >= at.offset) {
                    // The leader has copied a log in which no batch of this epoch was left, so it names an earlier
                    // epoch (Kafka's Partition.readRecords).
                    at.lastEpoch = -1;
                } else if (data.divergingEpoch().endOffset() >= 0) {
                    oracle.onRecordsGone(
                            machine.id(),
                            known.id,
                            data.partitionIndex(),
                            at.offset,
                            "diverges at " + data.divergingEpoch().endOffset());
                    at.offset = Math.min(at.offset, data.divergingEpoch().endOffset());
                    at.lastEpoch = -1;
                    at.latestSeen = 0;
                } else {
                    read(data, at);
                }
            }
            case OFFSET_OUT_OF_RANGE -> {
                Long start = oracle.logStartAbove(known.id, data.partitionIndex(), at.offset);
                if (start != null) {
                    at.offset = start;
                    at.lastEpoch = -1;
                    return;
                }
                oracle.onRecordsGone(machine.id(), known.id, data.partitionIndex(), at.offset, "is out of range");
                at.offset = 0;
                at.lastEpoch = -1;
                at.latestSeen = 0;
            }
            case NOT_LEADER_OR_FOLLOWER,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    KAFKA_STORAGE_ERROR,
                    OFFSET_NOT_AVAILABLE,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    LEADER_NOT_AVAILABLE -> refresh();
            default -> {
                // Kafka's DelayedRemoteFetch.onComplete passes on the failure of a remote store, and that of
                // RemotePartitionMetadataStore.getRemoteLogMetadataCache while the metadata is loading.
                boolean isRemote = oracle.tiers().isUsed()
                        && (error == ErrorCode.UNKNOWN_SERVER_ERROR || error == ErrorCode.REPLICA_NOT_AVAILABLE);
                // A broker that cannot read its disk returns this error and remains the leader.
                if (!isRemote && (error != ErrorCode.UNKNOWN_SERVER_ERROR || !oracle.hasDiskFailed(leader))) {
                    oracle.onUnexpected(machine.id(), "Fetch failed with " + error);
                }
                refresh();
            }
        }
    }

    private void read(FetchResponse.PartitionData data, Position at) {
        Records records = data.records();
        if (records == null) {
            return;
        }
        try {
            if (view != null) {
                view.read(data, RecordBatches.of(records.toByteBuf()), at.offset);
            }
            for (RecordBatch batch : RecordBatches.of(records.toByteBuf())) {
                for (LogRecord record : batch.records()) {
                    if (record.offset() >= at.offset) {
                        oracle.onRecordRead(
                                machine.id(),
                                known.id,
                                data.partitionIndex(),
                                record.offset(),
                                PartitionModel.text(record),
                                at.offset);
                        at.offset = record.offset() + 1;
                    }
                }
                if (at.offset < batch.nextOffset()) {
                    oracle.onSkipped(machine.id(), known.id, data.partitionIndex(), at.offset, batch.nextOffset());
                    at.offset = batch.nextOffset();
                }
                at.lastEpoch = batch.partitionLeaderEpoch();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void askLatest(int leader, List<Integer> led) {
        Topic asked = known;
        ListOffsetsRequest.ListOffsetsTopic part = new ListOffsetsRequest.ListOffsetsTopic().setName(topic);
        for (int partition : led) {
            part.partitions()
                    .add(new ListOffsetsRequest.ListOffsetsPartition()
                            .setPartitionIndex(partition)
                            .setCurrentLeaderEpoch(asked.epoch(partition))
                            .setTimestamp(LATEST));
        }
        ListOffsetsRequest request = new ListOffsetsRequest()
                .setReplicaId(-1)
                .setIsolationLevel(isolationLevel())
                .setTopics(new ArrayList<>(List.of(part)));
        send(
                leader,
                request,
                -1,
                response -> {
                    if (asked == known && !oracle.isDeleted(asked.id)) {
                        takeLatest((ListOffsetsResponse) response);
                    }
                    later(random.nextLong(1, longestPauseMs), this::poll);
                },
                this::afterFailure);
    }

    private void takeLatest(ListOffsetsResponse response) {
        for (ListOffsetsResponse.ListOffsetsTopicResponse answered : response.topics()) {
            for (ListOffsetsResponse.ListOffsetsPartitionResponse data : answered.partitions()) {
                if (data.errorCode() == 0) {
                    Position at = position(data.partitionIndex());
                    long before = Math.max(at.latestSeen, at.offset);
                    boolean mayBeReopened = view != null && oracle.hasLostFrom(known.id, data.partitionIndex(), before);
                    if (data.offset() < before && !mayBeReopened) {
                        oracle.onRecordsGone(
                                machine.id(),
                                known.id,
                                data.partitionIndex(),
                                before,
                                "is above the latest offset " + data.offset());
                    }
                    at.latestSeen = data.offset();
                    if (view != null) {
                        view.onLatest(data.partitionIndex(), data.offset());
                    }
                } else {
                    refresh();
                }
            }
        }
    }

    /** Returns whether a read_committed consumer has read everything that is committed. Always true for others. */
    public boolean isWhole() {
        Topic current = known;
        return view == null
                || current == null
                || current.leaders.keySet().stream()
                        .allMatch(partition -> view.isWhole(partition, position(partition).offset));
    }

    public void checkRead() {
        if (view != null) {
            view.check();
        }
    }

    @Override
    public String toString() {
        return "consumer " + number + " of " + topic;
    }
}
