package io.tidemark.broker.quorum;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.message.FetchSnapshotRequest;
import io.tidemark.broker.protocol.message.FetchSnapshotResponse;
import io.tidemark.broker.quorum.snapshot.SnapshotReader.Snapshot;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.raft.Leader;
import io.tidemark.broker.raft.RaftEffect;
import io.tidemark.broker.raft.RaftNode;
import io.tidemark.broker.raft.RaftReply;
import io.tidemark.broker.raft.RaftRequest;
import io.tidemark.broker.raft.ReplicaKey;
import io.tidemark.broker.raft.SnapshotId;
import io.tidemark.broker.raft.Voter;
import io.tidemark.broker.raft.VoterHistory;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's copy of the metadata log and its part in the quorum. It performs what {@link RaftNode} decides. On a
 * controller, the vote, the epoch and the log are forced before other nodes learn of them. On a broker they are not,
 * because no other node relies on its copy. On the node's loop only.
 */
final class QuorumReplica {
    private static final NodeLog LOG = NodeLog.of(QuorumReplica.class);
    private static final String ELECTION_LANE = "quorum-state";
    private static final long RESIGN_TIMEOUT_MS = 1_000;

    private final QuorumSettings settings;
    private final Clock clock;
    private final Loop loop;
    private final QuorumPeers quorumPeers;
    private final QuorumAddresses addresses;
    private final Listener listener;
    private final boolean isDurable;
    private final LogDirectory directory;
    private final MetadataStorage storage;
    private final VoterHistory voters;
    private final MetadataLog log;
    private final SnapshotServer snapshotServer;
    private final SnapshotFetcher snapshotFetcher;
    private final QuorumStateFile file;
    private final RaftNode raft;
    private final QuorumFetcher fetcher;
    private final ElectionTimer timer;
    private final SortedMap<Long, Consumer<RaftReply>> asked = new TreeMap<>();
    private long nextRequestId;
    private boolean isClosed;

    /**
     * Opens the log. {@link #start} then joins the quorum.
     *
     * @param directory the directory of the metadata log, open
     * @param addresses the addresses of the voters
     * @param random seeded, for the election timeouts
     */
    QuorumReplica(
            QuorumSettings settings,
            NodeDoors doors,
            LogDirectory directory,
            QuorumAddresses addresses,
            QuorumMember member,
            RandomGenerator random,
            Listener listener)
            throws IOException {
        this.settings = settings;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.isDurable = member.isDurable();
        this.listener = listener;
        this.directory = directory;
        this.storage = new MetadataStorage(settings, doors, directory, this::onLogDurable);
        this.voters = storage.voters();
        this.log = storage.log();
        this.snapshotServer = new SnapshotServer(settings, storage.snapshots());
        this.snapshotFetcher = new SnapshotFetcher(settings, doors, log.folder(), new SnapshotInstaller());
        this.file = new QuorumStateFile(doors.disk(), log.folder(), settings.voterIds());
        this.raft = new RaftNode(
                settings.raft(), voters.voters(), isDurable ? file.read() : file.readOrInitial(), log, random);
        this.quorumPeers = new QuorumPeers(settings, doors.peers(), member.endpoints());
        this.addresses = addresses;
        addresses.learn(voters.voters());
        this.fetcher = new QuorumFetcher(settings, doors, addresses, log, raft, new FetchDriver(), isDurable);
        this.timer = new ElectionTimer(settings.nodeId(), doors, raft, this::perform);
    }

    /** Receives the events of a replica. On the node's loop. */
    interface Listener {
        /** This node leads from now on. The control records that start its epoch are at the end of its log. */
        default void onLeading(Leader leader) {}

        /** This node no longer leads. Its uncommitted records may be truncated. */
        default void onLeadershipLost(int leaderEpoch) {}

        /** All records below the high watermark are committed. */
        void onHighWatermark(long highWatermark);

        /**
         * A snapshot replaces the committed metadata: at the start, or because the leader's log no longer has the
         * records.
         */
        void onSnapshot(MetadataImage image);

        /** Returns the image of the committed records so far. */
        MetadataImage image();
    }

    /** Replaces the log by a fetched snapshot. */
    private final class SnapshotInstaller implements SnapshotFetcher.Installer {
        @Override
        public void onPiece() {
            perform(raft.onSnapshotChunk(clock.monotonicMs()));
        }

