package io.tidemark.broker.quorum;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.controller.Controller;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.controller.ControllerSettings;
import io.tidemark.broker.controller.Policies;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ControllerRegistration;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.FetchSnapshotRequest;
import io.tidemark.broker.protocol.message.FetchSnapshotResponse;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.raft.Leader;
import io.tidemark.broker.raft.VoterSet;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The controller role of a node: a voter of the quorum, which is the active controller while it leads.
 *
 * <p>The active controller appends and replays the records of a command at once, so that the next command sees them. It
 * replies when the high watermark has passed every record that the decision rests on. So its own image is ahead of the
 * committed one, which listeners receive; on a standby both are the same. When a controller stops leading, it drops its
 * uncommitted records and tells waiting requests that it is not the controller. On the node's loop only.
 */
public final class QuorumController implements MetadataSource {
    private final QuorumSettings settings;
    private final Clock clock;
    private final Loop loop;
    private final ControllerRegistration self;
    private final Controller controller;
    private final QuorumAddresses addresses;
    private final ControllerRegistrar registrar;
    private final VoterRegistrar voterRegistrar;
    private final CommittedMetadata committed;
    private final QuorumReplica replica;
    private final MetadataFetches fetches;
    private final QuorumRequests quorumRequests;
    private final ControllerCommands commands;
    private final VoterRequests voterRequests;
    private final SessionExpiry sessions;
    private final NoOpRecords noOps;
    private final TokenExpiry tokenExpiry;
    /** The registrations of the brokers that had crashed before this controller started. */
    private List<BrokerRegistration> crashedEarlier = List.of();

    private boolean isClosed;
    private Loop.@Nullable Timer ticker;

    /**
     * Opens the metadata log. {@link #start} then joins the quorum.
     *
     * @param directory the directory of the metadata log, open
     * @param endpoints the controller listeners of this node, as other nodes reach them
     * @param random seeded, used by this controller only
     */
    public QuorumController(
            QuorumSettings settings,
            NodeDoors doors,
            LogDirectory directory,
            List<Endpoint> endpoints,
            Policies policies,
            RandomGenerator random)
            throws IOException {
        this.settings = settings;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.self = new ControllerRegistration(
                settings.nodeId(), Uuid.random(random), endpoints, ControllerFeatures.supported(settings.values()));
        ControllerSettings controllerSettings = new ControllerSettings(
                settings.nodeId(), settings.clusterId(), settings.values(), policies, directory.folderNames());
        this.controller = new Controller(controllerSettings, random);
        this.committed = new CommittedMetadata(settings.nodeId());
        this.addresses = new QuorumAddresses(settings.voters());
        this.registrar = new ControllerRegistrar(
                self,
                new RemoteControllerChannel(settings, addresses, doors, "controller-registration"),
                settings.requestTimeoutMs());
        this.voterRegistrar = new VoterRegistrar(
                settings, endpoints, new RemoteControllerChannel(settings, addresses, doors, "voter-upkeep"));
        this.replica = new QuorumReplica(
                settings,
                doors,
                directory,
                addresses,
                QuorumMember.controller(endpoints),
                random,
                new QuorumListener());
        this.fetches = new MetadataFetches(
                settings, doors, replica.raft(), replica.log(), this::endpoint, controller::onMetadataApplied);
        this.quorumRequests = new QuorumRequests(settings, replica, addresses, this::endpoint);
        this.commands = new ControllerCommands(settings, controller, committed, replica, fetches::onAppended);
        this.voterRequests = new VoterRequests(
                settings,
                replica.raft(),
                new QuorumVoters(settings, clock, replica, fetches::onAppended),
                commands,
                committed,
                this::endpoint);
        this.sessions = new SessionExpiry(
                settings.nodeId(), doors, controller, commands, controllerSettings.brokerSessionTimeoutMs());
        this.noOps = new NoOpRecords(
                loop, settings.values().intValue(BrokerConfigs.METADATA_MAX_IDLE_INTERVAL_MS), commands::append);
        this.tokenExpiry = new TokenExpiry(settings.values(), doors, controller, commands);
    }

    /** Joins the quorum. */
    public void start() {
        List<ApiMessage> formattedWith = replica.storage().bootstrapRecords();
        if (formattedWith != null) {
            controller.bootstrapFrom(formattedWith);
        } else if (replica.log().endOffset() == 0) {
            replica.storage().format(controller.bootstrapRecords());
        }
        replica.start();
        sessions.start();
        ticker = loop.schedule(sessions.checkIntervalMs(), this::tick);
        noOps.start();
        tokenExpiry.start();
    }

