package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.Broker;
import io.tidemark.broker.NodeInsight;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.quorum.QuorumInsight;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the invariants of the metadata quorum (INV-67). Each epoch has at most one leader. Each node votes once per
 * epoch, and keeps that vote after a crash. Committed metadata never changes, is the same on all nodes, and is on every
 * later leader. The oracle also replays each committed batch and passes the changes to a listener.
 */
public final class QuorumOracle {
    private final World world;
    private final VoterOracle voters;
    private final Listener listener;
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Map<Integer, Seen> seen = new HashMap<>();

    /** For each committed offset, a hash of its batch. */
    private final List<Long> committed = new ArrayList<>();

    /** By quorum epoch: the end of the metadata that the leader of that epoch has committed. */
    private final TreeMap<Integer, Integer> committedIn = new TreeMap<>();

    private MetadataImage decided = MetadataImage.EMPTY;
    private int elections;

    /** The highest epoch that any controller has started. */
    private int begunEpoch;

    /** Is notified of committed metadata, one batch at a time. */
    interface Listener {
        void onDecided(MetadataImage before, MetadataImage after);
    }

    /** The state of a node when the oracle last checked it. */
    private static final class Seen {
        int life;
        int leaderEpoch;
        long epochSinceUs;
        int ledEpoch = -1;
        boolean mayBeginEpochs;
        long highWatermark;
        long startOffset;
        long endOffset;

        /** The highest durable epoch over all incarnations. */
        int durableEpoch;

        /** The end of the log that was forced in any incarnation and not truncated since. */
        long durableEnd;

        final Map<Integer, Integer> votes = new HashMap<>();
    }

    QuorumOracle(World world, VoterOracle voters, Listener listener) {
        this.world = world;
        this.voters = voters;
        this.listener = listener;
    }

    public VoterOracle voters() {
        return voters;
    }

    /** Returns the committed metadata. */
    MetadataImage decided() {
        return decided;
    }

    int electionCount() {
        return elections;
    }

    /** Returns the end offset of the committed metadata, exclusive. */
    long committedEnd() {
        return committed.size();
    }

    /**
     * Checks a node after an event.
     *
     * @param fetchAskedUs when the fetch was sent whose response the event handled; {@code Long.MAX_VALUE} for none
     */
    void look(SimulatedNode node, long fetchAskedUs) throws IOException {
        QuorumInsight replica = node.quorum();
        if (replica == null) {
            return;
        }
        Seen last = seen.computeIfAbsent(node.id(), id -> new Seen());
        boolean isNewLife = last.life != node.incarnation();
        if (isNewLife) {
            last.life = node.incarnation();
            last.leaderEpoch = last.durableEpoch;
            last.epochSinceUs = world.nowUs();
            last.highWatermark = 0;
            last.ledEpoch = -1;
            last.mayBeginEpochs = false;
            last.endOffset = replica.endOffset();
        }
        if (node.isController()) {
            // A snapshot that replaces the log may end at the same offset.
            if (replica.endOffset() != last.endOffset || replica.startOffset() != last.startOffset || isNewLife) {
                voters.read(node, replica);
                last.startOffset = replica.startOffset();
            }
            lookAtVoter(node, replica, last);
        }
        if (replica.leaderEpoch() > last.leaderEpoch) {
            last.leaderEpoch = replica.leaderEpoch();
            last.epochSinceUs = world.nowUs();
        }
        if (replica.endOffset() != last.endOffset && fetchAskedUs < last.epochSinceUs) {
            throw new InvariantViolation("[INV-67] Node " + node.id() + ", which is in quorum epoch " + last.leaderEpoch
                    + ", applied the response to a fetch of an older epoch: its metadata ended at " + last.endOffset
                    + " and now ends at " + replica.endOffset());
        }
        last.endOffset = replica.endOffset();
        last.durableEnd = Math.min(Math.max(last.durableEnd, replica.durableEndOffset()), replica.endOffset());
        lookAtCommitted(node, replica, last);
        if (node.isController()) {
            voters.look(node, replica, committed.size());
        }
    }

    /** Checks a leader whose task has failed. It may have committed metadata in that task, and told a follower. */
    void lookBeforeHalt(SimulatedNode node) throws IOException {
        QuorumInsight replica = node.quorum();
        if (replica != null && node.isController() && replica.isLeader()) {
            look(node, Long.MAX_VALUE);
        }
    }

