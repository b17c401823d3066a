package io.tidemark.assertions;

import io.tidemark.ClusterAccount;
import io.tidemark.ClusterWork;
import io.tidemark.GroupHandle;
import io.tidemark.account.ClientProfile;
import io.tidemark.account.Mismatch;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.quiet.FirstLag;
import io.tidemark.state.GroupState;
import io.tidemark.timeline.Period;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the lag of a group for one assertion. */
final class GroupLag {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLag.class);

    /** How long a consumer may take from the response to one fetch until the next. The end of this wait passes nothing. */
    private static final Duration BETWEEN_FETCHES = Duration.ofSeconds(2);

    private final GroupHandle group;

    /** The partitions in which the last reading of the whole lag has missed a commit. */
    private Collection<String> uncommitted = List.of();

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

    GroupLag(GroupHandle group) {
        this.group = group;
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
                                            (seen < 0 ? "unknown, as it has committed nothing there" : seen)
                                                    + ", by partition " + lag.by()
                                                    + (lag.behindLostCommits().isEmpty()
                                                            ? ""
                                                            : "; the commits in " + lag.behindLostCommits()
                                                                    + " are for records that a truncation has removed or that never existed, so the next consumer goes back"));
                        },
                        lag -> records == 0 ? adviceOn((Lag) lag) : "")
                .reporting(lag -> records == 0 ? new Mismatch.Absent("") : null);
    }

    private static String adviceOn(Lag lag) {
        List<String> withoutOffset = lag.by().entrySet().stream()
                .filter(each -> each.getValue() > 0 && !lag.state().committed().containsKey(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (withoutOffset.isEmpty() || lag.state().type().equals(GroupState.SHARE)) {
            return "";
        }
        return "The group has never committed in " + withoutOffset
                + ", so a record counts there until its consumer has got it and has polled again."
                + "\nIf the consumer has read these records, call consumer.commitSync() before this assertion, or let it keep polling."
                + (lag.state().committed().isEmpty()
                        ? ""
                        : "\nIf they wait on purpose, replace this assertion with hasLag(topic, partition, 0) for "
                                + lag.state().committed().keySet() + ".");
    }

    /** Returns the lag in the partitions that have a committed offset. */
    Subject<Lag> committed() {
        return Subject.of(group, () -> group.snapshotIfPresent().map(this::readCommitted))
                .recalling(GroupLag::between);
    }

    Subject<Lag> whole() {
        return Subject.of(group, () -> group.snapshotIfPresent().map(this::readWhole))
                .recalling(GroupLag::between);
    }

    /** A record adds to the lag before the group can commit it, so each partition with a new one had another lag. */
    private static List<Lag> between(Period period, Lag first, Lag last) {
        SortedMap<String, Long> higher = new TreeMap<>(first.by());
        first.by()
                .forEach((name, lag) -> period.forEachNewRecord(name, record -> {
                    if (record.offset() >= first.state().committed().getOrDefault(name, 0L)) {
                        higher.put(name, lag + 1);
                    }
                }));
        return List.of(new Lag(first.state(), higher, first.behindLostCommits()));
    }

    private Lag readCommitted(GroupState state) {
        SortedMap<String, Long> by = group.lag();
        SortedMap<String, Long> higher = ClusterWork.lagBehindLostCommits(group.cluster(), state);
        higher.entrySet().removeIf(each -> each.getValue() <= by.getOrDefault(each.getKey(), 0L));
        by.putAll(higher);
        return new Lag(state, by, List.copyOf(higher.keySet()));
    }

    private Lag readWhole(GroupState state) {
        Lag lag = readCommitted(state);
        if (lag.sum() != 0) {
            return lag;
        }
        if (ClusterAccount.isKept(group.cluster())) {
            FirstLag first = ClusterWork.firstLag(group.cluster(), state);
            lag.by().putAll(first.unread());
            uncommitted = first.uncommitted().keySet();
        } else if (!state.type().equals(GroupState.SHARE)) {
            uncommitted = state.assigned().stream()
                    .filter(name -> !state.committed().containsKey(name))
                    .toList();
        }
        return lag;
    }

    Eventually untilNextFetch() {
        int fetchMaxWaitMs = ClusterAccount.of(group.cluster()).clients().values().stream()
                .filter(client -> client.groupId().equals(group.groupId()))
                .mapToInt(ClientProfile::fetchMaxWaitMs)
                .max()
                .orElse(0);
        return new Eventually(BETWEEN_FETCHES.plusMillis(fetchMaxWaitMs));
    }

    void warnOfMissingCommits() {
        if (!uncommitted.isEmpty()) {
            LOG.warn(
                    "hasNoLag() passes, but group {} has never committed in {}. {} If it should commit there, use hasCommitted",
                    group.groupId(),
                    uncommitted,
                    ClusterAccount.isKept(group.cluster())
                            ? "It has only read the records."
                            : "These partitions were not checked.");
        }
    }
}
