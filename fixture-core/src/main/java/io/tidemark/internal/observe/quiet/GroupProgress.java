package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells whether a group that has no part in the proof still works, so that a test which relies on its results should wait for it.
 * The answer never proves or refutes that the input is processed.
 */
final class GroupProgress {
    /**
     * A consumer that works on its records sends the same requests as one that nobody polls any more, so the wait needs a limit.
     * This one is longer than the default interval of automatic commits.
     */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(8);

    private final GroupTrail trail;
    private final Route route;
    private final ProofScope scope;
    private final long sinceNanos = System.nanoTime() - LONGEST_SILENCE.toNanos();
    private final Map<String, Boolean> advancesByTopic = new HashMap<>();

    GroupProgress(GroupTrail trail, Route route, ProofScope scope) {
        this.trail = trail;
        this.route = route;
        this.scope = scope;
    }

    boolean worksOn(PartitionState partition) {
        return (route.writes(partition).stream().map(Write::when).anyMatch(this::isRecent)
                        || advancesByTopic.computeIfAbsent(
                                partition.topic(), topic -> advancesIn(topic).anyMatch(this::isRecent)))
                && !hasReadAllWithoutCommit(partition);
    }

    private boolean isRecent(When when) {
        return scope.isInTest().test(when) && when.nanos() - sinceNanos > 0;
    }

    /** Returns when the group has first received or committed each offset. Retries and automatic commits repeat offsets. */
    private Stream<When> advancesIn(String topic) {
        String groupId = trail.group().groupId();
        Map<List<Object>, When> received = new HashMap<>();
        trail.account().deliveries().stream()
                .filter(sent -> sent.groupId().equals(groupId)
                        && sent.partition().topic().equals(topic))
                .forEach(sent -> received.putIfAbsent(List.of(sent.partition(), sent.fromOffset()), sent.when()));
        Map<List<Object>, When> committed = new HashMap<>();
        trail.account().commits().stream()
                .filter(commit -> commit.groupId().equals(groupId)
                        && commit.partition().topic().equals(topic))
                .forEach(commit -> committed.putIfAbsent(List.of(commit.partition(), commit.offset()), commit.when()));
        return Stream.concat(received.values().stream(), committed.values().stream());
    }

    private boolean hasReadAllWithoutCommit(PartitionState partition) {
        return !trail.group().committed().containsKey(partition.name())
                && trail.readUpTo(partition).orElse(0L)
                        >= partition.highWatermark().orElse(Long.MAX_VALUE);
    }
}