    private void lookAtVoter(SimulatedNode node, QuorumInsight voter, Seen last) throws IOException {
        int leaderEpoch = voter.leaderEpoch();
        if (leaderEpoch < last.leaderEpoch) {
            throw new InvariantViolation("[INV-67] The quorum epoch of controller " + node.id() + " falls from "
                    + last.leaderEpoch + " to " + leaderEpoch);
        }
        boolean mayBegin = voter.mayBeginEpochs(node.id());
        if (leaderEpoch > begunEpoch) {
            if (!mayBegin && !last.mayBeginEpochs) {
                throw new InvariantViolation("[INV-67] Controller " + node.id() + " is in quorum epoch " + leaderEpoch
                        + ", which no candidate has started; the last one with a candidate is " + begunEpoch);
            }
            begunEpoch = leaderEpoch;
        }
        last.mayBeginEpochs = mayBegin;
        if (!voter.isElectionPending()) {
            last.durableEpoch = leaderEpoch;
            checkVote(node, voter.election(), last);
        }
        if (voter.isLeader() && last.ledEpoch != leaderEpoch) {
            last.ledEpoch = leaderEpoch;
            onLeading(node, voter, leaderEpoch);
        }
    }

    private static void checkVote(SimulatedNode node, ElectionState election, Seen last) {
        if (election.votedId() == ElectionState.NO_NODE) {
            return;
        }
        Integer before = last.votes.put(election.leaderEpoch(), election.votedId());
        if (before != null && before != election.votedId()) {
            throw new InvariantViolation("[INV-67] Controller " + node.id() + " votes for " + election.votedId()
                    + " in epoch " + election.leaderEpoch() + ", but has already voted for " + before);
        }
    }

    private void onLeading(SimulatedNode node, QuorumInsight leader, int leaderEpoch) throws IOException {
        elections++;
        world.trace()
                .note(
                        world.nowUs(),
                        node.id(),
                        "LEADS the quorum in epoch {1} from {2}",
                        leaderEpoch,
                        leader.endOffset());
        Integer other = leaders.put(leaderEpoch, node.id());
        if (other != null && other != node.id()) {
            throw new InvariantViolation(
                    "[INV-67] The quorum has two leaders of epoch " + leaderEpoch + ": " + other + " and " + node.id());
        }
        voters.onLeading(node, leader);
        // A controller that was paused may win an old election later. It does not need metadata of later epochs
        // (Kafka's KafkaRaftClient.handleVoteResponse counts the votes whenever they arrive).
        Map.Entry<Integer, Integer> before = committedIn.lowerEntry(leaderEpoch);
        int due = before == null ? 0 : before.getValue();
        if (leader.endOffset() < due) {
            throw new InvariantViolation(
                    "[INV-67] Controller " + node.id() + " leads the quorum, but has the metadata up to "
                            + leader.endOffset() + ", while it is committed up to " + due);
        }
        leader.forEachBatch(leader.startOffset(), due, batch -> check(node, batch));
    }

    private void lookAtCommitted(SimulatedNode node, QuorumInsight replica, Seen last) throws IOException {
        long highWatermark = replica.highWatermark();
        // A leader that commits its own removal from the voters resigns in the same event.
        boolean isLeading = node.isController() && last.ledEpoch == replica.leaderEpoch();
        if (highWatermark < 0 && isLeading) {
            // A new leader has no high watermark until a record of its own epoch is committed (Kafka's
            // LeaderState.maybeUpdateHighWatermark).
            return;
        }
        if (highWatermark < last.highWatermark && last.highWatermark > 0) {
            throw new InvariantViolation("[INV-67] The quorum's high watermark on node " + node.id() + " falls from "
                    + last.highWatermark + " to " + highWatermark);
        }
        if (highWatermark <= last.highWatermark) {
            return;
        }
        long from = Math.max(last.highWatermark, replica.startOffset());
        last.highWatermark = highWatermark;
        if (highWatermark > replica.endOffset()) {
            throw new InvariantViolation("[INV-67] Node " + node.id() + " has the metadata up to " + replica.endOffset()
                    + ", but a high watermark of " + highWatermark);
        }
        if (highWatermark > committed.size() && !isLeading) {
            throw new InvariantViolation("[INV-67] Node " + node.id() + " has a quorum high watermark of "
                    + highWatermark + ", but no leader had more than " + committed.size());
        }
        replica.forEachBatch(from, highWatermark, batch -> {
            if (batch.nextOffset() <= committed.size()) {
                check(node, batch);
            } else {
                commit(batch);
                committedIn.put(replica.leaderEpoch(), committed.size());
            }
            if (isLeading
                    && batch.nextOffset() == highWatermark
                    && batch.partitionLeaderEpoch() != replica.leaderEpoch()) {
                throw new InvariantViolation("[INV-67] Controller " + node.id() + ", which leads epoch "
                        + replica.leaderEpoch()
                        + ", commits a record of epoch " + batch.partitionLeaderEpoch() + " at " + batch.lastOffset()
                        + " without a later one of its own epoch");
            }
        });
        if (isLeading) {
            checkMajority(node, replica, highWatermark);
        }
    }

