package io.tidemark.chaos.internal.suite.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.suite.effects.Judgement;
import io.tidemark.chaos.internal.suite.effects.Judgement.Finding;
import io.tidemark.chaos.internal.suite.effects.Judgement.Kind;
import io.tidemark.settings.Habit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunReportTest {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private final RunReport report = new RunReport(settings(Habit.PROPERTY, "worst"));

    @Test
    void keepsTheKindsOfFindingsApartAndCountsTheTestsThatMetAHabit() {
        add("a", Section.TIMING, "waits too briefly");
        add("b", Section.RISK, "acks=1");
        add("c", Section.RISK, "acks=1");
        add("d", Section.HARM, "charged twice");
        TestFindings idle = new TestFindings();
        idle.accept(TestFindings.GIVEN, "worst");
        report.add("e", idle);

        assertThat(report.text().lines())
                .containsExactly(
                        "Tidemark: 4 of 5 tests met a habit of tidemark.manners=worst",
                        "Harm that was seen (1)",
                        "  - charged twice",
                        "    Test: d",
                        "Risks that the traffic shows (1)",
                        "  - acks=1",
                        "    Tests: b, c",
                        "Tests that rely on timing or offsets (1)",
                        "  - waits too briefly",
                        "    Test: a",
                        "Not checked (1)",
                        "  - The cluster had habits, but no client met one.",
                        "    Test: e");
    }

    @Test
    void consoleHasEveryFindingButOnlyTheFirstNotes() {
        for (int number = 0; number < 20; number++) {
            add("test", Section.RISK, "risk " + number + "\n\033[2J");
            add("test", Section.GAP, "gap " + number);
        }

        assertThat(report.text()).contains("risk 19", "gap 4", "and 15 more").doesNotContain("gap 5", "\033");
        assertThat(report.page()).contains("gap 19");
    }

    @Test
    void listenerIsOneFindingWithItsCuresItsTestsAndItsEvidence() {
        Finding damage = new Finding(Kind.DAMAGE, "The listener shop.Billing.bill", "Store the id.");
        for (int offset = 0; offset < 4; offset++) {
            judge("t" + offset, Map.of("Offset " + offset + " was billed again.", damage));
        }
        judge("t4", Map.of("It refused.", new Finding(Kind.DIFFERENT_ANSWER, damage.subject(), "Store the answer.")));

        assertThat(report.text().lines().skip(1).limit(8))
                .containsExactly(
                        "Harm that was seen (1)",
                        "  - The listener shop.Billing.bill",
                        "    It refused.",
                        "    Usual cure: Store the answer.",
                        "    Offset 0 was billed again.",
                        "    Usual cure: Store the id.",
                        "    Tests: t0, t1, t2 and 2 more",
                        "    Evidence: file:///build/findings/page.html");
        assertThat(report.page()).contains("t3: Offset 3 was billed again.", "href=\"findings/page.html\"");
    }

    @Test
    void producersOfTheTestsAreOneNoteAndNoRisk() {
        judge("a", Map.of("[p-1] has acks=1.", new Finding(Kind.OF_TEST, "The test's producer created in A.a", "")));
        judge("b", Map.of("[p-2] has acks=1.", new Finding(Kind.OF_TEST, "The test's producer created in B.b", "")));

        assertThat(report.text())
                .contains("which are no risk (1)", "Tests: a, b")
                .doesNotContain("Risks", "B.b");
        assertThat(report.page()).contains("created in B.b");
    }

    @Test
    void differentAnswerComesFirstAndAnEqualRepeatIsNoHarm() {
        add("a", Section.HARM, "charged twice");
        TestFindings findings = judge(
                "b",
                Map.of(
                        "refuses now", new Finding(Kind.DIFFERENT_ANSWER, "", ""),
                        "billed twice", new Finding(Kind.DUPLICATE, "", ""),
                        "lost", new Finding(Kind.DAMAGE, "", "")));

        assertThat(report.text())
                .contains(
                        "Harm that was seen (3)\n  - refuses now\n",
                        "at-least-once delivery allows (1)\n  - billed twice\n");
        assertThat(report.page()).containsSubsequence("refuses now", "charged twice");
        assertThat(findings.harms()).containsExactly("refuses now", "lost");
    }

    @Test
    void passwordInAQuotedFailureIsHidden() {
        add("test", Section.GAP, "cannot start with connection.password=opensesame");

        assertThat(report.text() + report.page()).contains("cannot start").doesNotContain("opensesame");
    }

    /** The tests in a browser open this page. */
    @Test
    void textOfUsersStaysText() throws IOException {
        add(
                "PaymentTest.charges",
                Section.HARM,
                "The second delivery of order 7 changed customer.balance from 755 to 555.");
        add(
                "PaymentTest.notes " + MARKUP,
                Section.HARM,
                "The record " + MARKUP + "x".repeat(200) + " was written again.");
        add("AuditTest.logsIn", Section.RISK, "[audit] writes with acks=1. Set acks=all.");
        add("AuditTest.logsOut " + MARKUP, Section.RISK, "[audit] writes with acks=1. Set acks=all.");
        add("OrdersTest.counts", Section.TIMING, "The test fails only with tidemark.manners=offset-gaps.");
        judge(
                "VoucherTest.redeems",
                Map.of(
                        "A repeated delivery of redeem-0 offset 0 to group [vouchers] gave a different answer.",
                        new Finding(Kind.DIFFERENT_ANSWER, "The listener shop.Vouchers.redeem", "Store the answer.")));
        report.add("PriceTest.rounds", new TestFindings());

        assertThat(report.page()).contains("&lt;img", "No habit applied").doesNotContain("<img");
        Files.writeString(Files.createDirectories(Path.of("target", "pages")).resolve("report.html"), report.page());
    }

    private void add(String test, Section section, String finding) {
        TestFindings findings = new TestFindings();
        findings.accept(TestFindings.MET, "offset-gaps");
        findings.accept(section.key(), finding);
        report.add(test, findings);
    }

    private TestFindings judge(String test, Map<String, Finding> found) {
        TestFindings findings = new TestFindings();
        TestFindings.publish(
                new Judgement(found, Set.of(Habit.REDELIVERY)),
                subject -> "file:///build/findings/page.html",
                findings);
        report.add(test, findings);
        return findings;
    }

    private static RunSettings settings(String name, String value) {
        return new RunSettings(asked -> asked.equals(name) ? Optional.of(value) : Optional.empty());
    }
}