    /**
     * Resigns as the active controller. Does nothing if this node is not active, or if it is the only voter.
     *
     * @param then called when another controller can take over
     */
    public void resign(Runnable then) {
        if (!isActive() || voters().size() < 2) {
            then.run();
        } else {
            replica.resign(then);
        }
    }

    /** Stops the controller. Requests that still wait get no answer. */
    public void close() {
        isClosed = true;
        commands.close();
        if (ticker != null) {
            ticker.cancel();
            ticker = null;
        }
        fetches.close();
        replica.close();
        registrar.close();
        voterRegistrar.close();
        noOps.close();
        tokenExpiry.close();
    }

    @Override
    public MetadataImage image() {
        return committed.image();
    }

    @Override
    public void addListener(MetadataListener listener) {
        committed.addListener(listener);
    }

    /** Returns true while this node leads the quorum. */
    public boolean isActive() {
        return leader() != null;
    }

    /** Returns the epoch in which this node leads the quorum, or -1 if it does not. */
    public int activeEpoch() {
        Leader leader = leader();
        return leader == null ? -1 : leader.leaderEpoch();
    }

    /** Returns the id of the quorum's leader, or -1 if this node does not know one. */
    public int leaderId() {
        return isClosed ? ElectionState.NO_NODE : replica.raft().leaderId();
    }

    /** Returns the high watermark (exclusive), or -1 while it is unknown. */
    public long highWatermark() {
        return isClosed ? -1 : replica.raft().highWatermark();
    }

    QuorumAddresses addresses() {
        return addresses;
    }

    /**
     * Handles the crash of another node. A broker's session ends at once, and a standby starts an election without
     * waiting for the fetch timeout if the leader has crashed.
     */
    public void onPeerCrash(int nodeId) {
        if (isClosed) {
            return;
        }
        controller.onBrokerCrash(nodeId);
        if (isActive()) {
            sessions.fenceExpired(sessions.lastCheckMs());
        } else {
            replica.onPeerCrash(nodeId);
        }
    }

    /**
     * Handles the crashes of brokers that have happened since this node last wrote to its log. The registrations in the log
     * are therefore those of the crashed runs, and get no session. To be called right after {@link #start}.
     */
    public void onEarlierCrashes(Set<Integer> brokerIds) {
        if (brokerIds.isEmpty()) {
            return;
        }
        MetadataImage logged = committed.replay(log(), log().endOffset()).apply();
        crashedEarlier = logged.cluster().brokers().values().stream()
                .filter(broker -> brokerIds.contains(broker.id()))
                .toList();
        if (isActive()) {
            endCrashedSessions(logged);
            sessions.fenceExpired(sessions.lastCheckMs());
        }
    }

    /** Ends the sessions of the brokers that had crashed before the start, unless they have registered again. */
    private void endCrashedSessions(MetadataImage image) {
        for (BrokerRegistration crashed : crashedEarlier) {
            BrokerRegistration latest = image.cluster().broker(crashed.id());
            if (latest != null && latest.incarnationId().equals(crashed.incarnationId())) {
                controller.onBrokerCrash(crashed.id());
            }
        }
    }

    /** Returns this node's copy of the metadata log. */
    QuorumReplica replica() {
        return replica;
    }

    private @Nullable Leader leader() {
        return commands.leader();
    }

    /** Returns the endpoint at which other nodes reach a controller, or null if it is unknown. */
    private @Nullable Endpoint endpoint(int nodeId) {
        ControllerRegistration registered =
                nodeId == self.id() ? self : image().cluster().controllers().get(nodeId);
        if (registered != null && !registered.endpoints().isEmpty()) {
            return registered.endpoints().getFirst();
        }
        QuorumVoter known = addresses.find(nodeId);
        return known == null
                ? null
                : new Endpoint("CONTROLLER", known.host(), known.port(), SecurityProtocol.PLAINTEXT);
    }

    /**
     * Lets the controller decide on a command.
     *
     * @param command receives the controller and the monotonic time
     * @param reply called with the command's reply when the records are committed; never called if the node stops, or
     *     stops leading, before that
     * @return false if this node is not the active controller; the command was not executed then
     */
    public <R> boolean submit(Command<R> command, Consumer<R> reply) {
        return submit(command, reply, () -> {});
    }

