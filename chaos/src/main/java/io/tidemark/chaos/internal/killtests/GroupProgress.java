package io.tidemark.chaos.internal.killtests;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How far a group of the application has come in a topic. It counts records, because offsets differ between runs: records
 * without a key go to any partition, and the markers of transactions have offsets too.
 *
 * @param done the number of records before the committed offsets
 * @param lag the number of the other records
 * @param offsets the sum of the committed offsets, which also covers deleted records
 */
public record GroupProgress(String group, String topic, long done, long lag, long offsets) {
    /** Returns the progress of some groups in each topic for which they have committed. */
    public static List<GroupProgress> of(Cluster cluster, Predicate<String> groups) {
        List<GroupProgress> all = new ArrayList<>();
        for (String group : cluster.groupIds()) {
            if (groups.test(group)) {
                cluster.group(group)
                        .snapshotIfPresent()
                        .ifPresent(state -> state.committed().keySet().stream()
                                .map(partition -> partition.substring(0, partition.lastIndexOf('-')))
                                .distinct()
                                .filter(cluster.topics()::contains)
                                .forEach(topic -> all.add(of(cluster, group, topic, state.committed()))));
            }
        }
        return all;
    }

    private static GroupProgress of(Cluster cluster, String group, String topic, Map<String, Long> committed) {
        long all = 0;
        long done = 0;
        long offsets = 0;
        for (PartitionHandle partition : cluster.topic(topic).partitions()) {
            long offset = committed.getOrDefault(topic + "-" + partition.partition(), 0L);
            var records = partition.readCommittedRecords();
            all += records.size();
            done += records.stream().filter(record -> record.offset() < offset).count();
            offsets += offset;
        }
        return new GroupProgress(group, topic, done, all - done, offsets);
    }

    /** Returns the groups and topics that have not come as far as in an earlier run. A group may have a new name in each run. */
    public static Set<String> backlog(List<GroupProgress> earlier, Cluster cluster, Predicate<String> groups) {
        List<String> known = earlier.stream().map(GroupProgress::group).toList();
        List<GroupProgress> now = of(cluster, groups);
        return earlier.stream()
                .filter(goal -> goal.offsets > 0
                        && now.stream()
                                .filter(one -> cluster.groupIds().contains(goal.group)
                                        ? one.group.equals(goal.group)
                                        : !known.contains(one.group))
                                .noneMatch(one -> one.topic.equals(goal.topic)
                                        && one.lag <= goal.lag
                                        && one.offsets >= goal.done))
                .map(goal -> goal.group + " in " + goal.topic)
                .collect(Collectors.toSet());
    }
}
