package io.tidemark.broker.group.assignment;

import io.tidemark.broker.types.Uuid;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The partitions of each member, while an assignor moves them. */
final class DraftAssignment {
    private final SortedMap<String, SortedMap<Uuid, SortedSet<Integer>>> byMember = new TreeMap<>();

    void add(String memberId, Uuid topicId, int partition) {
        byMember.computeIfAbsent(memberId, id -> new TreeMap<>())
                .computeIfAbsent(topicId, id -> new TreeSet<>())
                .add(partition);
    }

    SortedMap<String, Assignment> result() {
        SortedMap<String, Assignment> result = new TreeMap<>();
        byMember.forEach((memberId, partitions) -> result.put(memberId, Assignment.of(partitions)));
        return result;
    }
}
