package io.tidemark.broker.simulation.world;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.AlterPartitionRequest;
import io.tidemark.broker.protocol.message.AlterPartitionResponse;
import io.tidemark.broker.protocol.message.VoteRequest;
import io.tidemark.broker.protocol.message.VoteResponse;
import io.tidemark.broker.quorum.QuorumInsight;
import io.tidemark.broker.raft.ReplicaKey;
import io.tidemark.broker.types.Uuid;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks the responses on the network. A controller grants one vote per epoch, and only after the vote is durable
 * (INV-67). An ISR change is accepted only for the current partition epoch (INV-16). It also records when the request
 * of each fetch response was sent.
 */
public final class NetworkMonitor {
    private final Map<ApiKey, Texts> texts = new EnumMap<>(ApiKey.class);
    private final Map<String, ReplicaKey> votes = new HashMap<>();
    private final Map<String, SortedSet<Integer>> granting = new HashMap<>();
    private final Map<Integer, Question> delivered = new HashMap<>();
    private IntFunction<@Nullable QuorumInsight> voters = id -> null;

    private record Texts(String asking, String answering) {}

    /**
     * A request.
     *
     * @param copy its bytes, if the response is to be checked
     */
    record Question(
            ApiKey api,
            short version,
            long sinceUs,
            @Nullable ByteBuf copy,
            String asking,
            String answering) {}

    /** Returns the controllers that have granted a candidate their vote in an epoch. */
    public SortedSet<Integer> votersFor(int candidate, int leaderEpoch) {
        return new TreeSet<>(granting.getOrDefault(candidate + " in " + leaderEpoch, new TreeSet<>()));
    }

    /** @param newVoters returns the quorum state of a node, or null while the node is down */
    public void watch(IntFunction<@Nullable QuorumInsight> newVoters) {
        voters = newVoters;
    }

    /** Returns the request that a frame contains; null if the frame is no request. */
    @Nullable
    Question question(ByteBuf frame, long nowUs) {
        ApiKey api = frame.readableBytes() < 4 ? null : ApiKey.forId(frame.getShort(frame.readerIndex()));
        if (api == null) {
            return null;
        }
        Texts named = texts.computeIfAbsent(
                api, key -> new Texts(key + " to {1}, {2} bytes", key + " answered to {1}, {2} bytes"));
        boolean matters = api == ApiKey.VOTE || api == ApiKey.ALTER_PARTITION;
        return new Question(
                api,
                frame.getShort(frame.readerIndex() + 2),
                nowUs,
                matters ? Unpooled.copiedBuffer(frame) : null,
                named.asking(),
                named.answering());
    }

    void onAnswer(int from, Question question, ByteBuf frame) {
        if (question.copy() == null) {
            return;
        }
        MessageReader in = new MessageReader(question.copy());
        RequestFrames.readHeader(in);
        ApiMessage request = RequestFrames.readBody(in, question.api(), question.version());
        MessageReader answer = new MessageReader(frame.slice());
        ResponseFrames.readHeader(answer, question.api(), question.version());
        ApiMessage response = ResponseFrames.readBody(answer, question.api(), question.version());
        if (request instanceof VoteRequest vote) {
            onVote(from, vote, (VoteResponse) response);
        } else {
            onIsr((AlterPartitionRequest) request, (AlterPartitionResponse) response);
        }
    }

    private void onVote(int from, VoteRequest request, VoteResponse response) {
        if (response.topics().isEmpty()) {
            return;
        }
        VoteRequest.PartitionData asked = request.topics().get(0).partitions().get(0);
        VoteResponse.PartitionData given = response.topics().get(0).partitions().get(0);
        if (!given.voteGranted() || asked.preVote()) {
            return;
        }
        ReplicaKey candidate = new ReplicaKey(asked.replicaId(), asked.replicaDirectoryId());
        ReplicaKey before = votes.put(from + " in " + asked.replicaEpoch(), candidate);
        granting.computeIfAbsent(candidate.nodeId() + " in " + asked.replicaEpoch(), key -> new TreeSet<>())
                .add(from);
        if (before != null && before.nodeId() != candidate.nodeId()) {
            throw new InvariantViolation(
                    "[INV-67] Controller " + from + " grants its vote in epoch " + asked.replicaEpoch() + " to "
                            + candidate.nodeId() + ", but has already granted it to " + before.nodeId());
        }
        QuorumInsight voter = voters.apply(from);
        if (voter != null && voter.isElectionPending()) {
            throw new InvariantViolation("[INV-67] Controller " + from + " grants its vote in epoch "
                    + asked.replicaEpoch() + " to " + candidate.nodeId() + " before the vote is durable");
        }
    }

    private static void onIsr(AlterPartitionRequest request, AlterPartitionResponse response) {
        if (response.errorCode() != 0) {
            return;
        }
        Map<String, Integer> asked = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> asked.put(
                                key(topic.topicId(), partition.partitionIndex()), partition.partitionEpoch())));
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    Integer before = asked.get(key(topic.topicId(), partition.partitionIndex()));
                    if (partition.errorCode() == 0 && before != null && partition.partitionEpoch() > before + 1) {
                        throw new InvariantViolation("[INV-16] An ISR change of partition " + partition.partitionIndex()
                                + " of "
                                + topic.topicId() + " that was requested for partition epoch " + before
                                + " was accepted, but the partition is now at epoch " + partition.partitionEpoch());
                    }
                }));
    }

    private static String key(Uuid topicId, int partition) {
        return topicId + "-" + partition;
    }

    void onDelivery(int to, Question answered) {
        if (answered.api() == ApiKey.FETCH) {
            delivered.put(to, answered);
        }
    }

    /**
     * Returns when the fetch was sent whose response a machine has handled in its last event, in microseconds;
     * {@code Long.MAX_VALUE} if it has handled none.
     */
    public long takeFetchAskedUs(int machine) {
        Question last = delivered.remove(machine);
        return last == null ? Long.MAX_VALUE : last.sinceUs();
    }
}