        @Override
        public void install(SnapshotId id, Snapshot snapshot) throws IOException {
            storage.replaceBy(id, snapshot);
            listener.onSnapshot(snapshot.image());
            perform(raft.onSnapshotLoaded(id, clock.monotonicMs()));
        }
    }

    /** Performs what the responses of the leader require. */
    private final class FetchDriver implements QuorumFetcher.Driver {
        @Override
        public void perform(List<RaftEffect> effects) {
            timer.onLeaderContact();
            QuorumReplica.this.perform(effects);
        }

        @Override
        public void fetchSnapshot(QuorumVoter leader, int leaderEpoch, SnapshotId snapshot, Runnable then) {
            snapshotFetcher.fetch(leader, leaderEpoch, snapshot, then);
        }
    }

    /**
     * Serves a replica that fetches a snapshot.
     *
     * @param leader the leader's endpoint, or null if it is unknown
     */
    FetchSnapshotResponse fetchSnapshot(FetchSnapshotRequest request, short version, @Nullable Endpoint leader) {
        for (FetchSnapshotRequest.TopicSnapshot topic : request.topics()) {
            for (FetchSnapshotRequest.PartitionSnapshot partition : topic.partitions()) {
                raft.onSnapshotFetch(
                        new ReplicaKey(request.replicaId(), partition.replicaDirectoryId()), clock.monotonicMs());
            }
        }
        SnapshotServer.View view = new SnapshotServer.View(
                raft.role() instanceof Leader, raft.role().leaderEpoch(), raft.leaderId(), leader);
        return snapshotServer.serve(request, version, view);
    }

    /** Joins the quorum. */
    void start() {
        Snapshot loaded = storage.takeLoaded();
        if (loaded != null) {
            listener.onSnapshot(loaded.image());
        }
        storage.snapshots().start();
        if (isDurable && log.endOffset() > 0) {
            // Records of a previous run may be in the page cache only. Force them before a leader counts them as
            // durable.
            log.force();
        }
        if (isDurable) {
            directory.forceFormat(ELECTION_LANE);
        }
        perform(raft.start(clock.monotonicMs()));
        if (settings.startsFirstElection()) {
            perform(raft.startFirstElection(clock.monotonicMs()));
        }
    }

    MetadataStorage storage() {
        return storage;
    }

    /** Returns the voters according to the log. */
    VoterHistory voters() {
        return voters;
    }

    RaftNode raft() {
        return raft;
    }

    MetadataLog log() {
        return log;
    }

    /** Serves another voter's request. The reply is sent when the state that it rests on is durable. */
    void serve(RaftRequest request, Consumer<RaftReply> respond) {
        long requestId = nextRequestId++;
        asked.put(requestId, respond);
        perform(raft.onRequest(requestId, request, clock.monotonicMs()));
    }

    /** Handles the crash of another node. */
    void onPeerCrash(int nodeId) {
        perform(raft.onCrash(nodeId, clock.monotonicMs()));
    }

    /** Performs the effects of {@link RaftNode}. */
    void perform(List<RaftEffect> effects) {
        if (isClosed) {
            return;
        }
        effects.forEach(this::perform);
        if (raft.voters() != voters.voters()) {
            // The last set of voters in the log takes effect, committed or not.
            addresses.learn(voters.voters());
            raft.onVoters(voters.voters(), clock.monotonicMs()).forEach(this::perform);
        }
        timer.schedule();
        fetcher.fetch();
    }

    private void perform(RaftEffect effect) {
        if (effect instanceof RaftEffect.PersistElection persist) {
            persist(persist.state());
        } else if (effect instanceof RaftEffect.BeginEpoch begin) {
            beginEpoch(begin.leader());
        } else if (effect instanceof RaftEffect.EndEpoch end) {
            LOG.info("Controller {} no longer leads the quorum in epoch {}", settings.nodeId(), end.leaderEpoch());
            listener.onLeadershipLost(end.leaderEpoch());
        } else if (effect instanceof RaftEffect.LeaderChanged changed) {
            LOG.debug(
                    "Node {} knows of leader {} in epoch {}",
                    settings.nodeId(),
                    changed.leaderId(),
                    changed.leaderEpoch());
            fetcher.redirect();
        } else if (effect instanceof RaftEffect.HighWatermarkMoved moved) {
            listener.onHighWatermark(moved.highWatermark());
            storage.snapshots().onCommitted(listener.image());
        } else if (effect instanceof RaftEffect.Truncate truncate) {
            truncate(truncate.endOffset());
        } else if (effect instanceof RaftEffect.Send send) {
            send(send.to(), send.request());
        } else if (effect instanceof RaftEffect.Answer answer) {
            Consumer<RaftReply> respond = asked.remove(answer.requestId());
            if (respond != null) {
                respond.accept(answer.reply());
            }
        }
    }

