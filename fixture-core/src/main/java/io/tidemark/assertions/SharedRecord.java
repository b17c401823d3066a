package io.tidemark.assertions;

import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.GroupHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.assertions.Verdict.Unknown;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and judges what a share group has done with one record. Its state forgets a finished record, so this reads the requests too. */
record SharedRecord(GroupHandle group, String topic, int partition, long offset) {
    private static final String FORGOTTEN =
            "unknown, as only the last 2,000 deliveries and acknowledgements of each member are kept";

    /**
     * @param deliveries null if the group does not read the partition
     * @param steps those that concern the record, the oldest first
     * @param gapEnd a moment before which steps were dropped; null if all are kept
     */
    record Seen(
            GroupState state,
            @Nullable SharePartitionState deliveries,
            List<ShareStep> steps,
            @Nullable When gapEnd) {
        @Override
        public String toString() {
            return state + (deliveries == null ? "" : "\n  " + deliveries);
        }
    }

    Subject<Seen> subject() {
        return Subject.of(group, () -> group.snapshotIfPresent().map(this::look));
    }

    private Seen look(GroupState state) {
        SharePartitionState deliveries = group.sharePartitions().get(topic + "-" + partition);
        PartitionState log = group.cluster().partition(topic, partition).snapshot();
        if (log.leader().isPresent()
                && !ClusterAccount.logOf(group.cluster(), log)
                        .from(offset)
                        .below(offset + 1)
                        .forEachBatchWhile((batch, _) -> !batch.isControl() || batch.baseOffset() != offset)) {
            throw new IllegalArgumentException(place() + " is no record, but the marker of a transaction");
        }
        AccountKeeper keeper = ClusterAccount.keeperOf(group.cluster());
        When recreated = keeper.recreations(Map.of(topic, log.topicId())).get(topic);
        Collection<ClientProfile> clients = keeper.copy().clients().values();
        TopicPartition place = new TopicPartition(topic, partition);
        return new Seen(
                state,
                deliveries,
                clients.stream()
                        .flatMap(client -> client.shareSteps().stream())
                        .filter(step -> step.covers(offset)
                                && step.partition().equals(place)
                                && step.groupId().equals(group.groupId())
                                && (recreated == null || !step.when().isBefore(recreated)))
                        .sorted(Comparator.comparingLong(step -> step.when().nanos()))
                        .toList(),
                clients.stream()
                        .filter(client -> !client.hasAllShareSteps())
                        .map(client -> client.shareSteps().getFirst().when())
                        .max(Comparator.comparingLong(When::nanos))
                        .orElse(null));
    }

    Expectation<Seen> acknowledgedAs(ShareStep.Type type) {
        return new Expectation<>("the record at " + place(), wordOf(type), seen -> {
            if (seen.steps().stream().anyMatch(step -> step.type() == type && step.isConfirmed())) {
                return new Met();
            }
            if (!hasAllSince(seen, firstDelivery(seen))) {
                return new Unknown(FORGOTTEN);
            }
            List<String> story = seen.steps().stream().map(SharedRecord::textOf).toList();
            return new NotYet(story.isEmpty() ? "not delivered" : Difference.joined(story, "\n  then "));
        });
    }

    Expectation<Seen> delivered(int count) {
        return new Expectation<>("delivery count of " + place(), Integer.toString(count), seen -> {
            SharePartitionState deliveries = seen.deliveries();
            if (deliveries == null) {
                return new NotYet("none, as the group does not read this partition");
            }
            if (offset >= deliveries.startOffset()) {
                return compare(
                        count,
                        deliveries
                                .inFlight(offset)
                                .map(SharePartitionState.InFlight::deliveryCount)
                                .orElse(0));
            }
            Optional<ShareStep> last = seen.steps().reversed().stream()
                    .filter(step -> step.type() == ShareStep.Type.ACQUIRED)
                    .findFirst();
            if (!hasAllSince(seen, last)) {
                return new Unknown(FORGOTTEN);
            }
            if (last.isEmpty()
                    && ClusterInternals.running(group.cluster()).spec().source() != null) {
                return new NotYet("unknown, as the group may have finished this record before its data was saved");
            }
            return compare(count, last.map(ShareStep::deliveryCount).orElse(0));
        });
    }

    private static Optional<ShareStep> firstDelivery(Seen seen) {
        return seen.steps().stream().filter(step -> step.deliveryCount() == 1).findFirst();
    }

    private static boolean hasAllSince(Seen seen, Optional<ShareStep> step) {
        When gapEnd = seen.gapEnd();
        return gapEnd == null
                || step.filter(one -> !one.when().isBefore(gapEnd)).isPresent();
    }

    private static Verdict compare(int expected, int actual) {
        return actual == expected ? new Met() : new NotYet(Integer.toString(actual));
    }

    private String place() {
        return "offset " + offset + " in " + topic + "-" + partition;
    }

    private static String wordOf(ShareStep.Type type) {
        return type == ShareStep.Type.ACQUIRED ? "delivered" : type.name().toLowerCase(Locale.ROOT);
    }

    private static String textOf(ShareStep step) {
        return wordOf(step.type())
                + (step.type() == ShareStep.Type.ACQUIRED ? " to " : " by ")
                + step.clientId()
                + (step.isConfirmed() ? "" : ", which the broker has refused or not answered yet");
    }
}
