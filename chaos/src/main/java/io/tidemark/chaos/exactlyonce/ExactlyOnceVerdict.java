package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.report.ReportFailure;
import io.tidemark.chaos.internal.engine.report.ReportText;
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
 */
@ApiStatus.Stable
public final class ExactlyOnceVerdict {
    private static final int MOST_OF_A_KIND = 3;
    private static final int MOST_NUMBERS = 30;

    final Report result;
    private final Report shown;

    /** @param shown the result with the short names of the steps, as a failure shows it */
    ExactlyOnceVerdict(Report result, Report shown) {
        this.result = result;
        this.shown = shown;
    }

    /** Returns the seed and the numbers of input and output records, then what was tried and what was not. */
    public String summary() {
        String summary = ReportText.summary(result);
        return result.hasDisturbingTrial() ? summary : summary.replace("\n  tried:", "\n  only input was tried:");
    }

    /** Returns how often an instance of the application was killed. */
    public int kills() {
        return result.kills();
    }

    /** Returns how many of the kills interrupted work in progress: the instance was at a step of processing records. */
    public int killsAtWork() {
        return result.killsAtWork();
    }

    /** Returns the input records whose outcome is unknown, and what the run has not shown, one line each. */
    public List<String> unknown() {
        return List.copyOf(ReportText.unknown(result));
    }

    private static List<Finding> findingsOf(List<Violation> violations) {
        return violations.stream()
                .map(one -> new Finding(Kind.valueOf(one.damage().name()), one.number(), one.key(), one.evidence()))
                .toList();
    }

    /**
     * Returns BROKEN if there is a finding, SHOWN_NOTHING if a question is open, no fault could be injected into the writes of
     * the output or the run had to end early, INDETERMINATE if the outcome of an input record is unknown, and HOLDS otherwise.
     */
    public Conclusion conclusion() {
        return result.conclusion();
    }

    /** Returns the page of this verdict; empty if none was written, as with {@code tidemark.evidence.directory=off}. */
    public Optional<Path> page() {
        return Optional.of(result.page()).filter(page -> !page.isEmpty()).map(page -> Path.of(URI.create(page)));
    }

    /** Returns what only the owner of the application can judge, and the test has not allowed. */
    public List<OpenQuestion> questions() {
        return result.questions().stream()
                .map(one -> new OpenQuestion(one.seen(), one.text(), one.difference()))
                .toList();
    }

    /** Returns the kinds of findings, each once. */
    public List<Kind> kinds() {
        return findings().stream().map(Finding::kind).distinct().sorted().toList();
    }

    /** Returns all violations of exactly-once processing. */
    public List<Finding> findings() {
        return findingsOf(result.violations());
    }

    /** Returns the findings of one kind. */
    public List<Finding> findings(Kind kind) {
        return findings().stream().filter(finding -> finding.kind() == kind).toList();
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
        if (!result.passes()) {
            throw new AssertionError(ReportFailure.message(shown, this::report));
        }
        return this;
    }

    private StringBuilder head() {
        StringBuilder text = new StringBuilder(conclusion().toString())
                .append(": ")
                .append(summary().lines().findFirst().orElse(""))
                .append("\n  killed ")
                .append(kills())
                .append(" times, ")
                .append(killsAtWork())
                .append(" of them in the middle of its work\n");
        List<Mistake> mistakes = result.namesMistakes() ? result.mistakes() : List.of();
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
        List<String> unknown = unknown();
        if (!unknown.isEmpty()) {
            text.append("  unknown (").append(unknown.size()).append(")\n");
            unknown.stream()
                    .limit(MOST_NUMBERS)
                    .forEach(line -> text.append("    ").append(line).append('\n'));
        }
        summary().lines().skip(1).forEach(line -> text.append(line).append('\n'));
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
