package io.tidemark.broker.quorum;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.raft.Follower;
import io.tidemark.broker.raft.Leader;
import io.tidemark.broker.raft.RaftEffect;
import io.tidemark.broker.raft.RaftNode;
import io.tidemark.broker.raft.SnapshotId;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.transport.Peers;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the metadata log from the quorum's leader, and finds the leader if this node does not know it. One fetch is
 * always under way; the leader holds it until there are new records. A voter sends the next fetch only when its log is
 * durable, because the fetch offset acknowledges all records below it. On the node's loop only.
 */
final class QuorumFetcher {
    private static final NodeLog LOG = NodeLog.of(QuorumFetcher.class);
    private static final long MOST_WAIT_MS = 500;

    private final QuorumSettings settings;
    private final Clock clock;
    private final Loop loop;
    private final Peers peers;
    private final QuorumAddresses addresses;
    private final MetadataLog log;
    private final RaftNode raft;
    private final Driver driver;
    private final boolean isDurable;
    private final long waitMs;

    private @Nullable Peer peer;
    private @Nullable QuorumVoter target;

    /** The voter that was last asked for the leader; null while a leader serves this node. */
    private @Nullable QuorumVoter probed;

    private Loop.@Nullable Timer retry;
    private boolean isUnderWay;
    private boolean isProbe;
    private boolean isClosed;

    /** The number of the newest fetch. Responses to older ones are ignored. */
    private int number;

    /**
     * @param isDurable true if the log has to be durable before each fetch, as on a voter
     */
    QuorumFetcher(
            QuorumSettings settings,
            NodeDoors doors,
            QuorumAddresses addresses,
            MetadataLog log,
            RaftNode raft,
            Driver driver,
            boolean isDurable) {
        this.settings = settings;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.peers = doors.peers();
        this.addresses = addresses;
        this.log = log;
        this.raft = raft;
        this.driver = driver;
        this.isDurable = isDurable;
        this.waitMs = Math.max(1, Math.min(MOST_WAIT_MS, settings.fetchTimeoutMs() / 2));
    }

    /** Carries out what a response requires, apart from the append of its records. */
    interface Driver {
        /** Performs the effects of {@link RaftNode} after a response from the leader. */
        void perform(List<RaftEffect> effects);

        /**
         * Fetches the snapshot with the records that the leader's log no longer has.
         *
         * @param leader the leader's address
         * @param leaderEpoch its epoch
         * @param then called on the loop when the log starts at the snapshot's end, or when the fetch has failed
         */
        void fetchSnapshot(QuorumVoter leader, int leaderEpoch, SnapshotId snapshot, Runnable then);
    }

    /** Abandons the current fetch after a change of leader, and fetches again. */
    void redirect() {
        number++;
        isUnderWay = false;
        isProbe = false;
        cancelRetry();
        fetch();
    }

    /** Sends the next fetch, unless one is under way or has to wait. Can be repeated. */
    void fetch() {
        if (isClosed || isUnderWay || retry != null || raft.role() instanceof Leader) {
            return;
        }
        if (isDurable && (raft.isElectionPending() || !log.isDurable())) {
            // This method is called again when they are durable.
            return;
        }
        QuorumVoter asked = choose();
        if (asked.nodeId() == settings.nodeId()) {
            asked = addresses.another(asked);
            if (asked.nodeId() == settings.nodeId()) {
                return;
            }
        }
        send(asked);
    }

    private QuorumVoter choose() {
        int leaderId = raft.role() instanceof Follower follower ? follower.leaderId() : ElectionState.NO_NODE;
        QuorumVoter known = leaderId == ElectionState.NO_NODE ? addresses.leaderOrAny() : addresses.node(leaderId);
        QuorumVoter last = target;
        return isProbe && last != null ? nextProbe(last) : known;
    }

    /** Takes the other voters in turn, since several may be down or know no better leader. */
    private QuorumVoter nextProbe(QuorumVoter last) {
        QuorumVoter next = addresses.another(probed == null ? last : probed);
        probed = next.equals(last) ? addresses.another(last) : next;
        return probed;
    }

