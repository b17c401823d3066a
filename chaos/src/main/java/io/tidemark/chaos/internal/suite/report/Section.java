package io.tidemark.chaos.internal.suite.report;

/** A part of the report. */
public enum Section {
    HARM("tidemark.harm", "Harm that was seen"),
    NEAR_MISS("near miss", "Harm that a second run has caused"),
    FAILED("tidemark.failed", "Tests that have failed after an incident"),
    REPEAT("tidemark.repeat", "Records that were written again, which at-least-once delivery allows"),
    RISK("tidemark.risk", "Risks that the traffic shows"),
    RECOVERY("tidemark.recovery", "Tests that fail after a redelivery, a rebalance or a retry"),
    TIMING("tidemark.timing", "Tests that rely on timing or offsets"),
    UNEXPLAINED("tidemark.unexplained", "Failed tests without a known cause"),
    OF_TEST("tidemark.own.client", "Settings of the tests' own producers, which are no risk"),
    GAP("tidemark.unchecked", "Not checked");

    private final String key;
    private final String title;

    Section(String key, String title) {
        this.key = key;
        this.title = title;
    }

    /** Returns the key of its report entries. */
    public String key() {
        return key;
    }

    /** Returns true if its findings ask for no action, so that the console shows only the first few. */
    boolean isNote() {
        return this == OF_TEST || this == GAP;
    }

    String title() {
        return title;
    }
}
