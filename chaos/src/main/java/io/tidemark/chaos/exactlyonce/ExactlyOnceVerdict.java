package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.report.ReportFailure;
import io.tidemark.chaos.internal.engine.report.ReportLines;
import io.tidemark.chaos.internal.engine.report.ReportText;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of a run of {@link ExactlyOnce}.
 *
 * <pre>{@code
 * verdict.assertHolds();
 * assertThat(verdict.kinds()).as(verdict.report()).isEmpty();
 * }</pre>
 *
 * @param summary the seed and the numbers of input and output records, then what was tried and what was not
 * @param kills how often an instance of the application was killed
 * @param killsAtWork how many of these kills interrupted work in progress: the instance was at a step of
 *     processing records.
 * @param findings all violations of exactly-once processing
 * @param unknown input records whose outcome is unknown, and what the run has not shown, one line each
 */
@ApiStatus.Stable
public record ExactlyOnceVerdict(
        String summary, int kills, int killsAtWork, List<Finding> findings, List<String> unknown) {
    private static final int MOST_OF_A_KIND = 3;
    private static final int MOST_NUMBERS = 30;

    public ExactlyOnceVerdict {
        findings = List.copyOf(findings);
        unknown = ReportLines.copyOf(unknown);
    }

    static ExactlyOnceVerdict of(Report result) {
        return of(result, Optional.empty());
    }

    /** @param brief the result as a short failure shows it; empty if the failure has the whole report */
    static ExactlyOnceVerdict of(Report result, Optional<Report> brief) {
        return new ExactlyOnceVerdict(
                ReportLines.summaryOf(result),
                result.kills(),
                result.killsAtWork(),
                findingsOf(result.violations()),
                new ReportLines(ReportText.unknown(result), result, brief));
    }

    private static List<Finding> findingsOf(List<Violation> violations) {
        return violations.stream()
                .map(one -> new Finding(Kind.valueOf(one.damage().name()), one.number(), one.key(), one.evidence()))
                .toList();
    }

    /** Returns the report if it tells causes apart, and a test has not copied the verdict with other findings. */
    private Optional<Report> byCause() {
        return Optional.of(ReportLines.reportOf(unknown))
                .filter(report -> report.namesMistakes()
                        && findingsOf(report.violations()).equals(findings));
    }

    /**
     * Returns BROKEN if there is a finding, SHOWN_NOTHING if a question is open, no fault could be injected into the writes of
     * the output or the run had to end early, INDETERMINATE if the outcome of an input record is unknown, and HOLDS otherwise.
     */
    public Conclusion conclusion() {
        return ReportLines.reportOf(unknown).conclusion(!findings.isEmpty(), wasDisturbed());
    }

    private boolean knowsWhyNotShown() {
        return !ReportLines.reportOf(unknown).gaps(Gap.Kind.NOT_SHOWN).isEmpty();
    }

    private boolean wasDisturbed() {
        return killsAtWork > 0 || ReportLines.hasDisturbingTrial(summary, unknown);
    }

    /** Returns the page of this verdict; empty if none was written, as with {@code tidemark.evidence.directory=off}. */
    public Optional<Path> page() {
        return ReportLines.pageOf(summary, unknown).map(page -> Path.of(URI.create(page)));
    }

    /**
     * Returns what only the owner of the application can judge, and the test has not allowed. A verdict that a test has built from
     * lists of its own has none.
     */
    public List<OpenQuestion> questions() {
        return ReportLines.reportOf(unknown).questions().stream()
                .map(one -> new OpenQuestion(one.seen(), one.text(), one.difference()))
                .toList();
    }

    /** Returns the kinds of findings, each once. */
    public List<Kind> kinds() {
        return findings.stream().map(Finding::kind).distinct().sorted().toList();
    }

    /** Returns the findings of one kind. */
    public List<Finding> findings(Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }

    /**
     * Fails if the application did not process each record exactly once. Also fails if a question is open. So it does
     * if no fault could be injected into the writes of its output, or if the run had to end early, because then an application that loses records in a crash
     * would pass too. Unknown outcomes are not failures.
     *
     * @throws AssertionError if the conclusion is BROKEN or SHOWN_NOTHING; the message has each cause and each question in a few
     *     lines, and leaves the rest to the page. Without a page, it contains {@link #report()}
     */
    public ExactlyOnceVerdict assertHolds() {
        // A test may have copied the verdict with other findings or kills.
        Optional<Report> brief = ReportLines.briefOf(unknown)
                .filter(report -> !report.passes() && equals(of(ReportLines.reportOf(unknown))));
        if (brief.isPresent()) {
            throw new AssertionError(ReportFailure.message(brief.get(), this::report));
        }
        if (conclusion() == Conclusion.BROKEN) {
            throw new AssertionError("\nExpecting each record to be processed as promised, but:\n\n" + report());
        }
        if (conclusion() == Conclusion.SHOWN_NOTHING && !questions().isEmpty()) {
            throw new AssertionError(
                    "\nExpecting every write of the application to be accounted for, but:\n\n" + report());
        }
        if (conclusion() == Conclusion.SHOWN_NOTHING && wasDisturbed()) {
            throw new AssertionError(
                    "\nExpecting the application to be put to the test. No record was lost or repeated, but:\n\n"
                            + report());
        }
        if (conclusion() == Conclusion.SHOWN_NOTHING && kills == 0 && knowsWhyNotShown()) {
            throw new AssertionError(
                    "\nExpecting the application to be put to the test, but no fault was tried:\n\n" + report());
        }
        if (conclusion() == Conclusion.SHOWN_NOTHING) {
            throw new AssertionError("""

                    Expecting the application to be killed in the middle of its work, but none of %d kills did that, \
                    so this test does not show how it behaves after a crash.
                    - Leave kills(n) at its default, or set it above 0.
                    - Connect its clients to instance.bootstrapServers(): a kill cuts only these connections.
                    - With toSink(...), connect it to instance.jdbcUrl(...) or instance.addressOf(...), or run it as \
                    a process: Pipeline.process(Main.class, arguments). Otherwise \
                    it could still write to its sink while it is closed, which a crashed process cannot.

                    %s""".formatted(kills, report()));
        }
        return this;
    }

    private StringBuilder head() {
        StringBuilder text = new StringBuilder(conclusion().toString())
                .append(": ")
                .append(summary.lines().findFirst().orElse(""))
                .append("\n  killed ")
                .append(kills)
                .append(" times, ")
                .append(killsAtWork)
                .append(" of them in the middle of its work\n");
        List<Mistake> mistakes = byCause().map(Report::mistakes).orElse(List.of());
        if (mistakes.isEmpty()) {
            Arrays.stream(Kind.values()).forEach(kind -> append(text, findings(kind), MOST_OF_A_KIND));
        }
        for (int i = 0; i < mistakes.size(); i++) {
            text.append("\n  Cause " + (i + 1) + " of " + mistakes.size() + ", "
                    + mistakes.get(i).extent() + "\n");
            append(text, mistakes.get(i));
        }
        return text;
    }

    /** Shows each kind of damage as the first trial with it has left it. */
    private static void append(StringBuilder text, Mistake mistake) {
        Set<String> said = new HashSet<>();
        for (Violation example : mistake.examples()) {
            List<Finding> alike = new ArrayList<>(findingsOf(mistake.violations().stream()
                    .filter(one -> one.damage() == example.damage()
                            && one.cause().trial().equals(example.cause().trial()))
                    .toList()));
            alike.set(
                    0,
                    new Finding(
                            alike.get(0).kind(),
                            example.number(),
                            example.key(),
                            example.evidence().stream()
                                    .filter(line -> !said.contains(line))
                                    .toList()));
            said.addAll(example.cause().lines());
            append(text, alike, 1);
        }
        List<String> others = mistake.trials().stream().skip(1).toList();
        if (!others.isEmpty()) {
            text.append("  also after: ").append(String.join("; ", others)).append('\n');
        }
    }

    /**
     * Returns the conclusion, each cause with its evidence and its trials, and what was tried.
     */
    public String report() {
        StringBuilder text = head();
        if (!unknown.isEmpty()) {
            text.append("  unknown (").append(unknown.size()).append(")\n");
            unknown.stream()
                    .limit(MOST_NUMBERS)
                    .forEach(line -> text.append("    ").append(line).append('\n'));
        }
        summary.lines().skip(1).forEach(line -> text.append(line).append('\n'));
        return Redaction.inMessage(text.toString());
    }

    private static void append(StringBuilder text, List<Finding> some, int mostInFull) {
        if (some.isEmpty()) {
            return;
        }
        text.append("  ")
                .append(some.get(0).kind())
                .append(" (")
                .append(countOf(some))
                .append("): ");
        text.append(some.stream()
                .limit(MOST_NUMBERS)
                .map(finding ->
                        finding.number() == Violation.OF_A_TOTAL ? finding.key() : Long.toString(finding.number()))
                .distinct()
                .collect(Collectors.joining(", ")));
        text.append(some.size() > MOST_NUMBERS ? " and more\n" : "\n");
        for (int i = 0; i < Math.min(some.size(), mostInFull); i++) {
            text.append("    ")
                    .append(withoutRepeats(some.get(i), some.subList(0, i)))
                    .append('\n');
        }
    }

    /** Counts the records, however many tables or totals each has harmed. Without a record, it counts the findings. */
    private static long countOf(List<Finding> some) {
        long records = some.stream()
                .filter(finding -> finding.number() >= 0 && finding.kind() != Kind.WRONG_VALUE)
                .mapToLong(Finding::number)
                .distinct()
                .count();
        return records == 0 ? some.size() : records;
    }

    /** A record that is lost in several places has a finding for each, with the same cause and the same events. */
    private static Finding withoutRepeats(Finding finding, List<Finding> earlier) {
        List<String> known = earlier.stream()
                .filter(other ->
                        other.number() == finding.number() && other.key().equals(finding.key()))
                .flatMap(other -> other.evidence().stream().skip(1))
                .toList();
        return new Finding(
                finding.kind(),
                finding.number(),
                finding.key(),
                finding.evidence().stream()
                        .filter(line -> !known.contains(line))
                        .toList());
    }

    @Override
    public String toString() {
        return report();
    }
}