    private void send(QuorumVoter asked) {
        Peer link = peer;
        if (link == null || !asked.equals(target)) {
            if (link != null) {
                link.close();
            }
            link = peers.open(asked.host(), asked.port(), "metadata-fetcher");
            peer = link;
            target = asked;
        }
        isUnderWay = true;
        int sent = ++number;
        int leaderEpoch = raft.role().leaderEpoch();
        long timeoutMs = Math.min(settings.requestTimeoutMs(), settings.fetchTimeoutMs()) + waitMs;
        link.send(request(leaderEpoch), timeoutMs, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                // The fetch stays under way until its response is handled. Otherwise, the effects of the response would
                // start another fetch from the same offset.
                if (!isClosed && sent == number) {
                    QuorumFetcher.this.onResponse(asked, leaderEpoch, (FetchResponse) response);
                }
            }

            @Override
            public void onFailure(IOException cause) {
                if (!isClosed && sent == number) {
                    LOG.debug("Node {} got no metadata from {}: {}", settings.nodeId(), asked, cause.getMessage());
                    // Alternate between another voter, which may know a new leader, and this one, which may only have
                    // failed once.
                    isProbe = !isProbe;
                    again();
                }
            }
        });
    }

    private FetchRequest request(int leaderEpoch) {
        FetchRequest request = new FetchRequest()
                .setClusterId(settings.clusterId())
                .setMaxWaitMs((int) waitMs)
                .setMinBytes(1)
                .setMaxBytes(settings.fetchMaxBytes())
                .setReplicaState(new FetchRequest.ReplicaState().setReplicaId(settings.nodeId()));
        FetchRequest.FetchTopic topic = new FetchRequest.FetchTopic().setTopicId(Uuid.METADATA_TOPIC_ID);
        topic.partitions()
                .add(new FetchRequest.FetchPartition()
                        .setPartition(0)
                        .setCurrentLeaderEpoch(leaderEpoch)
                        .setFetchOffset(log.endOffset())
                        .setLastFetchedEpoch(log.lastEpoch())
                        .setReplicaDirectoryId(settings.directoryId())
                        .setPartitionMaxBytes(settings.fetchMaxBytes())
                        .setHighWatermark(raft.highWatermark()));
        request.topics().add(topic);
        return request;
    }

    private void onResponse(QuorumVoter from, int askedEpoch, FetchResponse response) {
        FetchResponse.PartitionData partition = partition(response);
        if (response.errorCode() != ErrorCode.NONE.code() || partition == null) {
            LOG.warn(
                    "Node {} cannot fetch metadata from {}: {}; it tries again",
                    settings.nodeId(),
                    from,
                    ErrorCode.forCode(response.errorCode()));
            again();
            return;
        }
        response.nodeEndpoints()
                .forEach(node -> addresses.learn(new QuorumVoter(node.nodeId(), node.host(), node.port())));
        boolean isServed = partition.errorCode() == ErrorCode.NONE.code();
        int leaderId = partition.currentLeader().leaderId();
        int before = number;
        int epochBefore = raft.role().leaderEpoch();
        driver.perform(raft.onLeaderDiscovered(
                partition.currentLeader().leaderEpoch(), leaderId, isServed, clock.monotonicMs()));
        if (leaderId >= 0 && raft.leaderId() == leaderId) {
            addresses.leader(leaderId);
        }
        if (isClosed || number != before) {
            // The leader has changed, so the next fetch is already under way.
            return;
        }
        boolean isOfLeader = raft.role() instanceof Follower follower && follower.leaderEpoch() == askedEpoch;
        if (isServed && isOfLeader) {
            isProbe = false;
            probed = null;
            take(from, partition);
        } else if (epochBefore != raft.role().leaderEpoch()) {
            next();
        } else {
            isProbe = !isProbe || raft.leaderId() == ElectionState.NO_NODE;
            again();
        }
    }

    private static FetchResponse.@Nullable PartitionData partition(FetchResponse response) {
        if (response.responses().size() != 1
                || response.responses().getFirst().partitions().size() != 1) {
            return null;
        }
        return response.responses().getFirst().partitions().getFirst();
    }

    private void take(QuorumVoter leader, FetchResponse.PartitionData partition) {
        FetchResponse.EpochEndOffset diverging = partition.divergingEpoch();
        FetchResponse.SnapshotId snapshot = partition.snapshotId();
        if (snapshot.endOffset() >= 0 && snapshot.epoch() >= 0) {
            int waiting = number;
            driver.fetchSnapshot(
                    leader, raft.role().leaderEpoch(), new SnapshotId(snapshot.endOffset(), snapshot.epoch()), () -> {
                        if (!isClosed && waiting == number) {
                            again();
                        }
                    });
            return;
        }
        if (diverging.epoch() >= 0) {
            driver.perform(raft.onDiverging(diverging.epoch(), diverging.endOffset(), clock.monotonicMs()));
        } else {
            append(partition.records());
            driver.perform(raft.onFetched(partition.highWatermark(), clock.monotonicMs()));
        }
        next();
    }

    private void next() {
        isUnderWay = false;
        fetch();
    }

    private void append(@Nullable Records records) {
        if (records == null || records.sizeInBytes() == 0) {
            return;
        }
        try {
            log.appendAsFollower(records.toByteBuf(), raft.role().leaderEpoch());
            if (isDurable) {
                log.force();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Node " + settings.nodeId() + " cannot write its metadata log", e);
        }
    }

    private void again() {
        isUnderWay = false;
        if (!isClosed && retry == null) {
            retry = loop.schedule(settings.retryBackoffMs(), () -> {
                retry = null;
                fetch();
            });
        }
    }

    private void cancelRetry() {
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }

    void close() {
        isClosed = true;
        cancelRetry();
        if (peer != null) {
            peer.close();
        }
    }
}
