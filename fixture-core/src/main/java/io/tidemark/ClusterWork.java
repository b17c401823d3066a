package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.lifecycle.Withdrawals;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.observe.inspection.GroupInspection;
import io.tidemark.internal.observe.inspection.LostMarkers;
import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.internal.observe.quiet.Backlog;
import io.tidemark.internal.observe.quiet.ExtraWaits;
import io.tidemark.internal.observe.quiet.Obstacle;
import io.tidemark.internal.observe.quiet.ProcessingProof;
import io.tidemark.internal.observe.quiet.ProofScope;
import io.tidemark.internal.observe.quiet.QuietCheck;
import io.tidemark.internal.observe.quiet.TestScope;
import io.tidemark.state.TransactionSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the fixture's other packages what they need to know whether an application has processed its input. Thread-safe.
 *
 * <pre>{@code
 * boolean isProcessed = ClusterWork.obstacles(cluster, List.of("orders"), List.of(), "bills", null).isEmpty();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterWork {
    private ClusterWork() {}

    public static LocalClients localClients(Cluster cluster) {
        // Each injected client comes here, and a lambda is slow on first use in a cold JVM.
        LocalClients first = new LocalClients(TestMistakes.of(cluster));
        return (LocalClients)
                Objects.requireNonNullElse(cluster.attachments.putIfAbsent(LocalClients.class, first), first);
    }

    /**
     * Selects the records of {@link TopicHandle#forEachRecord} in each partition, in order. Takes one settled view, and reads
     * no record yet.
     */
    public static List<ReadableLog> logs(TopicHandle topic, boolean readCommitted) {
        return topic.logs(readCommitted);
    }

    /** Says that an assertion has its proof since a moment, and waits only for further groups. Returns what ends that wait. */
    public static Runnable beginExtraWait(Cluster cluster, List<String> inputs, String output, long startNanos) {
        return extraWaits(cluster).begin(inputs, output, startNanos);
    }

    private static ExtraWaits extraWaits(Cluster cluster) {
        return ClusterInternals.attached(cluster, ExtraWaits.class, ExtraWaits::new);
    }

    /**
     * Returns true if records of a topic were removed or aborted during the running test, or are in an open transaction.
     *
     * @throws IllegalStateException if a partition has no leader
     */
    public static boolean hasWithdrawals(TopicHandle topic) {
        Cluster cluster = topic.cluster();
        // Of tests in parallel that the thread may work for, the earliest counts.
        RunningTests.Test test =
                RunningTests.of(cluster).candidates().stream().findFirst().orElse(null);
        Withdrawals withdrawals = test == null
                ? new Withdrawals(cluster.running().control(), null, OptionalLong.empty())
                : new Withdrawals(cluster.running().control(), test.start(), OptionalLong.of(test.startNanos));
        // The logs come from a view, by which all nodes have sent their earlier events.
        return topic.logs(false).stream().anyMatch(withdrawals::existIn);
    }

    private static TestScope testScope(Cluster cluster) {
        List<RunningTests.Test> tests = RunningTests.of(cluster).candidates();
        return new TestScope(tests.size() == 1 ? OptionalLong.of(tests.getFirst().startNanos) : OptionalLong.empty());
    }

    /** Returns what keeps a cluster from being quiet. */
    public static QuietCheck.Result openWork(Cluster cluster) {
        return cluster.quietCheck().openWork(testScope(cluster));
    }

    /**
     * Returns the lag of a group in those of its partitions whose names are accepted; empty if no running broker knows the group.
     *
     * @throws IllegalStateException if it is not known now
     */
    public static Optional<Backlog> backlog(GroupHandle group, Predicate<String> partitions) {
        Cluster cluster = group.cluster();
        return group.subscribedIfPresent()
                .map(found -> Backlog.of(
                        cluster.members(),
                        cluster.settling(),
                        // It is read after a view, by which all nodes have sent their earlier events.
                        cluster.journal().account()::copy,
                        found,
                        partitions,
                        group::lagFrom));
    }

    /** See {@link GroupInspection#committed}. */
    public static OptionalLong committed(GroupHandle group, String topic, int partition) {
        return group.committed(topic, partition);
    }

    /** Returns true if a group exists, and its coordinator says that it has no offset in a partition. Reads no other partition. */
    public static boolean surelyLacksCommit(GroupHandle group, String topic, int partition) {
        return group.surelyLacksCommit(topic, partition);
    }

    /** Returns what {@link #backlog} has for one partition; empty unless that partition and its commit alone decide it. */
    public static OptionalLong lagBehindCommit(GroupHandle group, String topic, int partition) {
        return group.lagBehindCommit(topic, partition);
    }

    /** See {@link CoordinatorRequests#coordinatorEpoch}. */
    public static OptionalInt coordinatorEpoch(Cluster cluster, String topic, String id) {
        return CoordinatorRequests.coordinatorEpoch(cluster.members().view(topic, -1), topic, id);
    }

    /**
     * Returns the reasons why more records may come in the output topic.
     *
     * @param groups the only groups that count; empty for all
     * @param selected the test that must have written input; null if any input will do
     */
    public static List<Obstacle> obstacles(
            Cluster cluster,
            List<String> inputs,
            List<String> groups,
            String output,
            RunningTests.@Nullable Test selected) {
        RunningTests.Test test =
                selected != null ? selected : RunningTests.of(cluster).find().orElse(null);
        ProofScope scope = new ProofScope(
                inputs,
                groups,
                output,
                selected != null,
                when -> test == null || when.nanos() - test.startNanos >= 0,
                (partition, log) -> test == null ? log : test.start().laterIn(partition, log),
                extraWaits(cluster).of(inputs, output));
        return ProcessingProof.obstacles(
                cluster.members(), () -> ClusterAccount.of(cluster), localClients(cluster), scope);
    }

    /** Returns the partitions in which a transaction is open although its coordinator will send no marker there. */
    public static LostMarkers lostMarkers(Cluster cluster, TransactionSnapshot transaction) {
        return LostMarkers.of(cluster.members(), transaction);
    }
}
