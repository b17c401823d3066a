package io.tidemark.chaos.internal.replay.report;

import io.tidemark.requests.FaultKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What the replays of one test have shown, by kind of fault.
 *
 * @param name the simple name of the test's class, and its method
 * @param obstacle why it was not replayed, or not to its end; else empty
 * @param hasSentInput whether a replay has begun, also if it has no result
 * @param page the address of its page; empty if it has none
 */
public record TestReport(String name, List<BurstReport> bursts, String obstacle, boolean hasSentInput, String page) {
    /** Returns the result under all kinds that were chosen. */
    public TestResult result() {
        return under(EnumSet.allOf(FaultKind.class));
    }

    /** Returns the result under these kinds. If one of them is unfinished, no place has a guarantee. */
    public TestResult under(Set<FaultKind> kinds) {
        return new TestResult(
                name, bursts.stream().map(burst -> burst.under(kinds)).toList(), obstacle, page);
    }

    /** Returns only what the faults of these kinds have shown. */
    TestResult seenUnder(Set<FaultKind> kinds) {
        return new TestResult(
                name, bursts.stream().map(burst -> burst.seenUnder(kinds)).toList(), obstacle, page);
    }
}