    private void persist(ElectionState state) {
        short kraftVersion = voters.kraftVersion();
        loop.runOffLoop(
                ELECTION_LANE,
                () -> {
                    if (isDurable) {
                        file.write(state, kraftVersion);
                    } else {
                        file.writeWithoutForce(state, kraftVersion);
                    }
                    return state;
                },
                (written, failure) -> {
                    if (isDurable) {
                        onPersisted(state, failure);
                    } else if (failure != null) {
                        LOG.warn("Broker {} could not write {}", settings.nodeId(), state, failure);
                    }
                });
        if (!isDurable) {
            // A broker does not vote, so nothing has to wait for this write.
            perform(raft.onElectionDurable(state));
        }
    }

    private void onPersisted(ElectionState state, @Nullable Throwable failure) {
        if (failure != null) {
            throw new UncheckedIOException(
                    "Controller " + settings.nodeId() + " could not write its election state",
                    failure instanceof IOException io ? io : new IOException(failure));
        }
        if (!isClosed) {
            perform(raft.onElectionDurable(state));
        }
    }

    private void beginEpoch(Leader leader) {
        try {
            log.beginEpoch(leader, settings.nodeId());
            if (voters.kraftVersion() > 0 && voters.votersOffset() < 0) {
                // So far, the voters are only in the folder of this node, which was formatted with them.
                log.appendKraftVersion(leader.leaderEpoch(), voters.kraftVersion());
                log.appendVoters(leader.leaderEpoch(), voters.voters());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Controller " + settings.nodeId() + " could not begin its epoch", e);
        }
        LOG.debug("Controller {} leads in epoch {}", settings.nodeId(), leader.leaderEpoch());
        listener.onLeading(leader);
    }

    private void truncate(long endOffset) {
        if (endOffset < raft.highWatermark()) {
            throw new IllegalStateException("The metadata log of the quorum's leader differs from that of node "
                    + settings.nodeId() + " from offset " + endOffset + " on, but records below " + raft.highWatermark()
                    + " were committed. The quorum has lost committed metadata; create a new cluster");
        }
        LOG.info("Node {} truncates its metadata log to {}, where the leader's differs", settings.nodeId(), endOffset);
        try {
            log.truncateTo(endOffset);
        } catch (IOException e) {
            throw new UncheckedIOException("Node " + settings.nodeId() + " cannot truncate its metadata log", e);
        }
    }

    private void send(Voter to, RaftRequest request) {
        quorumPeers.send(to, request, reply -> onAnswer(to, request, reply));
    }

    private void onAnswer(Voter from, RaftRequest request, @Nullable RaftReply reply) {
        long nowMs = clock.monotonicMs();
        perform(
                reply == null
                        ? raft.onNoReply(from.nodeId(), request, nowMs)
                        : raft.onReply(from.nodeId(), request, reply, nowMs));
    }

    private void onLogDurable(long endOffset) {
        if (!isClosed) {
            perform(raft.onLogDurable(endOffset));
        }
    }

    /**
     * Resigns if this node leads, and asks the others to elect a new leader.
     *
     * @param then called when they have answered, or after a timeout
     */
    void resign(Runnable then) {
        List<RaftEffect> effects = raft.resign(clock.monotonicMs());
        long[] open = {1};
        Loop.Timer deadline = loop.schedule(RESIGN_TIMEOUT_MS, () -> {
            if (open[0] > 0) {
                open[0] = -1;
                then.run();
            }
        });
        Runnable settled = () -> {
            if (--open[0] == 0) {
                deadline.cancel();
                then.run();
            }
        };
        for (RaftEffect effect : effects) {
            if (effect instanceof RaftEffect.Send send && send.request() instanceof RaftRequest.EndQuorumEpoch) {
                open[0]++;
                quorumPeers.send(send.to(), send.request(), reply -> settled.run());
            } else {
                perform(effect);
            }
        }
        settled.run();
    }

    void close() {
        isClosed = true;
        timer.close();
        fetcher.close();
        snapshotFetcher.close();
        storage.snapshots().close();
        storage.log().close();
        quorumPeers.close();
        asked.clear();
    }
}
