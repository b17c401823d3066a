package io.tidemark.junit5.internal.repeat;

import io.tidemark.internal.habits.incidents.AuditFinding;
import io.tidemark.internal.habits.incidents.Hit;
import io.tidemark.internal.nodes.account.When;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The sentences that Tidemark adds to a failure after an incident. They say what has happened, and not why the test has failed. */
final class IncidentFacts {
    private static final int MOST_FINDINGS = 5;

    private IncidentFacts() {}

    /** Says which incident the test has had, and when. */
    static String of(Hit hit, When testStart) {
        return "The incident [" + hit.strike().incident() + "] began " + seconds(testStart.msUntil(hit.begin()))
                + " after the start of the test. " + hit.description() + ".";
    }

    /**
     * Says what the audit has seen.
     *
     * @param findings of all clients, the worst first
     * @param isComplete false if the audit could not check all
     */
    static String ofAudit(long stallMs, List<AuditFinding> findings, boolean isComplete, ClientRows rows) {
        StringJoiner text = new StringJoiner(" ").add("The clients were held up for " + seconds(stallMs) + ".");
        findings.stream().limit(MOST_FINDINGS).forEachOrdered(finding -> text.add(sentenceOf(finding, rows)));
        if (findings.size() > MOST_FINDINGS) {
            text.add("The audit has " + (findings.size() - MOST_FINDINGS) + " more findings.");
        }
        if (!isComplete) {
            text.add("The audit could not check all clients.");
        } else if (findings.stream().noneMatch(finding -> finding.type().isHarm())) {
            text.add(
                    findings.isEmpty()
                            ? "The audit has seen no harm, and no repeated record."
                            : "The audit has seen no harm.");
        }
        return text.toString();
    }

    /** Only a repetition without an incident tells whether a silent consumer is stuck, so this does not call it that. */
    private static String sentenceOf(AuditFinding finding, ClientRows rows) {
        if (finding.type() == AuditFinding.Type.STUCK) {
            return "The consumer [" + finding.target().clientId() + "] has not fetched since then.";
        }
        if (rows.rowOf(finding.target()).isEmpty()) {
            return "A client of the test itself was affected: " + finding.description();
        }
        return (finding.type().isHarm() ? "The audit has seen harm: " : "") + finding.description();
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
    }
}
