package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.requests.ClientFault;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a {@link KillTest}. A test that calls none of its methods fails at its end.
 *
 * <pre>{@code
 * verdict.assertHolds();
 * assertThat(verdict.findings()).isEmpty();
 * }</pre>
 *
 * <p>On a cluster that the test starts itself, {@code close()} throws for a verdict that nobody has looked at, unless
 * the method that closes the cluster returns the verdict, or a record with it. The same holds for the verdict of
 * {@code ExactlyOnce}.
 */
@ApiStatus.Stable
public final class KillVerdict {
    private final Report result;
    private final List<AssertionError> findings;
    private volatile boolean wasRead;

    KillVerdict(Report result, Collection<AssertionError> findings) {
        this.result = result;
        this.findings = List.copyOf(findings);
    }

    private Report result() {
        wasRead = true;
        return result;
    }

    boolean wasRead() {
        return wasRead;
    }

    /** Returns the kills that were tried, for example {@code killed after OFFSET_COMMIT 1}. */
    public List<String> kills() {
        return result().trials().stream()
                .filter(TrialResult::wasInjected)
                .map(TrialResult::name)
                .toList();
    }

    /** Returns the failures of the test, in the order of the kills that led to them. */
    public List<AssertionError> findings() {
        wasRead = true;
        return findings;
    }

    /** Returns the kills that were not tried, with the reasons. */
    public List<String> leftOut() {
        return Stream.concat(
                        result().gaps(Gap.Kind.NOT_TRIED).stream().map(Gap::why),
                        result().gaps(Gap.Kind.NOT_SHOWN).stream().map(gap -> "nothing shown: " + gap.why()))
                .toList();
    }

    /**
     * Fails if the test has failed after a kill. It also fails if the time limit has left out a kill, if a kind of
     * fault could never be injected, or if no kill could cut the output.
     *
     * @throws AssertionError with a message that contains {@link #report()}
     */
    public KillVerdict assertHolds() {
        if (!findings.isEmpty()) {
            AssertionError failure = new AssertionError(
                    "\nExpecting the test to pass wherever the application is killed, but:\n\n" + report());
            findings.forEach(failure::addSuppressed);
            throw failure;
        }
        if (!result().passes()) {
            throw new AssertionError("\nExpecting the application to be put to the test, but:\n\n" + report());
        }
        return this;
    }

    /** Returns the number of kills, and one line for each finding and for what was left out. */
    public String report() {
        StringBuilder text = new StringBuilder()
                .append(findings.size())
                .append(" of ")
                .append(kills().size())
                .append(" kills changed the result\n");
        findings.forEach(
                finding -> text.append("  ").append(finding.getMessage()).append('\n'));
        leftOut().forEach(reason -> text.append("  left out: ").append(reason).append('\n'));
        return Redaction.inMessage(text.toString())
                + Stream.of(ClientFault.values())
                        .filter(kind -> result().trials().stream()
                                .noneMatch(trial ->
                                        trial.wasInjected() && trial.label().kind() == kind))
                        .map(ClientFault::name)
                        .collect(Collectors.joining(", ", "  not tried: ", "\n"))
                + (result().page().isEmpty() ? "" : "  page: " + result().page() + "\n");
    }

    @Override
    public String toString() {
        return report();
    }
}
