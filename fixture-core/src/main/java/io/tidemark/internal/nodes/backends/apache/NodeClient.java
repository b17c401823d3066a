package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.faults.control.CallVersions;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.connection.NodeConnection;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one listener of a node, in the newest version that both sides know. Requests block their callers,
 * and each has a connection to itself while it is in progress. Thread-safe.
 *
 * <pre>{@code
 * try (NodeClient client = new NodeClient("localhost:9092")) {
 *     MetadataResponse metadata = client.ask(new MetadataRequest(), MetadataResponse.class);
 * }
 * }</pre>
 */
public final class NodeClient implements Closeable {
    private static final String CLIENT_ID = "tidemark-fixture";
    private static final int TIMEOUT_MS = 60_000;

    /** The version of the first request on a connection. Every supported node knows it. */
    private static final short FIRST_VERSION = 3;

    /** The node closes connections that are idle for longer, after {@code connections.max.idle.ms}. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String address;
    private final Connector connector;
    private final Queue<Idle> idle = new ConcurrentLinkedQueue<>();
    private final Set<NodeConnection> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Map<Short, Short> newestVersions;
    private volatile boolean closed;

    private record Idle(NodeConnection connection, long sinceNanos) {}

    /** Opens connections to the listeners of nodes. */
    @FunctionalInterface
    public interface Connector {
        /**
         * Opens a connection on which requests can be sent.
         *
         * @param timeoutMs how long the connect and each answer may take
         */
        NodeConnection open(String address, int timeoutMs) throws IOException;
    }

    /** @param address the host and port of a listener without TLS and login */
    public NodeClient(String address) {
        this(address, NodeConnection::open);
    }

    /**
     * @param address the host and port of the listener
     * @param connector opens the connections, for example with TLS
     */
    public NodeClient(String address, Connector connector) {
        this.address = address;
        this.connector = connector;
    }

    /** Returns true if the node accepts connections. */
    public boolean isReachable() {
        try {
            idle.add(new Idle(connection(), System.nanoTime()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks for the state of the metadata quorum. The answer has one topic with one partition. */
    public DescribeQuorumResponse describeQuorum() throws IOException {
        DescribeQuorumRequest request = new DescribeQuorumRequest()
                .setTopics(List.of(new DescribeQuorumRequest.TopicData()
                        .setTopicName(InternalTopics.CLUSTER_METADATA)
                        .setPartitions(List.of(new DescribeQuorumRequest.PartitionData().setPartitionIndex(0)))));
        return ask(request, DescribeQuorumResponse.class);
    }

    /** Sends a request and waits for the answer. */
    public <R extends ApiMessage> R ask(ApiMessage request, Class<R> type) throws IOException {
        return type.cast(ask(request));
    }

    /** Sends a request and waits for the answer. */
    public ApiMessage ask(ApiMessage request) throws IOException {
        ApiKey api = ApiKey.forId(request.apiKey());
        if (api == null) {
            throw new IllegalArgumentException(
                    "Only a request can be sent, not a [" + request.getClass().getSimpleName() + "]");
        }
        NodeConnection connection = connection();
        try {
            ApiMessage answer = connection.ask(api, versionOf(api, connection), CLIENT_ID, request);
            idle.add(new Idle(connection, System.nanoTime()));
            return answer;
        } catch (IOException | RuntimeException e) {
            close(connection);
            throw e;
        }
    }

    private NodeConnection connection() throws IOException {
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            if (System.nanoTime() - next.sinceNanos() < IDLE_NANOS
                    && !next.connection().isExpiring()) {
                return next.connection();
            }
            close(next.connection());
        }
        NodeConnection connection = connector.open(address, TIMEOUT_MS);
        open.add(connection);
        if (closed) {
            close(connection);
            throw new IOException("The node at " + address + " was ended");
        }
        return connection;
    }

    private short versionOf(ApiKey api, NodeConnection connection) throws IOException {
        Map<Short, Short> newest = newestVersions;
        if (newest == null) {
            ApiVersionsResponse response = (ApiVersionsResponse) connection.ask(
                    ApiKey.API_VERSIONS,
                    FIRST_VERSION,
                    CLIENT_ID,
                    new ApiVersionsRequest().setClientSoftwareName(CLIENT_ID).setClientSoftwareVersion("1"));
            newest = response.apiKeys().stream()
                    .collect(Collectors.toMap(
                            ApiVersionsResponse.ApiVersion::apiKey, ApiVersionsResponse.ApiVersion::maxVersion));
            newestVersions = newest;
        }
        Short supported = newest.get(api.id());
        if (supported == null) {
            throw new IllegalArgumentException("The node at " + address + " does not serve " + api);
        }
        return (short) Math.min(CallVersions.of(api), supported);
    }

    private void close(NodeConnection connection) {
        open.remove(connection);
        try {
            connection.close();
        } catch (IOException e) {
            // Nothing is sent on it any more.
        }
    }

    /** Closes all connections. Requests in progress fail. */
    @Override
    public void close() {
        closed = true;
        open.forEach(this::close);
    }
}
