package io.tidemark.broker.group.assignment;

import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives each member a range of consecutive partitions of every topic that it subscribes to. Topics with the same
 * subscribers and the same number of partitions are divided in the same way, so a member can join their records by key.
 */
public final class RangeAssignor implements PartitionAssignor {
    public static final String NAME = "range";

    /** Static members come first, so that the ranges stay the same when a member restarts with a new id. */
    private static final Comparator<Map.Entry<String, AssignorInput.Member>> ORDER = Comparator.comparing(
                    (Map.Entry<String, AssignorInput.Member> member) ->
                            member.getValue().instanceId(),
                    Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(Map.Entry::getKey);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public SortedMap<String, Assignment> assign(AssignorInput input) {
        SortedMap<Uuid, Ranges> ranges = new TreeMap<>();
        input.members()
                .values()
                .forEach(member -> member.topicIds()
                        .forEach(topicId ->
                                ranges.computeIfAbsent(topicId, id -> new Ranges(input.partitionCount(id))).members++));
        List<Map.Entry<String, AssignorInput.Member>> members =
                new ArrayList<>(input.members().entrySet());
        members.sort(ORDER);
        SortedMap<String, Assignment> result = new TreeMap<>();
        for (Map.Entry<String, AssignorInput.Member> member : members) {
            SortedMap<Uuid, SortedSet<Integer>> partitions = new TreeMap<>();
            member.getValue().topicIds().forEach(topicId -> {
                Ranges ofTopic = ranges.get(topicId);
                if (ofTopic != null) {
                    partitions.put(topicId, ofTopic.next());
                }
            });
            result.put(member.getKey(), Assignment.of(partitions));
        }
        return result;
    }

    /** Divides the partitions of a topic into one range for each subscriber. The first ranges are longer by one. */
    private static final class Ranges {
        private final int partitions;
        private int members;
        private int given;
        private int start;

        Ranges(int partitions) {
            this.partitions = partitions;
        }

        SortedSet<Integer> next() {
            int size = partitions / members + (given < partitions % members ? 1 : 0);
            SortedSet<Integer> range = new TreeSet<>();
            for (int i = 0; i < size; i++) {
                range.add(start + i);
            }
            given++;
            start += size;
            return range;
        }
    }
}