    private static long hash(RecordBatch batch) {
        return (batch.partitionLeaderEpoch() * 31L + batch.baseOffset()) * 4_294_967_311L + batch.crc();
    }

    private void check(SimulatedNode node, RecordBatch batch) {
        long hash = hash(batch);
        for (long offset = batch.baseOffset(); offset < batch.nextOffset(); offset++) {
            if (committed.get((int) offset) != hash) {
                throw new InvariantViolation("[INV-67] The metadata of node " + node.id() + " at offset " + offset
                        + ", of epoch " + batch.partitionLeaderEpoch() + ", differs from what is committed there");
            }
        }
    }

    private void commit(RecordBatch batch) {
        if (batch.baseOffset() != committed.size()) {
            throw new InvariantViolation("[INV-67] A batch from " + batch.baseOffset() + " to " + batch.lastOffset()
                    + " is committed, but the committed metadata ends at " + committed.size());
        }
        for (long offset = batch.baseOffset(); offset < batch.nextOffset(); offset++) {
            committed.add(hash(batch));
        }
        voters.onCommitted(batch);
        MetadataImage before = decided;
        MetadataDelta delta = new MetadataDelta(before);
        QuorumInsight.replay(batch, delta);
        decided = delta.apply();
        listener.onDecided(before, decided);
    }

    /** Checks that a majority of the voters has the committed metadata durably on disk. */
    private void checkMajority(SimulatedNode leader, QuorumInsight replica, long highWatermark) {
        int without = 0;
        Set<Integer> counted = voters.voters(leader);
        int all = counted.size();
        for (int id : counted) {
            Seen voter = seen.get(id);
            if (voter == null || voter.durableEnd < highWatermark) {
                without++;
            }
        }
        if (2 * (all - without) <= all) {
            throw new InvariantViolation(
                    "[INV-67] Controller " + leader.id() + " commits the metadata up to " + highWatermark
                            + ", but " + without + " of " + all + " voters do not have it on disk; it leads epoch "
                            + replica.leaderEpoch());
        }
    }

    /** Describes how a node's metadata differs from what is committed; empty if it does not. */
    String difference(SimulatedNode node) {
        QuorumInsight replica = node.quorum();
        Broker broker = node.broker();
        MetadataSource source = broker == null ? null : NodeInsight.metadata(broker);
        if (replica == null || source == null) {
            return "node " + node.id() + " has no metadata";
        }
        if (replica.highWatermark() != committed.size() || replica.endOffset() != committed.size()) {
            return "node " + node.id() + " has the metadata up to " + replica.endOffset() + " and a high watermark of "
                    + replica.highWatermark() + ", but it is committed up to " + committed.size();
        }
        if (!source.image().equals(decided)) {
            return "the metadata of node " + node.id() + " up to "
                    + source.image().lastOffset() + " differs from what is committed";
        }
        return "";
    }

    /** Checks the whole metadata log of a node at the end of the run. */
    void checkWhole(SimulatedNode node) throws IOException {
        QuorumInsight replica = node.quorum();
        if (replica != null) {
            replica.forEachBatch(replica.startOffset(), replica.endOffset(), batch -> {
                if (batch.crc() != batch.computeCrc()) {
                    throw new InvariantViolation("[INV-67] The metadata log of node " + node.id()
                            + " is corrupt at offset " + batch.baseOffset());
                }
                check(node, batch);
            });
        }
    }
}
