package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.backend.Capability;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.observe.progress.Stall;
import io.tidemark.internal.observe.progress.StallSearch;
import io.tidemark.internal.observe.progress.StallSearch.Result;
import io.tidemark.internal.observe.progress.StallSearch.Span;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.GroupState;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Checks a bound for the longest time without progress of a topic, a partition or a group. */
final class StallClaim<A extends WaitingAssert<A, ?>> {
    /** Each look reads whole logs. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final A chain;
    private final Cluster cluster;
    private final Duration max;

    /** True if the assertion has failed for a time without progress that is already over. */
    private boolean isPast;

    StallClaim(A chain, Duration max) {
        chain.require(Capability.RECORD);
        if (max.compareTo(Duration.ofMillis(1)) <= 0) {
            chain.onUse.run();
            throw new IllegalArgumentException(
                    "Cannot bound the time without progress by [" + max + "]: use more than 1 ms");
        }
        this.chain = chain;
        this.cluster = chain.cluster();
        this.max = max;
    }

    A ofPartitions(Subject<TopicAssert.Partitions> subject) {
        return check(
                subject,
                partitions -> search().ofPartitions(partitions.all())
                        .map(found -> judged(found, " If the test has ended its load, assert before it does."))
                        .orElse(new NotYet(
                                "not measured, as no record has become readable in this test: it has no load here, or"
                                        + " the writers have been stuck from the start")));
    }

    A ofGroup(Subject<GroupLag.Lag> subject) {
        return check(
                subject,
                lag -> lag.state().type().equals(GroupState.SHARE)
                        ? new Never(
                                "not measured",
                                "a share group has no committed offsets; assert on the progress of its output instead")
                        : search().ofGroup(lag.state().groupId(), lag.by().keySet())
                                .map(found -> judged(found, ""))
                                .orElse(new NotYet("not measured, as the group has committed no record in this test: "
                                        + (lag.sum() == 0 ? "it has had no input" : "its lag is " + lag.by()))));
    }

    private <S> A check(Subject<S> subject, Function<S, Verdict> check) {
        return chain.check(
                subject,
                new Expectation<>(
                                "longest time without progress",
                                "at most " + Deadline.capped(max).toMillis() + " ms",
                                check)
                        .reporting(state -> isPast ? new Mismatch.Past(subject.topic()) : null),
                chain.patienceOrDefault().every(POLL_INTERVAL));
    }

    private StallSearch search() {
        RunningCluster running = ClusterInternals.running(cluster);
        long fromNanos = LoadClaims.testStartNanos(cluster);
        return new StallSearch(
                running.nodes(),
                running.control().journal(),
                new Span(fromNanos, running.faultLog().firstFaultSince(fromNanos), System.nanoTime()));
    }

    private Verdict judged(Result found, String adviceWhileGoingOn) {
        Stall stall = found.longest();
        long maxNanos = TimeUnit.NANOSECONDS.convert(max);
        if (stall.lengthNanos() + found.resolutionNanos() <= maxNanos) {
            return new Met();
        }
        isPast = stall.isOver();
        String actual = TimeUnit.NANOSECONDS.toMillis(stall.lengthNanos()) + " ms " + stall.what() + ", from "
                + Instant.ofEpochMilli(
                        ClusterAccount.at(cluster, stall.fromNanos()).timeMs())
                + (stall.isOver() ? "" : " until now. It is still going on." + adviceWhileGoingOn);
        if (!found.incomplete().isEmpty()) {
            return new Never(
                    "unknown, at most " + actual,
                    "records that could show a shorter time were compacted, deleted or lost in " + found.incomplete());
        }
        if (stall.lengthNanos() - found.resolutionNanos() <= maxNanos) {
            return new Never(
                    "about " + actual,
                    "that is too close to the bound, as the times are kept to "
                            + TimeUnit.NANOSECONDS.toMillis(found.resolutionNanos()) + " ms");
        }
        return new Never(actual, "that time has already passed");
    }
}
