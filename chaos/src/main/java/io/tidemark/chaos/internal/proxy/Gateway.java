package io.tidemark.chaos.internal.proxy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.time.Loop.Timer;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.proxy.SessionCleanup.Member;
import io.tidemark.chaos.internal.time.SystemTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A proxy between one instance of the application and the cluster, with one port for each broker. It identifies the
 * clients of the instance, whatever their {@code client.id}. When the instance is killed, the gateway is cut: nothing
 * that the instance sends after that, for example while it closes, reaches a broker. The ports stay reserved until the
 * end of the run, so that a client which is not closed can never reach another instance's gateway.
 *
 * <pre>
 *   open --cut--> cut: requests get an error that no client retries, so that close() of the client returns quickly
 * </pre>
 *
 * Used on the loop of {@link Gateways}, except for thread-safe methods.
 */
public final class Gateway {
    static final String HOST = "127.0.0.1";

    /** Longer than the default of {@code retry.backoff.ms}, so that a retry still finds its connection. */
    private static final long IDLE_AFTER_CUT_MS = 300;

    final HeldTraffic held = new HeldTraffic();

    private final Gateways all;
    private final int instance;
    private final Map<String, Integer> ports = new ConcurrentSkipListMap<>();
    private final Map<Link, GatewayLink> links = new LinkedHashMap<>();
    /** The members that have joined a group, each with the {@code client.id} of its consumer. */
    private final Map<Member, String> members = new LinkedHashMap<>();

    private final Map<Link, Timer> idleAfterCut = new HashMap<>();
    /** When each client has closed a connection, unless the broker or a fault has ended a later one. By {@code client.id}. */
    private final Map<String, Long> closedNanos = new HashMap<>();

    private final ServicePorts services = new ServicePorts(this);
    private final InstanceThreads threads = new InstanceThreads();
    private final GatewayActivity activity = new GatewayActivity();
    private final String bootstrapServers;
    private @Nullable MetadataResponse lastMetadata;
    private @Nullable SessionCleanup endings;
    private volatile boolean failsRequestsAtCut;
    private boolean isCut;
    private boolean isReachable = true;

    Gateway(Gateways all, int instance, List<String> brokers) {
        this.all = all;
        this.instance = instance;
        StringJoiner addresses = new StringJoiner(",");
        for (String broker : brokers) {
            HostPort address = HostPort.parse(broker);
            addresses.add(HOST + ":" + portTo(address.host(), address.port()));
        }
        this.bootstrapServers = addresses.toString();
    }

    /** Returns the bootstrap servers for the instance's clients. Thread-safe. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    /** Returns the number of the instance. Thread-safe. */
    public int instance() {
        return instance;
    }

    /** Returns the address at which the instance reaches another service than Kafka. Thread-safe. */
    public InetSocketAddress addressOf(String name, String host, int port) {
        all().services.add(name);
        return services.addressOf(new ServicePorts.Service(name, host, port));
    }

    /** Returns true if the instance has asked for the address of a service. Thread-safe. */
    public boolean usesServices() {
        return !services.isEmpty();
    }

    /** Returns the threads of the instance. Thread-safe. */
    public InstanceThreads threads() {
        return threads;
    }

    /** Thread-safe. */
    public GatewayActivity activity() {
        return activity;
    }

    /** Returns a view of the ports that lead to brokers. Thread-safe. */
    public Collection<Integer> brokerPorts() {
        return Collections.unmodifiableCollection(ports.values());
    }

    void closeServices() {
        services.close();
    }

    int portTo(String host, int port) {
        String broker = new HostPort(host, port).toString();
        Integer known = ports.get(broker);
        if (known != null) {
            return known;
        }
        try {
            int opened = all.network()
                    .listen(all.security().clients(), new Accepting(host, port))
                    .port();
            ports.put(broker, opened);
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open a port for instance " + instance + " on " + HOST, e);
        }
    }

    public boolean isCut() {
        return isCut;
    }

    /** Sets whether the brokers can be reached. If not, connections are reset, so that clients try again later. */
    public void reachable(boolean reachable) {
        isReachable = reachable;
        if (!reachable) {
            resetLinks();
        }
    }

    /**
     * Makes {@link #cut} answer the open requests with errors, which spares the clients the backoff of a new connection before
     * they can be closed. Not for a process, which could act on an error before it is killed. Thread-safe.
     */
    public void failRequestsAtCut() {
        failsRequestsAtCut = true;
    }

