package io.tidemark.internal.observe.quiet;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A group of any type, and the records that it has not finished. Immutable.
 *
 * @param groupId the group's id
 * @param state the state as Kafka names it, for example {@code Stable}
 * @param members the {@code client.id} of each member
 * @param readers the {@code client.id} of each member with partitions
 * @param unfinished the number of records that the group has not committed or acknowledged, by partition name; without
 *     partitions that are finished
 * @param withoutOffset the partitions among them for which the group has no offset at all
 */
record GroupWork(
        String groupId,
        String state,
        List<String> members,
        List<String> readers,
        SortedMap<String, Long> unfinished,
        Set<String> withoutOffset) {
    GroupWork {
        members = List.copyOf(members);
        readers = List.copyOf(readers);
        unfinished = Collections.unmodifiableSortedMap(new TreeMap<>(unfinished));
        withoutOffset = Collections.unmodifiableSortedSet(new TreeSet<>(withoutOffset));
    }
}
