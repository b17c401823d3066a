package io.tidemark.internal.nodes.control;

import io.tidemark.broker.faults.control.FaultCommand.DeclareRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.HealRequestFault;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.backends.ClusterCommands;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds out which partitions consumers fetch. A watch is a request fault without an effect, for which the nodes report
 * the whole fetch session of each request. It is not among the faults of the test. Thread-safe.
 *
 * <pre>{@code
 * try (FetchWatches.Watch watch = control.fetchWatches().watch("orders", Set.of("billing-1"))) {
 *     await().until(() -> watch.hasSeen("orders-0"));
 * }
 * }</pre>
 */
public final class FetchWatches {
    private final ClusterCommands commands;
    private final Map<Long, Watch> watches = new ConcurrentHashMap<>();

    /** Counts down, because the faults of the test have the positive ids. */
    private final AtomicLong lastId = new AtomicLong();

    FetchWatches(ClusterCommands commands) {
        this.commands = commands;
    }

    /** Watches the fetches that some clients send from now on. */
    public Watch watch(String topic, Set<String> clientIds) {
        Watch watch = new Watch(lastId.decrementAndGet());
        watches.put(watch.id, watch);
        RequestScope scope = RequestScope.CLIENTS
                .on(Set.of(ApiKey.FETCH))
                .fromClients(clientIds)
                .topic(topic);
        commands.begin(
                watch,
                new DeclareRequestFault(
                        new RequestFaultSpec(watch.id, scope, Trigger.always(0), new TimingAction.Delay(0, 0, false))));
        return watch;
    }

    void onTriggered(RequestFaultTriggered event) {
        Watch watch = watches.get(event.faultId());
        if (watch != null) {
            watch.partitions.addAll(List.of(event.about().split(" ", -1)));
        }
    }

    /** Collects the fetched partitions until it is closed. */
    public final class Watch implements AutoCloseable {
        private final long id;
        private final Set<String> partitions = ConcurrentHashMap.newKeySet();

        private Watch(long id) {
            this.id = id;
        }

        /** Returns true if a partition, as in {@code orders-0}, was fetched. */
        public boolean hasSeen(String partition) {
            return partitions.contains(partition);
        }

        @Override
        public void close() {
            commands.end(this, new HealRequestFault(id));
            watches.remove(id);
        }
    }
}
