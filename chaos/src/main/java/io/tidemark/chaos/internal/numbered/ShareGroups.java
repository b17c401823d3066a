package io.tidemark.chaos.internal.numbered;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the cluster knows about the share groups of an application, and their requests do not show. Thread-safe. */
final class ShareGroups {
    private final Cluster cluster;
    private final TopicTraffic topics;
    private final Map<String, Boolean> readsUncommitted = new ConcurrentHashMap<>();

    ShareGroups(Cluster cluster, TopicTraffic topics) {
        this.cluster = cluster;
        this.topics = topics;
    }

    /** Returns true if a share group has fetched the topic with {@code share.isolation.level=read_uncommitted}. */
    boolean isReadUncommitted(String topic) {
        return topics.shareGroupsOf(topic).stream().anyMatch(this::readsUncommitted);
    }

    private boolean readsUncommitted(String groupId) {
        if (!readsUncommitted.containsKey(groupId)) {
            ShareGroupInspection.isolationLevel(
                            ClusterInternals.running(cluster).nodes(), groupId)
                    .ifPresent(level -> readsUncommitted.put(groupId, level.equals("read_uncommitted")));
        }
        return readsUncommitted.getOrDefault(groupId, false);
    }

    /**
     * Returns how a member has given a record up, if that is the last thing that happened to it.
     *
     * @param partition for example {@code orders-0}
     */
    Optional<Violation.Trait> endOf(String partition, long offset) {
        List<String> groups = List.copyOf(topics.shareGroupsOf(partition.substring(0, partition.lastIndexOf('-'))));
        if (groups.size() != 1) {
            return Optional.empty();
        }
        List<ShareStep.Type> steps = ClusterAccount.of(cluster).clients().values().stream()
                .flatMap(client -> client.shareSteps().stream())
                .filter(step -> step.covers(offset)
                        && groups.contains(step.groupId())
                        && step.partition().toString().equals(partition))
                .sorted(Comparator.comparingLong(step -> step.when().nanos()))
                .map(ShareStep::type)
                .toList();
        if (steps.contains(ShareStep.Type.REJECTED) && steps.getLast() == ShareStep.Type.REJECTED) {
            return Optional.of(Violation.Trait.REJECTED);
        }
        boolean isRepeated = steps.indexOf(ShareStep.Type.RELEASED) < steps.lastIndexOf(ShareStep.Type.RELEASED);
        return Optional.of(Violation.Trait.RELEASED)
                .filter(_ -> isRepeated && steps.getLast() == ShareStep.Type.RELEASED);
    }
}
