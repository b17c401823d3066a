package io.tidemark.broker.quorum;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.BeginQuorumEpochRequest;
import io.tidemark.broker.protocol.message.BeginQuorumEpochResponse;
import io.tidemark.broker.protocol.message.EndQuorumEpochRequest;
import io.tidemark.broker.protocol.message.EndQuorumEpochResponse;
import io.tidemark.broker.protocol.message.VoteRequest;
import io.tidemark.broker.protocol.message.VoteResponse;
import io.tidemark.broker.raft.RaftReply;
import io.tidemark.broker.raft.RaftRequest;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Uuid;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves requests of other voters, after a check that they are meant for this cluster and this replica. A response is
 * sent when the state that it rests on is durable. On the node's loop only.
 */
public final class QuorumRequests {
    private final QuorumSettings settings;
    private final QuorumReplica replica;
    private final QuorumAddresses addresses;
    private final IntFunction<@Nullable Endpoint> endpoints;

    /**
     * @param addresses updated with the address of a new leader
     * @param endpoints returns the endpoint of a controller, or null if it is unknown
     */
    QuorumRequests(
            QuorumSettings settings,
            QuorumReplica replica,
            QuorumAddresses addresses,
            IntFunction<@Nullable Endpoint> endpoints) {
        this.addresses = addresses;
        this.settings = settings;
        this.replica = replica;
        this.endpoints = endpoints;
    }

    /** Votes for a candidate, or refuses it. */
    public void vote(VoteRequest message, Consumer<VoteResponse> respond) {
        RaftRequest.Vote vote = QuorumMessages.vote(message);
        ErrorCode refusal = refusal(message.clusterId(), vote);
        if (refusal != ErrorCode.NONE || vote == null) {
            respond.accept(new VoteResponse().setErrorCode(refusal.code()));
            return;
        }
        Uuid directoryId = message.topics().getFirst().partitions().getFirst().voterDirectoryId();
        serve(
                vote,
                message.voterId(),
                directoryId,
                reply -> respond.accept(QuorumMessages.voteResponse(reply, endpoints.apply(reply.leaderId()))));
    }

    /** Handles the announcement of a new leader. */
    public void begin(BeginQuorumEpochRequest message, Consumer<BeginQuorumEpochResponse> respond) {
        RaftRequest.BeginQuorumEpoch begin = QuorumMessages.begin(message);
        ErrorCode refusal = refusal(message.clusterId(), begin);
        if (refusal != ErrorCode.NONE || begin == null) {
            respond.accept(new BeginQuorumEpochResponse().setErrorCode(refusal.code()));
            return;
        }
        if (begin.leaderEpoch() >= replica.raft().role().leaderEpoch()
                && !message.leaderEndpoints().isEmpty()) {
            // Store the leader's address first, because this node fetches from it as soon as it follows it.
            BeginQuorumEpochRequest.LeaderEndpoint first =
                    message.leaderEndpoints().getFirst();
            addresses.learn(new QuorumVoter(begin.leaderId(), first.host(), first.port()));
        }
        Uuid directoryId = message.topics().getFirst().partitions().getFirst().voterDirectoryId();
        serve(
                begin,
                message.voterId(),
                directoryId,
                reply -> respond.accept(QuorumMessages.beginResponse(reply, endpoints.apply(reply.leaderId()))));
    }

    /** Handles the resignation of a leader. */
    public void end(EndQuorumEpochRequest message, short version, Consumer<EndQuorumEpochResponse> respond) {
        RaftRequest.EndQuorumEpoch end = QuorumMessages.end(message, version);
        ErrorCode refusal = refusal(message.clusterId(), end);
        if (refusal != ErrorCode.NONE || end == null) {
            respond.accept(new EndQuorumEpochResponse().setErrorCode(refusal.code()));
            return;
        }
        replica.serve(
                end, reply -> respond.accept(QuorumMessages.endResponse(reply, endpoints.apply(reply.leaderId()))));
    }

    private ErrorCode refusal(@Nullable String clusterId, @Nullable RaftRequest request) {
        if (clusterId != null && !clusterId.equals(settings.clusterId())) {
            return ErrorCode.INCONSISTENT_CLUSTER_ID;
        }
        return request == null ? ErrorCode.INVALID_REQUEST : ErrorCode.NONE;
    }

    /** Refuses a request that is meant for another node id or directory, since the voter may have been replaced. */
    private void serve(RaftRequest request, int voterId, Uuid directoryId, Consumer<RaftReply> respond) {
        boolean isMeant = (voterId < 0 || voterId == settings.nodeId())
                && (directoryId.equals(Uuid.ZERO) || directoryId.equals(settings.directoryId()));
        if (isMeant) {
            replica.serve(request, respond);
        } else {
            int leaderEpoch = replica.raft().role().leaderEpoch();
            respond.accept(
                    new RaftReply(ErrorCode.INVALID_VOTER_KEY, replica.raft().leaderId(), leaderEpoch, false));
        }
    }
}
