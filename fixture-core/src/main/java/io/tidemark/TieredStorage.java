package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.tiering.TieringSettings;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.control.RemoteFaultControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.TierState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The remote store of a cluster with {@code remote.log.storage.system.enable=true} (KIP-405), as a target of faults.
 * Thread-safe.
 *
 * <pre>{@code
 * chaos.service(TieredStorage.class).fail();
 * }</pre>
 *
 * <p>The default store is the folder {@code remote-storage} beside the log directories, or the one that
 * {@code rsm.config.dir} names. A restarted broker first reads the topic {@code __remote_log_metadata}, and until then
 * answers fetches of remote records with REPLICA_NOT_AVAILABLE.
 *
 * <h2>Your own store</h2>
 *
 * <p>Name your {@code RemoteStorageManager} in {@code remote.log.storage.manager.class.name}, and pass its settings as
 * broker configs with the prefix {@code rsm.config.}. The class path of the test needs version 4 of
 * {@code kafka-storage-api} and {@code kafka-clients}. Jars in {@code remote.log.storage.manager.class.path} get a
 * class loader of their own.
 *
 * <p>The brokers verify the checksum of each batch that the store returns. If a copy fails, they delete the partial
 * copy at once. After a {@code RetriableRemoteStorageException}, they delete it only when a later copy has succeeded.
 *
 * <h2>Differences from Apache Kafka</h2>
 *
 * <ul>
 *   <li>Segments move sooner. {@code remote.log.manager.task.interval.ms} is 100, and the brokers check the local
 *       retention at that interval too.
 *   <li>{@code __remote_log_metadata} has one partition and up to three replicas. Its minimum ISR is 2, or 1 with fewer
 *       than three brokers. Change these values with {@code rlmm.config.remote.log.metadata.topic.*}. The only other
 *       {@code rlmm.config.*} setting that has an effect is the {@code retention.ms} of that topic.
 *   <li>That topic is flushed after each record. Its records have Kafka's format, but if it has several partitions, a
 *       record may go to another partition than in Kafka.
 *   <li>A broker makes only one call to the store at a time, and has no quotas, caches or metrics for it. It refuses a
 *       custom {@code RemoteLogMetadataManager}.
 *   <li>A share group's dead letter queue gets no key and no value for a record that is only in the remote store.
 *   <li>{@code cluster.saveTo} saves the store only if it is the default folder. A recording never includes it.
 * </ul>
 */
@ApiStatus.Stable
public final class TieredStorage implements FaultyService<TieredStorage.Faults> {
    private final Cluster cluster;

    private TieredStorage(Cluster cluster) {
        this.cluster = cluster;
    }

    static ServiceSpec<?> spec() {
        return cluster -> {
            TieredStorage storage = new TieredStorage(cluster);
            storage.afterReset();
            return storage;
        };
    }

    /**
     * Checks that a test can use the tiered storage of a cluster.
     *
     * @throws IllegalStateException if the cluster has none
     * @throws io.tidemark.errors.UnsupportedByBackendException without {@link Capability#TIERED_STORAGE}
     */
    static void require(Cluster cluster) {
        cluster.require(Capability.TIERED_STORAGE);
        if (cluster.services().find(TieredStorage.class).isEmpty()) {
            throw new IllegalStateException(
                    cluster + " has no tiered storage; start it with the config " + TieringConfigs.ENABLE + "=true");
        }
    }

    @Override
    public String name() {
        return "remote storage";
    }

    @Override
    public String describe() {
        return cluster.members().view().partitions().stream()
                .flatMap(state -> new PartitionTiers(cluster.partition(state.topic(), state.partition()))
                        .snapshotIfPresent().stream())
                .map(TierState::describeReplicas)
                .collect(Collectors.joining());
    }

    @Override
    public Faults faults(Consumer<ServiceFault> listener) {
        return new Faults(cluster.running().control().remoteFaults(), listener);
    }

