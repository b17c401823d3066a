package io.tidemark.broker.quorum;

import io.tidemark.broker.raft.Voter;
import io.tidemark.broker.raft.VoterSet;
import io.tidemark.broker.types.Endpoint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The addresses of the voters, and the leader as far as this node knows it. */
final class QuorumAddresses {
    private final List<QuorumVoter> voters;
    private final int configuredCount;
    private final List<Runnable> leaderListeners = new ArrayList<>();
    private int leaderId = -1;
    private int cursor;

    QuorumAddresses(List<QuorumVoter> voters) {
        if (voters.isEmpty()) {
            throw new IllegalArgumentException(
                    "The metadata quorum has no voters; set controller.quorum.voters to id@host:port");
        }
        this.voters = new ArrayList<>(voters);
        this.configuredCount = voters.size();
    }

    /** Adds a listener that is called when the leader or its address changes. */
    void onLeader(Runnable listener) {
        leaderListeners.add(listener);
    }

    void leader(int newLeaderId) {
        if (leaderId != newLeaderId) {
            leaderId = newLeaderId;
            leaderListeners.forEach(Runnable::run);
        }
    }

    /**
     * Adds or updates the address of a node, as named by a request, a response or the log. Configured addresses never
     * change.
     */
    void learn(QuorumVoter voter) {
        QuorumVoter known = find(voter.nodeId());
        if (known == null) {
            voters.add(voter);
        } else if (!known.equals(voter) && voters.indexOf(known) >= configuredCount) {
            voters.set(voters.indexOf(known), voter);
            if (voter.nodeId() == leaderId) {
                leaderListeners.forEach(Runnable::run);
            }
        }
    }

    /** Adds the voters that are in the log (KIP-853), since the node's configuration may name none of them any more. */
    void learn(VoterSet voterSet) {
        for (Voter voter : voterSet.voters()) {
            if (!voter.endpoints().isEmpty()) {
                Endpoint first = voter.endpoints().getFirst();
                learn(new QuorumVoter(voter.nodeId(), first.host(), first.port()));
            }
        }
    }

    /** Returns the address of a node, or null if it is unknown. */
    @Nullable
    QuorumVoter find(int nodeId) {
        for (QuorumVoter voter : voters) {
            if (voter.nodeId() == nodeId && nodeId >= 0) {
                return voter;
            }
        }
        return null;
    }

    QuorumVoter leaderOrAny() {
        return node(leaderId);
    }

    /** Returns the address of the node if it is known, else that of any voter. */
    QuorumVoter node(int nodeId) {
        QuorumVoter known = find(nodeId);
        return known != null ? known : voters.get(cursor);
    }

    /** Returns the node to try after one that did not answer, and forgets the leader. */
    QuorumVoter next(QuorumVoter after) {
        leaderId = -1;
        return another(after);
    }

    /** Returns a voter other than the given one, if there is one. */
    QuorumVoter another(QuorumVoter than) {
        cursor = (voters.indexOf(than) + 1) % voters.size();
        return voters.get(cursor);
    }
}
