package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddRaftVoterRequest;
import io.tidemark.broker.protocol.message.AddRaftVoterResponse;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse.PartitionData;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.tidemark.broker.protocol.message.RemoveRaftVoterRequest;
import io.tidemark.broker.protocol.message.RemoveRaftVoterResponse;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.NetworkFabric;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A simulated operator of the metadata quorum. It raises kraft.version to 1, and then adds and removes voters
 * (KIP-853). Sometimes it requests two changes at once, or adds a voter with a wrong port, which the voter then has to
 * correct.
 *
 * <p>It never removes one of two voters. If that one is the leader and resigns before the other has received the
 * change, neither can be elected: the leader is no voter by its own log, and the other's log is behind. Kafka leaves
 * this to an operator. It also never adds a second voter to a single one. If the first fails before the second has
 * received the change, the second still follows it as an observer and rejects the pre-vote of its next incarnation
 * (KIP-996).
 */
public final class QuorumAdmin extends SimulatedClient {
    private static final int WRONG_PORT = 9_099;
    private static final byte UPGRADE = 1;
    private static final long SETTLED_US = 6 * World.SECOND;
    private static final Set<ErrorCode> REFUSALS = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.DUPLICATE_VOTER,
            ErrorCode.VOTER_NOT_FOUND,
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.INVALID_REQUEST);

    private long removedUs = -1;
    private boolean isWrong;

    public QuorumAdmin(World world, ClusterOracle oracle, SimulatedMachine machine, int brokers) {
        super(world, oracle, machine, brokers);
    }

    @Override
    public void start() {
        loop.execute(this::upgrade);
    }

    private void upgrade() {
        UpdateFeaturesRequest request = new UpdateFeaturesRequest().setTimeoutMs(2_000);
        request.featureUpdates()
                .add(new UpdateFeaturesRequest.FeatureUpdateKey()
                        .setFeature("kraft.version")
                        .setMaxVersionLevel((short) 1)
                        .setUpgradeType(UPGRADE));
        Runnable again = () -> later(200, this::upgrade);
        send(
                anyBroker(),
                request,
                -1,
                response -> {
                    if (((UpdateFeaturesResponse) response).errorCode() != 0) {
                        again.run();
                    }
                },
                again);
    }

    /**
     * Adds or removes one voter, or two. The request goes through a broker or a controller. The controller may be a
     * leader that is cut off from the others, or a former leader.
     *
     * @param controller the id of the controller to send the request to, or 0 for a random node
     */
    public void change(int controller) {
        loop.execute(() -> {
            List<Integer> controllers = oracle.controllerIds();
            Road road = controller > 0
                    ? byController(controller)
                    : random.nextInt(2) == 0
                            ? this::sendToAnyBroker
                            : byController(controllers.get(random.nextInt(controllers.size())));
            describe(road, quorum -> {
                change(road, quorum);
                if (random.nextInt(5) == 0) {
                    change(road, quorum);
                }
            });
        });
    }

    /** A way to send a request to the quorum's leader. */
    private interface Road {
        void send(ApiMessage request, Consumer<ApiMessage> onResponse, Runnable onFailure);
    }

    private void sendToAnyBroker(ApiMessage request, Consumer<ApiMessage> onResponse, Runnable onFailure) {
        send(anyBroker(), request, -1, onResponse, onFailure);
    }

    private Road byController(int id) {
        return (request, onResponse, onFailure) -> sendToController(id, request, onResponse, onFailure);
    }

    /** Returns whether a voter may be removed. An earlier removal without a response may still take effect. */
    private boolean mayRemove(int voters) {
        return voters > 2 && !isWrong && (removedUs < 0 || world.nowUs() - removedUs > SETTLED_US);
    }

    private void describe(Road road, Consumer<PartitionData> then) {
        DescribeQuorumRequest request = new DescribeQuorumRequest();
        DescribeQuorumRequest.TopicData topic =
                new DescribeQuorumRequest.TopicData().setTopicName("__cluster_metadata");
        topic.partitions().add(new DescribeQuorumRequest.PartitionData().setPartitionIndex(0));
        request.topics().add(topic);
        road.send(
                request,
                response -> {
                    List<DescribeQuorumResponse.TopicData> topics = ((DescribeQuorumResponse) response).topics();
                    if (!topics.isEmpty()
                            && topics.get(0).partitions().get(0).errorCode() == 0
                            && !topics.get(0)
                                    .partitions()
                                    .get(0)
                                    .currentVoters()
                                    .isEmpty()) {
                        then.accept(topics.get(0).partitions().get(0));
                    }
                },
                () -> {});
    }

    private void change(Road road, PartitionData quorum) {
        List<ReplicaState> observers = new ArrayList<>(quorum.observers());
        observers.removeIf(observer -> !oracle.controllerIds().contains(observer.replicaId()));
        int voters = quorum.currentVoters().size();
        if (voters < 2) {
            return;
        }
        boolean isAddition = !observers.isEmpty() && random.nextInt(100) < 55;
        if (isAddition) {
            add(road, observers.get(random.nextInt(observers.size())), voters);
        } else if (!mayRemove(voters)) {
            return;
        } else if (random.nextInt(3) == 0) {
            quorum.currentVoters().stream()
                    .filter(voter -> voter.replicaId() == quorum.leaderId())
                    .forEach(leader -> remove(road, leader));
        } else {
            remove(road, quorum.currentVoters().get(random.nextInt(voters)));
        }
    }

    /** Returns whether to add a voter with a wrong port. The other voters cannot reach it, so they need a majority. */
    private boolean mayBeWrong(int voters) {
        return !isWrong && voters > 2 && random.nextInt(3) == 0;
    }

    private void add(Road road, ReplicaState observer, int voters) {
        boolean isWrongNow = mayBeWrong(voters);
        isWrong |= isWrongNow;
        int id = observer.replicaId();
        AddRaftVoterRequest request = new AddRaftVoterRequest()
                .setClusterId(SimulatedCluster.CLUSTER_ID)
                .setTimeoutMs(2_000)
                .setVoterId(id)
                .setVoterDirectoryId(observer.replicaDirectoryId());
        request.listeners()
                .add(new AddRaftVoterRequest.Listener()
                        .setName("CONTROLLER")
                        .setHost(NetworkFabric.hostOf(id))
                        .setPort(isWrongNow ? WRONG_PORT : SimulatedCluster.CONTROLLER_PORT));
        request(road, id, true, request);
    }

    private void remove(Road road, ReplicaState voter) {
        removedUs = world.nowUs();
        request(
                road,
                voter.replicaId(),
                false,
                new RemoveRaftVoterRequest()
                        .setClusterId(SimulatedCluster.CLUSTER_ID)
                        .setVoterId(voter.replicaId())
                        .setVoterDirectoryId(voter.replicaDirectoryId()));
    }

    /** A controller that cannot append a voter set answers with this error ({@code QuorumVoters.unwritten}). */
    private boolean isOfFailedDisk(ErrorCode error) {
        return error == ErrorCode.UNKNOWN_SERVER_ERROR
                && oracle.controllerIds().stream().anyMatch(oracle::hasDiskFailed);
    }

    private void request(Road road, int voter, boolean isAddition, ApiMessage request) {
        String what = (isAddition ? "ADD VOTER " : "REMOVE VOTER ") + voter;
        world.trace().note(world.nowUs(), machine.id(), what, 0, 0);
        road.send(
                request,
                response -> {
                    ErrorCode error = ErrorCode.forCode(
                            response instanceof AddRaftVoterResponse added
                                    ? added.errorCode()
                                    : ((RemoveRaftVoterResponse) response).errorCode());
                    world.trace().note(world.nowUs(), machine.id(), what + ": " + error, 0, 0);
                    if (!isAddition) {
                        removedUs = -1;
                    }
                    if (error == ErrorCode.NONE) {
                        oracle.quorum().voters().onAnswered(voter, isAddition);
                    } else if (!REFUSALS.contains(error) && !isOfFailedDisk(error)) {
                        oracle.onUnexpected(machine.id(), what + " failed with " + error);
                    }
                },
                () -> {});
    }
}
