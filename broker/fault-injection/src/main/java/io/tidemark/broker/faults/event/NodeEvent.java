package io.tidemark.broker.faults.event;

import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Something that happened in a node, as plain values. */
public sealed interface NodeEvent {
    /** An event that is only recorded. */
    sealed interface Journaled extends NodeEvent {}

    /**
     * The log, the role or the high watermark of a replica has changed.
     *
     * @param leaderEpoch the leader epoch that the replica has applied
     * @param leads true if the replica acts as the leader
     * @param logEndOffset the offset after its last record
     * @param highWatermark the replica's high watermark
     * @param lastStableOffset the offset up to which read_committed consumers can read, exclusive
     */
    record ReplicaChanged(
            TopicPartition partition,
            Uuid topicId,
            int leaderEpoch,
            boolean leads,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset)
            implements Journaled {}

    /** Retention, DeleteRecords or compaction has removed records from the log of a leader. */
    record RecordsRemoved(TopicPartition partition, Uuid topicId) implements Journaled {}

    /**
     * The node has logged a line.
     *
     * @param level {@code INFO}, {@code WARN} or {@code ERROR}
     * @param source the simple name of the class that logged it
     * @param message the complete message
     */
    record LineLogged(String level, String source, String message) implements Journaled {}

    /**
     * The node has refused something to a client, such as a login or an operation.
     *
     * @param source the simple name of the class that logged it
     * @param message who was refused what, and why
     */
    record ClientRefused(String source, String message) implements Journaled {}

    /**
     * A request of a client has arrived, or its answer leaves.
     *
     * @param linkId tells the connections of the node apart
     * @param body belongs to the listener. Written batches are cut after 4 KiB. In place of fetched records it has the header of
     *     their last batch, or one byte if they are sent from a file.
     */
    record ClientMessage(long linkId, String clientId, short version, boolean isRequest, ApiMessage body)
            implements Journaled {
        public ApiKey api() {
            return Objects.requireNonNull(ApiKey.forId(body.apiKey()));
        }
    }

    /** A client has sent its first request on a new connection. */
    record ClientConnected(String clientId) implements Journaled {}

    /**
     * The connection of a client has ended.
     *
     * @param cause the error that ended it; null if one side has closed it
     */
    record ClientDisconnected(String clientId, @Nullable String cause) implements Journaled {}

    /**
     * A request fault was applied to a request.
     *
     * @param faultId the id with which the fault was declared
     * @param heldRequestId the id with which the request can be released; {@link #NOT_HELD} if it does not wait
     * @param api the API by Kafka's name, for example {@code PRODUCE}
     * @param version the version of the request
     * @param clientId the {@code client.id} of the sender; empty if it has none
     * @param about the topics, groups and transactional ids that the request concerns, as text
     */
    record RequestFaultTriggered(
            long faultId, long heldRequestId, String api, short version, String clientId, String about)
            implements NodeEvent {
        /** The id of a request that does not wait to be released. */
        public static final long NOT_HELD = 0;
    }

    /**
     * A frame or a connection attempt was held back.
     *
     * @param holdId the id with which the links were held
     * @param from the id of the sending node, or -1 if it is unknown
     * @param to the id of the receiving node, or -1 if it is unknown
     * @param purpose the purpose of the link
     */
    record LinkFaultTriggered(long holdId, int from, int to, String purpose) implements NodeEvent {}

    /**
     * An operation of the disk failed, was delayed, or found the disk full.
     *
     * @param how the kind of fault
     * @param operation the affected operation
     */
    record DiskFaultTriggered(String how, String operation) implements NodeEvent {
        /** Returns false if the operation was only delayed. */
        public boolean hasFailed() {
            return !how.startsWith(DiskFaults.DELAY);
        }
    }

    /**
     * A client has pushed its metrics to the node (KIP-714).
     *
     * @param clientId the {@code client.id}; empty if it has none
     * @param metrics a message {@code MetricsData} of OpenTelemetry in its binary format
     */
    record MetricsPushed(String clientId, ByteBuffer metrics) implements Journaled {}

    /** The node was stopped by an error, as a process that crashes. */
    record NodeFailed() implements NodeEvent {}

    /** Comes directly before {@link NodeFailed}, for a listener in another process, which cannot ask the node for its fault. */
    record FailureExplained(String reason) implements NodeEvent {}

    /**
     * The node has received a request that the fixture observes, or is about to answer it.
     *
     * @param heldRequestId as in {@link RequestFaultTriggered}
     * @param body the request or the answer without its header
     */
    record MessageObserved(
            long faultId,
            long heldRequestId,
            String clientId,
            ApiKey api,
            short version,
            boolean isRequest,
            ByteBuffer body)
            implements NodeEvent {}

    /** A call to the remote store has failed or was delayed because of the fault with this id. */
    record RemoteFaultTriggered(long faultId) implements NodeEvent {}
}
