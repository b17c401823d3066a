package io.tidemark.internal.observe.quiet;

import static io.tidemark.internal.observe.quiet.GroupTrail.nameOf;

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
record GroupProgress(GroupTrail trail, ProofScope scope) {
    /**
     * A consumer that works on its records sends the same requests as one that nobody polls any more, so the wait needs a limit.
     * This one is longer than the default interval of automatic commits.
     */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(8);

    boolean worksOn(PartitionState partition) {
        long sinceNanos = System.nanoTime() - LONGEST_SILENCE.toNanos();
        Stream<When> writes = trail.account().writes().stream()
                .filter(write -> write.partition().equals(nameOf(partition)))
                .map(Write::when);
        return Stream.concat(writes, advancesIn(partition.topic()))
                        .filter(scope.isInTest())
                        .anyMatch(when -> when.nanos() - sinceNanos > 0)
                && !hasReadAllWithoutCommit(partition);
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