    /** Cuts all connections of the instance. Requests without an answer may or may not have been handled. */
    public void cut() {
        if (isCut) {
            return;
        }
        isCut = true;
        if (failsRequestsAtCut && !all.security().protocol().hasLogin()) {
            failOpenRequests();
        }
        resetLinks();
        services.cut();
        held.release();
        if (usesServices()) {
            threads.releaseFromPools(all);
        }
    }

    /** Holds all bytes in both directions, also those of new connections, as if the instance stood still. */
    public void pause() {
        if (!isCut) {
            held.holdAll();
        }
    }

    /** Delivers what {@link #pause} and {@link Exchange#hold} have held. */
    public void resume() {
        held.release();
    }

    /** Delivers what {@link Exchange#hold} has held on the connection of one exchange. */
    public void resume(Exchange exchange) {
        held.release((Exchange.Connection) exchange.connection());
    }

    /** Returns the number of open connections to brokers. */
    public int kafkaConnections() {
        return (int) links.keySet().stream().filter(Link::isOpen).count();
    }

    /**
     * Returns when some clients have themselves closed their last connection; empty if one is open, or if the broker or a fault has ended it.
     *
     * @param clientIds accepts their {@code client.id}
     * @param onlyOfConsumers true to leave out the connections of a producer with the same id
     */
    public OptionalLong closedNanos(Predicate<String> clientIds, boolean onlyOfConsumers) {
        boolean isOpen = links.entrySet().stream()
                .filter(link -> link.getKey().isOpen())
                .map(Map.Entry::getValue)
                .anyMatch(link -> clientIds.test(link.clientId()) && (link.isOfConsumer() || !onlyOfConsumers));
        return closedNanos.entrySet().stream()
                .filter(closed -> !isOpen && clientIds.test(closed.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max();
    }

    /** Returns the groups that the instance has joined so far. */
    public Set<String> groups() {
        return members.keySet().stream().map(Member::group).collect(Collectors.toSet());
    }

    /** Removes the instance's members from their groups, as a session timeout does. They may join again. */
    public CompletableFuture<Void> expireMembers() {
        return leaveGroups(members.keySet()).answered();
    }

    /**
     * Removes the members whose consumers were closed without leaving their group, as a session timeout does. Kafka Streams
     * leaves one behind when it replaces a thread, and a rebalance waits for it.
     */
    public void expireClosedMembers() {
        Set<String> connected = links.entrySet().stream()
                .filter(link -> link.getKey().isOpen())
                .map(link -> link.getValue().clientId())
                .collect(Collectors.toSet());
        List<Member> closed = members.keySet().stream()
                .filter(member -> !connected.contains(members.get(member)))
                .toList();
        if (!closed.isEmpty()) {
            leaveGroups(closed);
            closed.forEach(members::remove);
        }
    }

    private SessionCleanup leaveGroups(Collection<Member> leaving) {
        SessionCleanup ending = all.newCleanup();
        leaving.forEach(ending::leave);
        return ending;
    }

    private void failOpenRequests() {
        Map<Link, GatewayLink> open = new LinkedHashMap<>(links);
        links.clear();
        open.forEach((client, link) -> {
            link.leaveBroker().forEach(request -> answerAfterCut(client, request));
            closeWhenIdle(client);
        });
    }

    private void resetLinks() {
        new ArrayList<>(links.values()).forEach(GatewayLink::reset);
        links.clear();
    }

    /**
     * Ends the group memberships of the killed instance, and the {@link OpenTransactions} that would time out. Otherwise
     * the test would have to wait for that. Calling it again sends nothing.
     *
     * @return completes when the coordinators have answered
     */
    public CompletableFuture<Void> endSessions() {
        if (endings != null) {
            return endings.answered();
        }
        SessionCleanup ending = leaveGroups(members.keySet());
        endings = ending;
        all.transactions().timeOut(this, ending);
        return ending.answered();
    }

    public Gateways all() {
        return all;
    }

    // ---- data from the brokers' answers

    /**
     * Stores what an answer says about the client or the cluster.
     *
     * @param subject the group or the transactional id of the request; empty for other requests
     */
    void learn(String clientId, String subject, short version, ApiMessage answer) {
        if (answer instanceof MetadataResponse metadata) {
            lastMetadata = metadata;
            for (MetadataResponseTopic topic : metadata.topics()) {
                String name = topic.name();
                if (name != null && topic.errorCode() == 0) {
                    all.topics.put(name, topic);
                }
            }
        } else if (answer instanceof ApiVersionsResponse versions && versions.errorCode() == 0) {
            all.apiVersions.put(version, versions);
        } else if (answer instanceof JoinGroupResponse joined
                && !joined.memberId().isEmpty()) {
            join(clientId, subject, joined.memberId(), ApiKey.LEAVE_GROUP);
        } else if (answer instanceof ConsumerGroupHeartbeatResponse alive && alive.memberEpoch() > 0) {
            join(clientId, subject, alive.memberId(), ApiKey.LEAVE_GROUP);
        } else if (answer instanceof ShareGroupHeartbeatResponse alive && alive.memberEpoch() > 0) {
            join(clientId, subject, alive.memberId(), ApiKey.SHARE_GROUP_HEARTBEAT);
        } else if (answer instanceof StreamsGroupHeartbeatResponse alive && alive.memberEpoch() > 0) {
            join(clientId, subject, alive.memberId(), ApiKey.STREAMS_GROUP_HEARTBEAT);
        } else if (answer instanceof InitProducerIdResponse producer && producer.errorCode() == 0) {
            all.transactions().onEpoch(this, clientId, subject, producer.producerId(), producer.producerEpoch());
        } else if (answer instanceof EndTxnResponse ended && ended.errorCode() == 0 && ended.producerId() >= 0) {
            all.transactions().onEpoch(this, clientId, subject, ended.producerId(), ended.producerEpoch());
        } else if (answer instanceof EndTxnResponse ended && ended.errorCode() == 0) {
            all.transactions().onEnd(this, clientId, subject);
        }
    }

    private void join(String clientId, String group, @Nullable String memberId, ApiKey leavesBy) {
        if (memberId == null) {
            return;
        }
        Member member = new Member(group, memberId, leavesBy);
        members.put(member, clientId);
        SessionCleanup ending = endings;
        if (ending != null) {
            ending.leave(member);
        }
    }

    /** The sender of a closing producer can sleep for its request timeout, unless something happens on a connection. */
    private void closeWhenIdle(Link client) {
        Timer earlier = idleAfterCut.put(client, all.loop().schedule(IDLE_AFTER_CUT_MS, () -> {
            idleAfterCut.remove(client);
            client.close();
        }));
        if (earlier != null) {
            earlier.cancel();
        }
    }

    private void answerAfterCut(Link client, ByteBuf frame) {
        RequestHeader header = RequestParser.header(frame);
        ApiKey apiKey = header == null ? null : ApiKey.forId(header.requestApiKey());
        ApiMessage request = header == null || apiKey == null ? null : RequestParser.body(apiKey, header, frame);
        if (header == null || apiKey == null || request == null) {
            client.close();
            return;
        }
        if (request instanceof ProduceRequest produce && produce.acks() == 0) {
            return;
        }
        short version = header.requestApiVersion();
        ApiMessage answer = ErrorsAfterKill.answer(
                apiKey, version, request, all.apiVersions.get(version), lastMetadata, all.topics);
        if (answer == null) {
            client.close();
        } else {
            client.send(ResponseFrames.encode(apiKey, version, header.correlationId(), answer));
        }
    }

    /** Accepts the connections of the instance's clients to one broker. */
    private final class Accepting implements FrameHandler {
        private final String host;
        private final int port;

        Accepting(String host, int port) {
            this.host = host;
            this.port = port;
        }

        @Override
        public void onOpen(Link client) {
            all.use();
            if (!isReachable) {
                client.reset();
            } else if (!isCut) {
                links.put(client, new GatewayLink(Gateway.this, client, host, port));
            } else if (all.security().protocol().hasLogin()) {
                // The client must log in before it accepts errors. Its broker may be down, but any other can do that.
                HostPort running = HostPort.parse(all.runningBroker());
                links.put(client, new GatewayLink(Gateway.this, client, running.host(), running.port()));
            }
        }

        @Override
        public void onFrame(Link client, ByteBuf frame) {
            GatewayLink link = links.get(client);
            if (link != null && (!isCut || RequestParser.isLogin(frame))) {
                link.onRequest(frame);
            } else if (isCut) {
                answerAfterCut(client, frame);
                closeWhenIdle(client);
            }
        }

        @Override
        public void onClosed(Link client, @Nullable Throwable cause) {
            GatewayLink link = links.get(client);
            if (link != null) {
                if (link.isBroken()) {
                    closedNanos.remove(link.clientId());
                } else {
                    closedNanos.put(link.clientId(), SystemTime.nanos());
                }
                link.onClientClosed();
                held.pass(link, () -> links.remove(client));
            }
        }
    }
}
