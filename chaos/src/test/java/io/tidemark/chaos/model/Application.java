package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.Topics.Entry;
import io.tidemark.state.GroupState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** One group, and what its instances have really done with each record. */
final class Application {
    final Topics topics;
    final Design design;
    /** Each record as often as a poll has returned it. */
    final List<Entry> polled = new ArrayList<>();
    /** The records whose output was sent, and committed if that needs a transaction. */
    final Set<Entry> processed = new HashSet<>();

    final Map<TopicPartition, Long> committed = new HashMap<>();
    /** The instances that were removed from the group and replaced. They never poll again. */
    final List<Instance> former = new ArrayList<>();

    @Nullable
    Instance current;

    /** False after a commit that has failed, and may have taken effect. */
    boolean knowsOffsets = true;
    /** Whether it has polled since the last fault. */
    boolean isSteady;

    boolean wasDisturbed;
    int starts;
    /** Whether it has committed since it last polled, and since the last fault. */
    boolean isCommitFresh;

    private final Set<Entry> finished = new HashSet<>();
    /** The records for which an assertion has said that this application would not come to them any more. */
    private final Set<Entry> ruledOut = new HashSet<>();

    Application(Topics topics, Design design) {
        this.topics = topics;
        this.design = design;
    }

    String groupId() {
        return design.role().groupId();
    }

    List<TopicPartition> partitions() {
        return design.role().sources.stream()
                .flatMap(topic ->
                        IntStream.range(0, topics.partitions(topic)).mapToObj(i -> new TopicPartition(topic, i)))
                .toList();
    }

    boolean reads(String topic) {
        return design.role().sources.contains(topic);
    }

    boolean isSurelyMember() {
        return isSteady && design.reading() != Reading.ASSIGN;
    }

    List<Instance> instances() {
        return Stream.concat(former.stream(), Stream.ofNullable(current)).toList();
    }

    /** Starts an instance, and lets it poll, because no assertion can know of one that has not joined. */
    Instance start(String name) {
        if (current != null) {
            former.add(current);
        }
        current = new Instance(this, name);
        starts++;
        isSteady = false;
        current.poll();
        return current;
    }

    /** Returns true if the current instance has its partitions. A former member of a share group rejoins by itself. */
    boolean hasJoined() {
        if (design.reading() == Reading.ASSIGN) {
            return true;
        }
        int least = design.reading() == Reading.SHARE && !former.isEmpty()
                ? 1
                : partitions().size();
        return topics
                .cluster
                .group(groupId())
                .snapshotIfPresent()
                .filter(group -> group.state().equals(GroupState.STABLE))
                .stream()
                .flatMap(group -> group.members().stream())
                .anyMatch(member -> member.clientId().equals(current.consumerId)
                        && member.assigned().size() >= least);
    }

    void hasPolled(List<Entry> records) {
        for (Entry record : records) {
            if (ruledOut.contains(record)) {
                throw new AssertionError("whenProcessed has passed before " + groupId() + " came to " + record);
            }
        }
        polled.addAll(records);
        finished.removeAll(Set.copyOf(records));
        isSteady = true;
        isCommitFresh = false;
    }

    void hasCommitted(List<Entry> records) {
        processed.addAll(records);
        finished.addAll(records);
        isCommitFresh = isSteady;
    }

    void hasStopped(Instance instance) {
        former.remove(instance);
        if (instance == current) {
            current = null;
            isSteady = false;
        }
    }

    void disturb() {
        isSteady = false;
        isCommitFresh = false;
        wasDisturbed = true;
        instances().forEach(each -> each.hasLostLocks = true);
    }

    /** Notes that an assertion has passed. A record that has left its log may still wait in a consumer's buffer. */
    void ruleOutTheRest() {
        ruledOut.addAll(topics.everWritten());
        ruledOut.removeAll(processed);
    }

    /** Returns the records that it reads, or may read after the commit of their transaction. */
    private Stream<Entry> readable() {
        return design.role().sources.stream()
                .flatMap(topic -> topics.log(topic).acknowledged.stream()
                        .filter(written -> !(design.readsCommitted() && written.is(Outcome.ABORTED)))
                        .map(written -> Entry.of(topic, written)));
    }

    List<Entry> uncommitted() {
        return readable().filter(record -> !finished.contains(record)).toList();
    }

    boolean hasOnlyAbortedInputLeft() {
        return !wasDisturbed
                && !committed.isEmpty()
                && topics.log(Topics.INPUT).acknowledged.stream()
                        .filter(written -> written.is(Outcome.ABORTED))
                        .map(written -> Entry.of(Topics.INPUT, written))
                        .toList()
                        .containsAll(uncommitted());
    }

    /** Returns true if it has done all its work, whether or not it has committed that. */
    boolean isDone() {
        return readable().allMatch(processed::contains) && instances().stream().noneMatch(Instance::isAtWork);
    }

    /** Returns true if all the work that it has left is of a share member that has lost its locks. */
    boolean worksOnlyWithoutLocks() {
        return design.reading() == Reading.SHARE
                && readable().allMatch(processed::contains)
                && instances().stream()
                        .noneMatch(each -> each.holdsRecords() || (each.isAtWork() && !each.hasLostLocks));
    }

    /** Returns true if it has committed each record that it was given or has to read, and no fault leaves a doubt. */
    boolean hasShownThatItIsDone() {
        return uncommitted().isEmpty()
                && finished.containsAll(polled)
                && former.isEmpty()
                && (!wasDisturbed || isCommitFresh);
    }
}
