package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.suite.report.TestResult;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one run of a test has shown with one incident at most.
 *
 * @param struck the place at which an incident has begun, or whose commit was awaited in vain
 * @param found its cells and observations
 * @param silence those of consumers that have not come back. They count only if the consumers poll on in a run without an incident
 * @param facts the {@link IncidentFacts} for a failure of the test; empty if no incident has begun
 */
record Attempt(Optional<Cell> struck, TestFindings found, TestFindings silence, String facts) {
    private static final String STRUCK = "attempt.struck";
    private static final String FOUND = "attempt.found";
    private static final String SILENCE = "attempt.silence";
    private static final String FACTS = "attempt.facts";

    static Attempt none() {
        return new Attempt(Optional.empty(), new TestFindings(), new TestFindings(), "");
    }

    /** Returns the report entries with which a repetition passes it on. */
    Map<String, String> entries() {
        Map<String, String> entries = new HashMap<>(
                Map.of(FOUND, new TestResult(FOUND, found).line(), SILENCE, new TestResult(SILENCE, silence).line()));
        if (!facts.isEmpty()) {
            entries.put(FACTS, facts);
        }
        struck.ifPresent(cell -> entries.put(STRUCK, cell.text()));
        return entries;
    }

    static Attempt in(Map<String, String> entries) {
        return new Attempt(
                Optional.ofNullable(entries.get(STRUCK)).map(Cell::parse),
                TestResult.parse(entries.getOrDefault(FOUND, "")).findings(),
                TestResult.parse(entries.getOrDefault(SILENCE, "")).findings(),
                entries.getOrDefault(FACTS, ""));
    }
}
