package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.strikes.Hit;
import io.tidemark.internal.audit.Audit;
import io.tidemark.internal.audit.AuditFinding;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Seek;
import io.tidemark.internal.nodes.account.When;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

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
     */
    static String ofAudit(Hit hit, Audit.Result result, List<AuditFinding> findings, ClientRows rows) {
        List<String> seen = Stream.concat(
                        findings.stream().map(finding -> sentenceOf(finding, rows)), ownSeeks(hit, result.account()))
                .distinct()
                .toList();
        StringJoiner text = new StringJoiner(" ")
                .add("The clients were held up for " + seconds(hit.stallMs(result.account())) + ".");
        seen.stream().limit(MOST_FINDINGS).forEachOrdered(text::add);
        if (seen.size() > MOST_FINDINGS) {
            text.add("There are " + (seen.size() - MOST_FINDINGS) + " more such facts.");
        }
        if (!result.gaps().isEmpty()) {
            text.add("The audit could not check all clients.");
        } else if (findings.stream().noneMatch(finding -> finding.type().isHarm())) {
            text.add("The audit has seen no harm.");
        }
        return text.toString();
    }

    /** Names the records that a consumer has gone back to by itself, as Spring's error handler does. The audit has no finding for those. */
    private static Stream<String> ownSeeks(Hit hit, Account account) {
        return account.seeks().stream()
                .filter(seek -> seek.origin() == Seek.Origin.OWN && hit.begin().isBefore(seek.when()))
                .filter(seek -> account.deliveries().stream()
                        .anyMatch(first -> first.clientId().equals(seek.clientId())
                                && first.partition().equals(seek.partition())
                                && first.when().isBefore(seek.when())
                                && first.covers(seek.offset())))
                .map(seek -> "The consumer [" + seek.clientId() + "] has fetched " + seek.partition() + " from offset "
                        + seek.offset() + " again.");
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