    /** Creates {@code __remote_log_metadata} while all brokers run. Later, too few may be left for its replicas. */
    @Override
    public void afterReset() {
        ClusterNodes nodes = cluster.members();
        if (!nodes.runningBroker().hasTiers()) {
            return;
        }
        var topic = TieringSettings.metadataTopic(
                ReleaseConfigs.of(cluster.running().spec().config())
                        .broker()
                        .parse(cluster.running().spec().config()));
        String task = "create " + topic.name();
        var result = nodes.callController(
                        new CreateTopicsRequest().setTopics(List.of(topic)), CreateTopicsResponse.class, task)
                .topics()
                .getFirst();
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        if (error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS) {
            throw new ClusterException("Could not " + task + ": " + error + ": " + result.errorMessage());
        }
        Readiness.awaitAmong(nodes, nodes.brokerIds(), List.of(topic.name()), nodes.timeoutMs());
    }

    /** Does nothing: the brokers close their stores. */
    @Override
    public void close() {}

    /**
     * The faults of the remote store. They apply to the calls of all brokers, with the default store and with a plugin.
     *
     * <pre>{@code
     * ServiceFault slow = chaos.service(TieredStorage.class).slow(Duration.ofSeconds(2));
     * slow.heal();
     * }</pre>
     */
    public static final class Faults {
        private final RemoteFaultControl control;
        private final Consumer<ServiceFault> listener;

        private Faults(RemoteFaultControl control, Consumer<ServiceFault> listener) {
            this.control = control;
            this.listener = listener;
        }

        /** Makes all copies, reads and deletions fail. Expired segments then stay in the store. */
        public ServiceFault fail() {
            return inject("fails", new RemoteFault.Failing(Set.of(Operation.values())));
        }

        /** Makes copies fail. Segments then stay on the local disks, whatever the local retention is. */
        public ServiceFault failCopies() {
            return inject("fails to copy", new RemoteFault.Failing(Set.of(Operation.COPY)));
        }

        /**
         * Makes reads fail. Fetches and lookups by time that need remote records get UNKNOWN_SERVER_ERROR, after which
         * Java consumers fetch again. A follower that needs these records stays out of the ISR.
         */
        public ServiceFault failReads() {
            return inject("fails to read", new RemoteFault.Failing(Set.of(Operation.READ)));
        }

        /**
         * Delays each copy, read and deletion, in real time. The heal ends the delays that are in progress. A fetch
         * that needs remote records waits for them, at most for its {@code fetch.max.wait.ms}.
         *
         * @throws IllegalArgumentException if the delay is less than a millisecond
         */
        public ServiceFault slow(Duration delay) {
            if (Deadline.capped(delay).toMillis() < 1) {
                throw new IllegalArgumentException(
                        "The delay of remote storage is [" + delay + "]; expected at least 1 ms");
            }
            return inject(
                    "is slow by " + Deadline.capped(delay).toMillis() + " ms",
                    new RemoteFault.Slow(Deadline.capped(delay).toMillis()));
        }

        /**
         * Makes the remote segment that contains an offset unreadable until the heal. Consumers get stuck before it.
         *
         * @throws IllegalArgumentException if the offset is not in remote storage
         */
        public ServiceFault loseCopy(PartitionHandle partition, long offset) {
            TierState state = partition.tiers().snapshot();
            if (!state.isCopied(offset)) {
                throw new IllegalArgumentException(
                        "Offset [" + offset + "] has no remote copy; wait with tiers().awaitTiered(offset).\n" + state);
            }
            return inject(
                    "has lost offset " + offset + " of " + partition,
                    new RemoteFault.LostCopy(partition.topicPartition(), offset));
        }

        private ServiceFault inject(String text, RemoteFault fault) {
            long id = control.inject(fault);
            ServiceFault injected = ServiceFault.declared(text, () -> control.triggerCount(id), () -> control.heal(id));
            listener.accept(injected);
            return injected;
        }
    }
}
