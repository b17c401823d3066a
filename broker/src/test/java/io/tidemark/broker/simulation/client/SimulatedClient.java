package io.tidemark.broker.simulation.client;

import io.tidemark.broker.BrokerEnvironment.HostLimits;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.network.PeerClients;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.NetworkFabric;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedHost;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The base class of the simulated clients, with a machine, links to the brokers and the client's metadata. */
public abstract class SimulatedClient {
    protected static final long REQUEST_TIMEOUT_MS = 2_500;
    private static final long RETRY_MS = 60;

    protected final World world;
    protected final ClusterOracle oracle;
    protected final SplittableRandom random;
    protected final Loop loop;
    protected final SimulatedMachine machine;
    private final int brokers;
    private final PeerClients peers;
    private final Map<String, Peer> links = new TreeMap<>();
    private final Map<String, Topic> topics = new TreeMap<>();
    private final Map<Integer, Network.Link> oneWay = new TreeMap<>();
    private final SimulatedHost host;
    private boolean isRefreshing;

    protected SimulatedClient(World world, ClusterOracle oracle, SimulatedMachine machine, int brokers) {
        this.world = world;
        this.oracle = oracle;
        this.machine = machine;
        this.brokers = brokers;
        this.random = world.random().split();
        this.host = (SimulatedHost) machine.newHost("client", new HostLimits(1 << 20, 1_000), fault -> {
            throw new IllegalStateException("A simulated client has failed", fault);
        });
        this.loop = host.loop();
        this.peers =
                new PeerClients(machine.id(), "", SecurityProtocol.PLAINTEXT, host.network(), loop, machine.clock());
    }

    /** The metadata of a topic that this client has. */
    protected static final class Topic {
        public final Uuid id;
        public final Map<Integer, Integer> leaders = new TreeMap<>();
        final Map<Integer, Integer> epochs = new TreeMap<>();

        Topic(Uuid id) {
            this.id = id;
        }

        public int leader(int partition) {
            return leaders.getOrDefault(partition, -1);
        }

        public int epoch(int partition) {
            return epochs.getOrDefault(partition, -1);
        }
    }

    public abstract void start();

    protected @Nullable Topic topic(String name) {
        return topics.get(name);
    }

    protected void send(
            int broker, ApiMessage request, int version, Consumer<ApiMessage> onResponse, Runnable onFailure) {
        send(broker, SimulatedCluster.PORT, request, version, onResponse, onFailure);
    }

    /** Sends a request to the controller listener of a node. */
    void sendToController(int controller, ApiMessage request, Consumer<ApiMessage> onResponse, Runnable onFailure) {
        send(controller, SimulatedCluster.CONTROLLER_PORT, request, -1, onResponse, onFailure);
    }

    private void send(
            int node, int port, ApiMessage request, int version, Consumer<ApiMessage> onResponse, Runnable onFailure) {
        Peer peer = links.computeIfAbsent(
                NetworkFabric.hostOf(node) + ":" + port,
                address -> peers.open(NetworkFabric.hostOf(node), port, "client"));
        Peer.Reply reply = new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                onResponse.accept(response);
            }

            @Override
            public void onFailure(IOException cause) {
                onFailure.run();
            }
        };
        if (version < 0) {
            peer.send(request, REQUEST_TIMEOUT_MS, reply);
        } else {
            peer.send(request, (short) version, REQUEST_TIMEOUT_MS, reply);
        }
    }

    /** Sends a request that has no response. It uses separate links, because the others match responses to requests. */
    protected void sendOneWay(int broker, ApiMessage request, int version) {
        Network.Link link = oneWay.get(broker);
        if (link == null || !link.isOpen()) {
            Endpoint endpoint = Endpoint.plaintext(NetworkFabric.hostOf(broker), SimulatedCluster.PORT);
            link = host.network().connect(endpoint, (from, frame) -> {});
            oneWay.put(broker, link);
        }
        ApiKey key = ApiKey.forId(request.apiKey());
        link.send(RequestFrames.encode(key, (short) version, 0, "one-way", request));
    }

    /** Closes the links that await responses, as the operating system does for a killed process. */
    protected void disconnect() {
        links.values().forEach(Peer::close);
    }

    protected int anyBroker() {
        return random.nextInt(1, brokers + 1);
    }

    protected void later(long delayMs, Runnable task) {
        loop.schedule(delayMs, task);
    }

    /** Requests the metadata from random brokers until one of them responds. */
    protected void refresh() {
        if (isRefreshing) {
            return;
        }
        isRefreshing = true;
        ask();
    }

    /** Stands for {@code metadata.max.age.ms}, without the requests that would bring no new partition. */
    protected void refreshIfGrown(String name) {
        Topic known = topics.get(name);
        TopicImage decided = known == null ? null : oracle.decided().topics().topic(known.id);
        if (decided != null && decided.partitions().size() > known.leaders.size()) {
            refresh();
        }
    }

    private void ask() {
        send(
                anyBroker(),
                new MetadataRequest().setTopics(null),
                -1,
                response -> {
                    isRefreshing = false;
                    take((MetadataResponse) response);
                },
                () -> later(RETRY_MS, this::ask));
    }

    private void take(MetadataResponse response) {
        for (MetadataResponse.MetadataResponseTopic answer : response.topics()) {
            String name = answer.name();
            if (answer.errorCode() != 0 || name == null) {
                continue;
            }
            Topic known = topics.get(name);
            if (known == null || !known.id.equals(answer.topicId())) {
                if (known != null && oracle.isDeleted(answer.topicId())) {
                    continue;
                }
                known = new Topic(answer.topicId());
                topics.put(name, known);
            }
            for (MetadataResponse.MetadataResponsePartition partition : answer.partitions()) {
                int number = partition.partitionIndex();
                // A broker with older metadata may still name an earlier leader.
                if (partition.leaderEpoch() >= known.epoch(number)) {
                    known.epochs.put(number, partition.leaderEpoch());
                    known.leaders.put(number, partition.leaderId());
                }
            }
        }
    }
}
