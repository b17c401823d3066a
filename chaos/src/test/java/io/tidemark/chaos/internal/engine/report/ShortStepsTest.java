package io.tidemark.chaos.internal.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortStepsTest {
    private static final String INSERT = "request to db (insert into payment(id) values (?))";
    private static final String LONG = "update account set " + "a = ?, ".repeat(40) + "b = ?";
    private static final String TRIAL = "a kill after " + INSERT;

    private final ShortSteps steps = new ShortSteps(List.of(
            new Step(0, Role.SERVICE, INSERT, "db", false),
            new Step(0, Role.SERVICE, "request to db (insert into payment(id, note) values (?, ?))", "db", false),
            new Step(0, Role.SERVICE, "request to db (" + LONG + ")", "db", false),
            new Step(0, Role.SERVICE, "request to db (COMMIT of " + LONG + ")", "db", false, true),
            new Step(0, Role.PRODUCE, "PRODUCE to bills", "bills", false),
            new Step(1, Role.PRODUCE, "PRODUCE to mails", "mails", false)));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "after the 3rd request to db (COMMIT), before OFFSET_COMMIT | after COMMIT, before offset commit",
                "for the 12th request to db (insert into payment(id, note) values (?, ?)) | for INSERT payment #2",
                "before TXN_OFFSET_COMMIT | before offsets of the transaction",
                "a failed PRODUCE to bills.FETCH | a failed send to bills.FETCH",
                "a failed PRODUCE to mails in application 2 | a failed send to mails in application 2",
                "got FETCH_SESSION_ID_NOT_FOUND | got FETCH_SESSION_ID_NOT_FOUND"
            })
    void storyHasShortNames(String story, String shown) {
        assertThat(steps.in(story)).isEqualTo(shown);
    }

    @Test
    void statementThatAStoryHasCutIsKnown() {
        assertThat(steps.in("for the 2nd request to db (" + Statements.shortened(LONG) + ")"))
                .isEqualTo("for UPDATE account");
    }

    @Test
    void callsToPasteAndValuesStay() {
        Report shown = steps.in(report());

        assertThat(ReportSummary.console("ShopTest", shown))
                .contains(
                        "key FETCH",
                        "appeared after: instance 0 killed after INSERT payment.",
                        ".onlyTrial(\"" + TRIAL + "\")",
                        "state is FETCH after a kill after INSERT payment.",
                        ".allowing(\"a restart after " + TRIAL + "\")");
        assertThat(FailedTrials.NONE.after(shown).all()).containsExactly(TRIAL);
    }

    @Test
    void pageHasShortNamesInItsTimelineAndItsTableAndFoldsTheStatements() {
        assertThat(ReportPage.of("ShopTest", steps.in(report())))
                .containsSubsequence(
                        ">INSERT payment, 2 times<",
                        ">the fault: a kill after INSERT payment<",
                        ">ROLLBACK did not get through<",
                        "<details",
                        "INSERT payment is the " + INSERT,
                        "<th>INSERT payment</th>",
                        "<details",
                        "INSERT payment: " + INSERT);
    }

    private static Report report() {
        TrialResult trial = new TrialResult(
                new TrialResult.Label(TRIAL, ClientFault.KILL, "a kill after", INSERT, TrialResult.Weight.AT_OUTPUT),
                TrialResult.Outcome.HARMED,
                "instance 0 killed after the 1st " + INSERT,
                Duration.ZERO);
        Coverage coverage = new Coverage();
        coverage.add(trial);
        coverage.ask(new Question("a restart after " + TRIAL, "state is FETCH after " + TRIAL, "Is that right?"));
        Violation lost = new Violation(Damage.LOST, 7, "FETCH", "", "has no output", List.of(), List.of())
                .explained(
                        Cause.of(trial, List.of(), "retry", 1, TRIAL),
                        List.of(
                                new Moment(0, 0, Moment.Kind.STEP, INSERT + ", 2 times"),
                                new Moment(1, 0, Moment.Kind.FAULT, "the fault: " + TRIAL),
                                new Moment(
                                        2,
                                        0,
                                        Moment.Kind.FAILED_STEP,
                                        "request to db (ROLLBACK) did not get through")));
        return coverage.report("", 1, 1, List.of(lost));
    }
}
