package io.tidemark.chaos.internal.replay.report;

import java.util.List;

/**
 * What the replays of one test have shown.
 *
 * @param name the simple name of the test's class, and its method
 * @param obstacle why it was not replayed, or not to its end; else empty
 * @param page the address of its page; empty if it has none
 */
public record TestResult(String name, List<BurstResult> bursts, String obstacle, String page) {}