    /**
     * Like {@link #submit(Command, Consumer)}.
     *
     * @param onLost called instead of {@code reply} if this node stops leading before the records are committed. They
     *     may still be committed later
     */
    public <R> boolean submit(Command<R> command, Consumer<R> reply, Runnable onLost) {
        if (!isActive()) {
            return false;
        }
        commands.execute(command, clock.monotonicMs(), reply, onLost);
        return true;
    }

    /**
     * A command to the controller.
     *
     * @param <R> the reply's type
     */
    @FunctionalInterface
    public interface Command<R> {
        CommandResult<ApiMessage, R> decide(Controller controller, long nowMs);
    }

    /**
     * Serves a fetch of the metadata log.
     *
     * @param respond called once, now or when there are new records
     */
    public void fetch(FetchRequest request, short version, Consumer<FetchResponse> respond) {
        replica.perform(fetches.fetch(request, version, respond));
    }

    /** Serves a fetch of a metadata snapshot. */
    public FetchSnapshotResponse fetchSnapshot(FetchSnapshotRequest request, short version) {
        int leaderId = leaderId();
        return replica.fetchSnapshot(request, version, leaderId < 0 ? null : endpoint(leaderId));
    }

    /** Returns the part that serves requests of other voters. */
    public QuorumRequests quorumRequests() {
        return quorumRequests;
    }

    /** Returns the part that serves requests to change the voters. */
    public VoterRequests voterRequests() {
        return voterRequests;
    }

    /** Returns the voters according to the log, committed or not. */
    VoterSet voters() {
        return replica.voters().voters();
    }

    /** Returns the finalized kraft.version, committed or not. */
    public short kraftVersion() {
        return replica.voters().kraftVersion();
    }

    public DescribeQuorumResponse describeQuorum(DescribeQuorumRequest request) {
        return QuorumDescription.describe(
                request,
                leader(),
                settings,
                log().endOffset(),
                clock.wallTimeMs(),
                image().cluster().controllers().values());
    }

    /** Reacts to changes of this node's role and of the committed records. */
    private final class QuorumListener implements QuorumReplica.Listener {
        @Override
        public void onLeading(Leader leader) {
            MetadataImage logged = committed.replay(log(), log().endOffset()).apply();
            controller.replay(logged);
            endCrashedSessions(logged);
            addresses.leader(settings.nodeId());
            sessions.onLeading();
            long nowMs = clock.monotonicMs();
            commands.append(controller.onLeader(self, nowMs));
            sessions.fenceExpired(nowMs);
        }

        @Override
        public void onLeadershipLost(int leaderEpoch) {
            committed.forgetUncommitted();
            controller.replay(committed.image());
            commands.onLeadershipLost();
            fetches.onLeadershipLost();
        }

        @Override
        public void onSnapshot(MetadataImage image) {
            committed.onSnapshot(image);
            controller.replay(committed.image());
        }

        @Override
        public MetadataImage image() {
            return committed.image();
        }

        @Override
        public void onHighWatermark(long highWatermark) {
            Leader leader = leader();
            if (leader != null) {
                committed.publishUpTo(highWatermark, log(), leader.epochStartOffset());
                controller.onMetadataApplied(settings.nodeId(), highWatermark - 1);
                // Update the brokers first: a client that learns of a new topic sends its next request to them.
                fetches.onHighWatermark();
                commands.onHighWatermark();
            } else {
                MetadataDelta delta = committed.replay(log(), highWatermark);
                controller.replay(delta.apply());
                committed.publish(delta);
                register();
            }
        }
    }

    private void tick() {
        long nowMs = clock.monotonicMs();
        sessions.forgiveStalls(nowMs);
        if (isActive()) {
            sessions.fenceExpired(nowMs);
            commands.append(controller.balanceLeaders(nowMs));
        } else {
            register();
            voterRegistrar.onTime(replica, nowMs);
        }
        ticker = loop.schedule(sessions.checkIntervalMs(), this::tick);
    }

    /** Registers a standby with the active controller. The active controller registers itself. */
    private void register() {
        if (!isActive() && leaderId() != ElectionState.NO_NODE) {
            registrar.register(image());
        }
    }

    private MetadataLog log() {
        return replica.log();
    }
}
