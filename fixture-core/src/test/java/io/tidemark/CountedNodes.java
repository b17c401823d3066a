package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.faults.control.BrokerCommand.ReadMetrics;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs nodes in this JVM, and counts what the fixture asks of them. */
final class CountedNodes implements NodeRunner {
    private final NodeRunner real = new InProcessBackend();
    private final AtomicInteger snapshots = new AtomicInteger();
    private final AtomicInteger replicas = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger logs = new AtomicInteger();
    private final AtomicInteger values = new AtomicInteger();

    /**
     * @param snapshots of all nodes together
     * @param replicas the number of replicas in these snapshots
     * @param logs how often the files of a replica were read
     * @param values the number of committed offsets and metrics in the replies
     */
    record Cost(int snapshots, int replicas, int requests, int logs, int values) {}

    Cost costOf(Runnable call) {
        Set.of(snapshots, replicas, requests, logs, values).forEach(count -> count.set(0));
        call.run();
        return new Cost(snapshots.get(), replicas.get(), requests.get(), logs.get(), values.get());
    }

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return real.capabilities();
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        return new CountedNode(real.create(spec, listener));
    }

    private final class CountedNode implements BackendNode {
        private final BackendNode node;

        CountedNode(BackendNode node) {
            this.node = node;
        }

        @Override
        public <R> CompletableFuture<R> send(NodeCommand<R> command) {
            if (command instanceof CallApi) {
                requests.incrementAndGet();
            }
            return node.send(command).thenApply(reply -> {
                if (reply instanceof NodeReport report) {
                    snapshots.incrementAndGet();
                    replicas.addAndGet(report.partitions().size());
                } else if (reply instanceof OffsetFetchResponse response) {
                    response.groups()
                            .forEach(group -> group.topics()
                                    .forEach(topic ->
                                            values.addAndGet(topic.partitions().size())));
                } else if (command instanceof ReadMetrics) {
                    values.addAndGet(((List<?>) reply).size());
                }
                return reply;
            });
        }

        @Override
        public CompletableFuture<Void> copyRecords(TopicPartition partition, Path folder) {
            logs.incrementAndGet();
            return node.copyRecords(partition, folder);
        }

        @Override
        public CompletableFuture<Void> start() {
            return node.start();
        }

        @Override
        public CompletableFuture<Void> shutdown() {
            return node.shutdown();
        }

        @Override
        public void kill() {
            node.kill();
        }

        @Override
        public void pause() {
            node.pause();
        }

        @Override
        public void resume() {
            node.resume();
        }
    }
}
