package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a member owns, each with the epoch in which the member got it. A commit with an older member epoch
 * is valid from that epoch on (KIP-1251). Immutable.
 */
final class OwnedPartitions {
    static final OwnedPartitions NONE = new OwnedPartitions(new TreeMap<>());

    private final SortedMap<Uuid, SortedMap<Integer, Integer>> epochs;

    private OwnedPartitions(SortedMap<Uuid, SortedMap<Integer, Integer>> epochs) {
        this.epochs = Collections.unmodifiableSortedMap(epochs);
    }

    /** @param epochs the epoch of each partition by topic */
    static OwnedPartitions of(Map<Uuid, ? extends Map<Integer, Integer>> epochs) {
        SortedMap<Uuid, SortedMap<Integer, Integer>> copy = new TreeMap<>();
        epochs.forEach((topicId, ofTopic) -> {
            if (!ofTopic.isEmpty()) {
                copy.put(topicId, Collections.unmodifiableSortedMap(new TreeMap<>(ofTopic)));
            }
        });
        return copy.isEmpty() ? NONE : new OwnedPartitions(copy);
    }

    static OwnedPartitions of(Assignment assignment, int epoch) {
        return NONE.with(assignment, epoch);
    }

    SortedMap<Uuid, SortedMap<Integer, Integer>> epochs() {
        return epochs;
    }

    boolean isEmpty() {
        return epochs.isEmpty();
    }

    /** Returns the epoch in which the member got the partition, or null if it does not own it. */
    @Nullable
    Integer epochOf(Uuid topicId, int partition) {
        SortedMap<Integer, Integer> ofTopic = epochs.get(topicId);
        return ofTopic == null ? null : ofTopic.get(partition);
    }

    boolean contains(Uuid topicId, int partition) {
        return epochOf(topicId, partition) != null;
    }

    boolean containsAll(Assignment partitions) {
        return partitions.partitions().entrySet().stream()
                .allMatch(
                        topic -> topic.getValue().stream().allMatch(partition -> contains(topic.getKey(), partition)));
    }

    boolean containsAny(Assignment partitions) {
        return partitions.partitions().entrySet().stream()
                .anyMatch(
                        topic -> topic.getValue().stream().anyMatch(partition -> contains(topic.getKey(), partition)));
    }

    OwnedPartitions filter(BiPredicate<Uuid, Integer> condition) {
        SortedMap<Uuid, SortedMap<Integer, Integer>> kept = new TreeMap<>();
        epochs.forEach((topicId, ofTopic) -> {
            SortedMap<Integer, Integer> keptOfTopic = new TreeMap<>(ofTopic);
            keptOfTopic.keySet().removeIf(partition -> !condition.test(topicId, partition));
            kept.put(topicId, keptOfTopic);
        });
        return of(kept);
    }

    OwnedPartitions with(OwnedPartitions others) {
        SortedMap<Uuid, SortedMap<Integer, Integer>> all = new TreeMap<>();
        epochs.forEach((topicId, ofTopic) -> all.put(topicId, new TreeMap<>(ofTopic)));
        others.epochs.forEach((topicId, ofTopic) ->
                all.computeIfAbsent(topicId, id -> new TreeMap<>()).putAll(ofTopic));
        return of(all);
    }

    OwnedPartitions with(Assignment others, int epoch) {
        SortedMap<Uuid, SortedMap<Integer, Integer>> added = new TreeMap<>();
        others.partitions().forEach((topicId, partitions) -> {
            SortedMap<Integer, Integer> ofTopic = new TreeMap<>();
            partitions.forEach(partition -> ofTopic.put(partition, epoch));
            added.put(topicId, ofTopic);
        });
        return with(new OwnedPartitions(added));
    }

    /** Returns the partitions without their epochs. */
    Assignment assignment() {
        SortedMap<Uuid, Set<Integer>> partitions = new TreeMap<>();
        epochs.forEach((topicId, ofTopic) -> partitions.put(topicId, ofTopic.keySet()));
        return Assignment.of(partitions);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OwnedPartitions that && epochs.equals(that.epochs);
    }

    @Override
    public int hashCode() {
        return epochs.hashCode();
    }

    @Override
    public String toString() {
        return epochs.toString();
    }
}
