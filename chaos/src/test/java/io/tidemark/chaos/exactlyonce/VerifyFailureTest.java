package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the message with which {@code verify()} fails. */
class VerifyFailureTest {
    private static final String PAGE = "file:///" + "folder/".repeat(20) + "verdict.html";

    private final Coverage coverage = new Coverage(Policy.ALLOWS_NOTHING);

    private ExactlyOnceVerdict verdict(String page, Violation... violations) {
        coverage.notChecked("static fields", "they survive a kill");
        Report report = coverage.report("seed 1", 1, 1, List.of(violations)).withPage(page);
        return new ExactlyOnceVerdict(report, report);
    }

    private Violation harm(Damage damage, String what, String trialName, String mistake, String... places) {
        TrialResult trial = new TrialResult(
                new TrialResult.Label(trialName, ClientFault.KILL, "a kill", "step", TrialResult.Weight.AT_OUTPUT),
                TrialResult.Outcome.HARMED,
                "instance 0 met " + trialName,
                Duration.ZERO);
        coverage.add(trial);
        return new Violation(damage, 7, "c2", "", what, List.of(places), List.of("offset 12"))
                .explained(Cause.of(trial, List.of(), "mend it", 1, trialName).with(List.of(), mistake), List.of());
    }

    @Test
    void questionTakesAFewLines() {
        coverage.ask(new Question("further rows", "record 7 left 2 rows in log", "Is it only a log?"));

        assertThatThrownBy(verdict(PAGE)::assertHolds).hasMessage("""
                SHOWN_NOTHING: The verdict has 1 open question. Answer with the line to paste, or mend the application or the test.

                1. Open question: record 7 left 2 rows in log.
                   Is it only a log?
                   If so, add .allowing("further rows")

                The page has the details: %s""".formatted(PAGE));
    }

    @Test
    void eachCauseHasOneEntry() {
        ExactlyOnceVerdict verdict = verdict(
                PAGE,
                harm(Damage.DUPLICATED, "came out 2 times:", "a kill", "repeat", "bills-0 offset 3"),
                harm(Damage.DUPLICATED, "came out 3 times:", "a zombie", "repeat"),
                harm(Damage.LOST, "has no output", "an error", "skip", "allow it with .allowing(\"losses\")"));

        assertThatThrownBy(verdict::assertHolds).hasMessage("""
                BROKEN: The output of the application has duplicates and losses. The run has found 2 causes.

                1. DUPLICATED: record 7 of key c2 came out 2 times.
                   It appeared after: instance 0 met a kill. In all, 2 trials show this cause.
                   Usual cure: mend it.
                   Repeat it: .seed(1L).onlyTrial("a kill")

                2. LOST: record 7 of key c2 has no output.
                   It appeared after: instance 0 met an error.
                   Usual cure: mend it.
                   Or, allow it with .allowing("losses")
                   Repeat it: .seed(1L).onlyTrial("an error")

                The page has the details: %s""".formatted(PAGE));
    }

    @Test
    void onlyACallAndThePageAreLongerThan120Characters() {
        String trial = "a kill after " + "word ".repeat(30).strip();
        Violation lost = harm(Damage.LOST, "has\n[INFO] password=madeUp " + "x".repeat(300), trial, "skip");

        assertThatThrownBy(verdict(PAGE, lost)::assertHolds)
                .message()
                .doesNotContain("madeUp", "\n[INFO]")
                .satisfies(message -> assertThat(message.lines().filter(line -> line.length() > 120))
                        .containsExactly(
                                "   Repeat it: .seed(1L).onlyTrial(\"" + trial + "\")",
                                "The page has the details: " + PAGE));
    }

    @Test
    void reasonOfARunThatShowsNothingComesFirst() {
        coverage.notShown("no effect was seen");

        assertThatThrownBy(verdict(PAGE)::assertHolds)
                .hasMessageStartingWith("SHOWN_NOTHING: The application was not fully put to the test.\n\n"
                        + "Reason: no effect was seen.");
    }

    @Test
    void detailsFollowIfNoPageIsWritten() {
        ExactlyOnceVerdict verdict = verdict("", harm(Damage.LOST, "has no output", "an error", "skip"));

        assertThatThrownBy(verdict::assertHolds)
                .hasMessageStartingWith("BROKEN: The output of the application has losses.")
                .hasMessageContainingAll("offset 12", "they survive a kill");
    }
}
