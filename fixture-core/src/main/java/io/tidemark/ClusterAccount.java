package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.logged.ErrorBook;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.inspection.GroupSurvey;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.timeline.Period;
import io.tidemark.state.ClusterState;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.TimelineEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives the fixture's other packages what they need to explain the traffic of a cluster. Thread-safe.
 *
 * <pre>{@code
 * int writes = ClusterAccount.of(cluster).writes().size();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterAccount {
    private ClusterAccount() {}

    /** Returns the account with all that running nodes have answered before this call. It outlives the cluster. */
    public static Account of(Cluster cluster) {
        return keeperOf(cluster).copy();
    }

    /** Returns a moment after all that running nodes have answered before this call. */
    public static When now(Cluster cluster) {
        return keeperOf(cluster).now();
    }

    public static AccountKeeper keeperOf(Cluster cluster) {
        if (!cluster.isClosed()) {
            // A node in another process sends its state after its earlier events.
            cluster.members().viewOfMetadata();
        }
        return cluster.journal().account();
    }

    /** Returns the {@linkplain Cluster#unfinishedWork() unfinished work}, without that of groups that have no members. */
    public static List<String> workInProgress(Cluster cluster) {
        return cluster.quietCheck().workInProgress();
    }

    /** Returns false if the requests of clients do not pass the fixture, so that the account stays empty. */
    public static boolean isKept(Cluster cluster) {
        return cluster.running().control().capabilities().contains(Capability.REQUEST_FAULTS);
    }

    /**
     * Passes the topic and the client id of each write to a listener, until the result is run. The broker stands still meanwhile, and has
     * not appended the records yet. The listener must not ask the cluster for its state.
     *
     * @return nothing if the nodes do not run in this JVM
     */
    public static Optional<Runnable> beforeEachWrite(Cluster cluster, BiConsumer<String, String> listener) {
        if (!cluster.running().control().runsInThisJvm()) {
            return Optional.empty();
        }
        cluster.journal().writeListeners().add(listener);
        return Optional.of(() -> cluster.journal().writeListeners().remove(listener));
    }

    /**
     * Passes each commit of offsets to a listener before the broker handles it, as {@link #beforeEachWrite} does for writes. The
     * listener gets equal values for the same offsets of the same group.
     */
    public static Runnable beforeEachCommit(Cluster cluster, Consumer<Object> listener) {
        cluster.journal().commitListeners().add(listener);
        return () -> cluster.journal().commitListeners().remove(listener);
    }

    /** Runs a listener before a broker sends records to a consumer, as {@link #beforeEachWrite} does for writes. */
    public static Runnable beforeEachDelivery(Cluster cluster, Runnable listener) {
        cluster.journal().deliveryListeners().add(listener);
        return () -> cluster.journal().deliveryListeners().remove(listener);
    }

    /** Returns the ids of the clients that have a connection now. */
    public static Set<String> connected(Cluster cluster) {
        return cluster.journal().connectedClients();
    }

    /** Returns all groups at once, without waiting for work that is under way. */
    public static List<SubscribedGroup> groups(Cluster cluster) {
        return GroupSurvey.of(cluster.members());
    }

    /** Returns the errors that the applications of a cluster have logged in this JVM. */
    public static ErrorBook errors(Cluster cluster) {
        return cluster.journal().errors();
    }

    /** Begins a period in the history of a cluster, which ends when the result is called. */
    public static Supplier<Period> periodFromNow(Cluster cluster) {
        return Period.fromNow(cluster.members());
    }

    /** Returns the state of all nodes and partitions at once, without waiting for work that is under way. */
    public static ClusterState stateNow(Cluster cluster) {
        return cluster.view().toState(cluster.clusterId());
    }

    /**
     * Returns the condition that the evidence of a test may show a partition. On a cluster that already ran, the test must have created
     * its topic, or have written, read or asserted on it through the fixture.
     *
     * @param startNanos the {@link System#nanoTime} at which the test began
     */
    public static Predicate<PartitionState> isOfTest(Cluster cluster, long startNanos) {
        return partition -> !cluster.running().mayBeOfOthers(partition.topicId())
                || ClusterWork.localClients(cluster).isUsedSince(partition.topic(), startNanos);
    }

    /** Selects the records of {@link PartitionHandle#forEachRecordOn} in the log of a state's leader. Takes no view. */
    public static RecordScan logOf(Cluster cluster, PartitionState state) {
        PartitionHandle partition = cluster.partition(state.topic(), state.partition());
        return partition.decoded(partition.inspection().on(state.leader().orElseThrow(), state));
    }

    /** Waits for the replication and the transaction markers that are under way in some partitions. */
    public static void settle(Cluster cluster, List<PartitionState> partitions) {
        cluster.settling()
                .await(Selection.named(
                        partitions.stream().map(PartitionState::name).toList()));
    }

    /** Returns {@link Cluster#describe()} with only some of the partitions. */
    public static String describe(Cluster cluster, Predicate<PartitionState> isShown) {
        return cluster.describe(isShown);
    }

    /** Returns a timeline of the cluster in which the text of each fault and each trigger is a sentence. */
    public static List<TimelineEvent> inSentences(Cluster cluster, List<TimelineEvent> timeline) {
        return cluster.faultLog().inSentences(timeline);
    }

    /** Returns the moment of a past {@link System#nanoTime}. */
    public static When at(Cluster cluster, long nanos) {
        return new When(cluster.faultLog().timeMsAt(nanos), nanos);
    }

    /** Returns when the test of this thread began, if an extension has announced it. */
    public static Optional<When> testStart(Cluster cluster) {
        return RunningTests.of(cluster).find().map(test -> at(cluster, test.startNanos));
    }

    /** Returns how far a share group has come in each of its partitions. */
    public static List<SharePartitionState> sharePartitions(Cluster cluster, GroupState group) {
        return List.copyOf(
                ShareGroupInspection.partitions(cluster.members(), group).values());
    }
}
