package io.tidemark.broker.group.share;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Assigns each partition to the same number of members: the lowest that gives each member a partition (KIP-932). The sizes of the
 * assignments differ by at most one, and members keep the partitions that this allows. As in Kafka, these rules hold for each topic on
 * its own if the members subscribe to different topics.
 */
public final class SimpleAssignor implements PartitionAssignor {
    private record Partition(Uuid topicId, int number) {}

    /** A member, with the number of partitions that it has got of the topics that are assigned together. */
    private static final class Draft {
        private final String memberId;
        private final Assignment current;
        private int size;

        Draft(String memberId, Assignment current) {
            this.memberId = memberId;
            this.current = current;
        }
    }

    @Override
    public String name() {
        return "simple";
    }

    @Override
    public SortedMap<String, Assignment> assign(AssignorInput input) {
        Map<Partition, List<Draft>> readers = new LinkedHashMap<>();
        if (input.isUniform()) {
            readers.putAll(assignTogether(input, input.partitionCounts().keySet()));
        } else {
            input.partitionCounts().keySet().forEach(id -> readers.putAll(assignTogether(input, List.of(id))));
        }
        Map<String, List<Partition>> byMember = new TreeMap<>();
        readers.forEach((partition, drafts) ->
                drafts.forEach(draft -> byMember.computeIfAbsent(draft.memberId, id -> new ArrayList<>())
                        .add(partition)));
        SortedMap<String, Assignment> result = new TreeMap<>();
        for (String memberId : input.members().keySet()) {
            result.put(
                    memberId,
                    Assignment.of(
                            byMember.getOrDefault(memberId, List.of()),
                            Partition::topicId,
                            partition -> List.of(partition.number)));
        }
        return result;
    }

    /** Returns the members that read each partition of these topics. */
    private static Map<Partition, List<Draft>> assignTogether(AssignorInput input, Collection<Uuid> topicIds) {
        List<Draft> drafts = input.members().entrySet().stream()
                .filter(member -> member.getValue().topicIds().containsAll(topicIds))
                .map(member -> new Draft(member.getKey(), member.getValue().current()))
                .toList();
        Map<Partition, List<Draft>> readers = new LinkedHashMap<>();
        topicIds.forEach(topicId -> IntStream.range(0, input.partitionCount(topicId))
                .forEach(number -> readers.put(new Partition(topicId, number), new ArrayList<>())));
        if (!drafts.isEmpty() && !readers.isEmpty()) {
            int sharers = (drafts.size() + readers.size() - 1) / readers.size();
            keep(readers, sharers, drafts);
            readers.values().forEach(ofPartition -> fill(ofPartition, sharers, drafts));
        }
        return readers;
    }

    /** Leaves members their partitions, up to an even share. Where the division leaves a rest, that many members may keep one more. */
    private static void keep(Map<Partition, List<Draft>> readers, int sharers, List<Draft> drafts) {
        int share = readers.size() * sharers / drafts.size();
        int rest = readers.size() * sharers % drafts.size();
        for (Map.Entry<Partition, List<Draft>> entry : readers.entrySet()) {
            for (Draft draft : drafts) {
                if (entry.getValue().size() < sharers
                        && draft.size < share + Math.min(1, rest)
                        && draft.current.contains(entry.getKey().topicId, entry.getKey().number)) {
                    entry.getValue().add(draft);
                    draft.size++;
                    if (draft.size > share) {
                        rest--;
                    }
                }
            }
        }
    }

    /** Gives a partition the members that it lacks, beginning with those that have the fewest partitions. */
    private static void fill(List<Draft> readers, int sharers, List<Draft> drafts) {
        while (readers.size() < sharers) {
            Draft next = drafts.stream()
                    .filter(draft -> !readers.contains(draft))
                    .min(Comparator.comparingInt(draft -> draft.size))
                    .orElseThrow();
            readers.add(next);
            next.size++;
        }
    }
}
