package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.chaos.internal.engine.report.ReportText;
import io.tidemark.chaos.internal.engine.report.VerdictView;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.internal.support.text.RecordText;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of a run of {@link ExactlyOnce}. A test that calls none of its methods fails at its end.
 *
 * <pre>{@code
 * verdict.assertHolds();
 * assertThat(verdict.kinds()).as(verdict.report()).isEmpty();
 * }</pre>
 */
@ApiStatus.Stable
public final class ExactlyOnceVerdict {
    private final Report result;
    private volatile boolean wasRead;

    ExactlyOnceVerdict(Report result) {
        this.result = result;
    }

    Report result() {
        wasRead = true;
        return result;
    }

    boolean wasRead() {
        return wasRead;
    }

    /** Returns the seed and the numbers of input and output records, then what was tried and what was not. */
    public String summary() {
        return RecordText.legible(ReportText.summary(result()));
    }

    /** Returns how often an instance of the application was killed. */
    public int kills() {
        return result().kills();
    }

    /** Returns how many of the kills interrupted work in progress: the instance was at a step of processing records. */
    public int killsAtWork() {
        return result().killsAtWork();
    }

    /** Returns the input records whose outcome is unknown, and what the run has not shown, one line each. */
    public List<String> unknown() {
        return List.copyOf(ReportText.unknown(result()));
    }

    /**
     * Returns BROKEN if there is a finding, SHOWN_NOTHING if a question is open, no fault could be injected into the writes of
     * the output or the run had to end early, INDETERMINATE if the outcome of an input record is unknown, and HOLDS otherwise.
     */
    public Conclusion conclusion() {
        return result().conclusion();
    }

    /** Returns the page of this verdict; empty if none was written, as with {@code tidemark.evidence.directory=off}. */
    public Optional<Path> page() {
        return Optional.of(result().page()).filter(page -> !page.isEmpty()).map(page -> Path.of(URI.create(page)));
    }

    /** Returns what only the owner of the application can judge, and the test has not allowed. */
    public List<OpenQuestion> questions() {
        return result().questions().stream()
                .map(one -> new OpenQuestion(one.seen(), one.text(), one.difference()))
                .toList();
    }

    /** Returns the kinds of findings, each once. */
    public List<Kind> kinds() {
        return findings().stream().map(Finding::kind).distinct().sorted().toList();
    }

    /** Returns all violations of exactly-once processing. */
    public List<Finding> findings() {
        return result().violations().stream()
                .map(one -> new Finding(Kind.valueOf(one.damage().name()), one.number(), one.key(), one.evidence()))
                .toList();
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
     * @throws AssertionError if the conclusion is BROKEN or SHOWN_NOTHING; the message has the table of places, each cause and each question in a few
     *     lines, and leaves the rest to the page. Without a page, it contains {@link #report()}
     */
    public ExactlyOnceVerdict assertHolds() {
        if (!result().passes()) {
            throw new AssertionError(VerdictView.failure(result()));
        }
        return this;
    }

    /**
     * Returns the conclusion, each cause with its evidence and its trials, and what was tried.
     */
    public String report() {
        return ReportText.details(result());
    }

    @Override
    public String toString() {
        return report();
    }
}
