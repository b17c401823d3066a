package io.tidemark.chaos.internal.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportViewsTest {
    private static final String TEXT = "<script>alert(1)</script> [x](http://a) \u001b[2J password=hunter2hunter2";

    private final Report report = Redaction.of(reportWith(TEXT), Secrets.UNKNOWN);

    @Test
    void textOfTheUserStaysTextInThePage() {
        assertThat(ReportPage.of(TEXT.substring(0, 9), report))
                .contains("&lt;script&gt;")
                .doesNotContain("<script", "hunter2");
    }

    @Test
    void textOfTheUserStaysTextInMarkdown() {
        assertThat(ReportSummary.markdown("OrdersTest", report))
                .contains("\\<script\\>", "\\[x\\](http\\://a)")
                .doesNotContain("hunter2", "\u001b");
    }

    @Test
    void consoleGetsAFewLinesWithoutControlCharacters() {
        assertThat(ReportSummary.console("OrdersTest", report))
                .startsWith("Tidemark: BROKEN after 1 trial")
                .hasLineCount(6)
                .doesNotContain("hunter2", "\u001b");
    }

    @Test
    void consoleNamesWhatWasNotTried() {
        Coverage coverage = new Coverage();
        coverage.notTried("a leader crash after PRODUCE to bills", "needs 2 replicas");

        assertThat(ReportSummary.console("OrdersTest", coverage.report("", 1, 1, List.of())))
                .contains("Not tried: 1 fault", "a leader crash after PRODUCE to bills: needs 2 replicas");
    }

    @Test
    void messageKeepsTheCallThatRepeatsATrial() {
        String call = "\n.onlyTrial(\"a kill after request to db (update a set token = b.id)\")\n";

        assertThat(Redaction.inMessage("token=a" + call + "token=b")).isEqualTo("token=hidden" + call + "token=hidden");
    }

    @Test
    void questionHasTheCureForTheAnswerNo() {
        Coverage coverage = new Coverage();
        coverage.advise("repeats", "send a key");
        coverage.ask(new Question("repeats", "2 requests", "Does it only read?"));

        assertThat(ReportSummary.console("OrdersTest", coverage.report("", 1, 1, List.of())))
                .contains("if it does harm: send a key");
    }

    @Test
    void recordComesBeforeATotal() {
        Violation total = new Violation(Damage.LOST, Violation.OF_A_TOTAL, "items", "", "", List.of(), List.of());
        Violation record = new Violation(Damage.LOST, 7, "", "", "", List.of(), List.of());

        assertThat(Mistake.allIn(List.of(total, record), List.of()))
                .map(Mistake::first)
                .containsExactly(record);
    }

    @Test
    void pageListsItsCausesFirstAndFoldsEqualFields() {
        String same = "a = 1\nb = 2\nc = 3\nd = 4\n";
        Violation changed = causedBy("repeat", 7)
                .with(new Exhibit(List.of(), "like record 1", List.of(same + "e = 5"), List.of(same + "e = 6")));

        assertThat(ReportPage.of("OrdersTest", new Coverage().report("", 1, 1, List.of(changed, causedBy("skip", 8)))))
                .containsSubsequence(
                        "Cause 1: ", "Cause 2: ", "Cause 1 of 2", "e = 5", "e = 6", "4 equal fields", "a = 1")
                .containsOnlyOnce("a = 1");
    }

    private static Violation causedBy(String mistake, long number) {
        return new Violation(Damage.LOST, number, "", "", "has no output", List.of(), List.of())
                .explained(Cause.UNKNOWN.with(List.of(), mistake), List.of());
    }

    private static Report reportWith(String text) {
        TrialResult trial = new TrialResult(
                new TrialResult.Label(text, ClientFault.KILL, "a kill after", text, TrialResult.Weight.AT_OUTPUT),
                TrialResult.Outcome.HARMED,
                text,
                Duration.ZERO);
        Coverage coverage = new Coverage();
        coverage.add(trial);
        coverage.notTried("another " + text, text);
        coverage.notChecked(text, text);
        coverage.setAside(text);
        coverage.suspect(text);
        Violation lost = new Violation(Damage.LOST, 7, text, "", text, List.of(text), List.of(text))
                .explained(
                        Cause.of(trial, List.of(), "retry", 1, text),
                        List.of(new Moment(0, 0, Moment.Kind.STEP, text)));
        return coverage.report(text, 1, 1, List.of(lost, lost));
    }
}
