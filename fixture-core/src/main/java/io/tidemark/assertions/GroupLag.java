package io.tidemark.assertions;

import io.tidemark.ClusterWork;
import io.tidemark.GroupHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.observe.timeline.Period;
import io.tidemark.state.GroupState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Reads and judges the lag of a group. */
final class GroupLag {
    private GroupLag() {}

    /** @param behindLostCommits the partitions that have records to read below the committed offset */
    record Lag(GroupState state, SortedMap<String, Long> by, List<String> behindLostCommits) {
        long sum() {
            return by.values().stream().mapToLong(Long::longValue).sum();
        }

        @Override
        public String toString() {
            return state.toString();
        }
    }

    static Expectation<Lag> is(String what, long records, ToLongFunction<Lag> lagOf) {
        return new Expectation<Lag>(
                        what,
                        Long.toString(records),
                        lag -> {
                            long seen = lagOf.applyAsLong(lag);
                            return seen == records
                                    ? new Met()
                                    : new NotYet(
                                            (seen < 0 ? "unknown, as it does not read that partition" : seen)
                                                    + ", by partition {" + byPartition(lag) + "}"
                                                    + (lag.behindLostCommits().isEmpty()
                                                            ? ""
                                                            : "; the commits in "
                                                                    + Difference.shown(lag.behindLostCommits())
                                                                    + " are for records that a truncation has removed or that never existed, so its consumer goes back"));
                        },
                        lag -> records == 0 ? adviceOn((Lag) lag) : "")
                .reporting(lag -> records == 0
                        ? new Mismatch.Uncommitted(
                                new Mismatch.Absent(""), lag.state().groupId()::equals)
                        : null);
    }

    /** Lists the partitions with a lag first, if there are too many to show all. */
    private static String byPartition(Lag lag) {
        boolean isLong = lag.by().size() > Difference.MOST_SHOWN;
        return Difference.joined(
                lag.by().entrySet().stream()
                        .sorted(Comparator.comparing(each -> isLong && each.getValue() == 0))
                        .toList(),
                ", ");
    }

    private static String adviceOn(Lag lag) {
        List<String> withoutOffset = lag.by().entrySet().stream()
                .filter(each -> each.getValue() > 0 && !lag.state().committed().containsKey(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (withoutOffset.isEmpty() || lag.state().type().equals(GroupState.SHARE)) {
            return "";
        }
        return "The group has never committed in " + Difference.shown(withoutOffset)
                + ", so all records count there, also those that it has polled or skipped."
                + "\nIf the consumer has read these records, call consumer.commitSync() before this assertion, or wait for its automatic commit with eventually()."
                + (lag.state().committed().isEmpty()
                        ? ""
                        : "\nIf they wait on purpose, replace this assertion with hasLag(topic, partition, 0) for "
                                + Difference.shown(lag.state().committed().keySet()) + ".");
    }

    /** Returns the lag in those of the group's partitions whose names are accepted. */
    static Subject<Lag> of(GroupHandle group, Predicate<String> partitions) {
        return Subject.of(
                        group,
                        () -> ClusterWork.backlog(group, partitions)
                                .map(backlog ->
                                        new Lag(backlog.group(), backlog.records(), backlog.behindLostCommits())))
                .recalling(GroupLag::between);
    }

    /** A record adds to the lag before the group can commit it, so each partition with a new one had another lag. */
    private static List<Lag> between(Period period, Lag first, Lag last) {
        SortedMap<String, Long> higher = new TreeMap<>(first.by());
        first.by().forEach((name, lag) -> {
            if (period.newRecords(name)
                            .from(first.state().committed().getOrDefault(name, 0L))
                            .count()
                    > 0) {
                higher.put(name, lag + 1);
            }
        });
        return List.of(new Lag(first.state(), higher, first.behindLostCommits()));
    }
}
