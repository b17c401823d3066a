package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.faults.control.ControlledNode;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.DescribeClientQuotasRequest;
import io.tidemark.broker.protocol.message.DescribeClientQuotasResponse;
import io.tidemark.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.DescribeUserScramCredentialsResponse;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A backend whose nodes only record what is done to them. Every running node is registered in the metadata of all
 * nodes.
 */
final class FakeBackend implements NodeRunner {
    final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    final Map<Integer, RuntimeException> startFailures = new HashMap<>();
    final Set<Integer> neverStarting = new HashSet<>();

    /** The errors that stopped nodes. They are cleared when a node is restarted. */
    final Map<Integer, Throwable> faults = new HashMap<>();

    final Set<Integer> fenced = new HashSet<>();

    /** Called with the node's id after a snapshot of the node was taken. */
    IntConsumer afterLook = id -> {};

    Set<Capability> capabilities = EnumSet.allOf(Capability.class);
    private final SortedSet<Integer> registered = new TreeSet<>();

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        return new FakeNode(spec.nodeId(), listener);
    }

    /** Returns for each registered broker whether it is active. */
    private SortedMap<Integer, Boolean> brokers() {
        SortedMap<Integer, Boolean> brokers = new TreeMap<>();
        registered.forEach(id -> brokers.put(id, !fenced.contains(id)));
        return brokers;
    }

    private final class FakeNode implements BackendNode, ControlledNode {
        private final int id;
        private final NodeFaults nodeFaults;

        FakeNode(int id, NodeListener listener) {
            this.id = id;
            this.nodeFaults = new NodeFaults(id, new SystemClock(), new DiskFaults(), listener, topicId -> null);
        }

        @Override
        public CompletableFuture<Void> start() {
            calls.add("start " + id);
            if (startFailures.containsKey(id)) {
                return CompletableFuture.failedFuture(startFailures.get(id));
            }
            if (neverStarting.contains(id)) {
                return new CompletableFuture<>();
            }
            faults.remove(id);
            registered.add(id);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public @Nullable Throwable fault() {
            return faults.get(id);
        }

        @Override
        public CompletableFuture<Void> shutdown() {
            calls.add("shutdown " + id);
            registered.remove(id);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void kill() {
            calls.add("kill " + id);
        }

        @Override
        public void pause() {
            calls.add("pause " + id);
        }

        @Override
        public void resume() {
            calls.add("resume " + id);
        }

        @Override
        public <R> CompletableFuture<R> send(NodeCommand<R> command) {
            return command.runOn(this);
        }

        @Override
        public NodeFaults faults() {
            return nodeFaults;
        }

        @Override
        public CompletableFuture<NodeReport> report() {
            MetadataReport metadata = new MetadataReport(7, brokers(), Map.of(), new TreeMap<>(), Map.of());
            afterLook.accept(id);
            return CompletableFuture.completedFuture(new NodeReport(id, metadata, Map.of(), -1));
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiMessage request) {
            if (request instanceof DescribeClientQuotasRequest) {
                return CompletableFuture.completedFuture(new DescribeClientQuotasResponse().setEntries(List.of()));
            }
            if (request instanceof ApiVersionsRequest) {
                return CompletableFuture.completedFuture(new ApiVersionsResponse());
            }
            if (request instanceof DescribeUserScramCredentialsRequest) {
                return CompletableFuture.completedFuture(new DescribeUserScramCredentialsResponse());
            }
            calls.add("ask " + id);
            return CompletableFuture.failedFuture(new UnsupportedOperationException(request.toString()));
        }

        @Override
        public CompletableFuture<Residencies> pageCache(TopicPartition partition, PageCacheAction action) {
            calls.add(action + " " + id);
            return CompletableFuture.failedFuture(new UnsupportedOperationException("not implemented here"));
        }

        @Override
        public CompletableFuture<List<Metric>> metrics() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<Long> appendUnverified(TopicPartition partition, ByteBuffer batch) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException("not implemented here"));
        }

        @Override
        public CompletableFuture<List<ShareDeliveries>> shareDeliveries(String groupId, boolean endLocks) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public void onPeerCrash(int nodeId) {
            registered.remove(nodeId);
        }
    }
}
