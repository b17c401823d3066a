package io.tidemark.chaos.judge.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.secrets.Secrets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuestionTest {
    private static Report reportOf(Policy policy, String difference) {
        Coverage coverage = new Coverage(policy);
        coverage.ask(new Question(difference, "it was seen", "Is that harmless?"));
        return coverage.report("", 1, 1, List.of());
    }

    @ParameterizedTest
    @CsvSource({"true, SHOWN_NOTHING", "false, HOLDS"})
    void openQuestionFailsOnlyAStrictRunAndIsNeverGreen(boolean isStrict, Conclusion conclusion) {
        Report report = reportOf(new Policy(isStrict, Set.of("another one")), "repeats in mail");

        assertThat(report.conclusion()).isEqualTo(conclusion);
        assertThat(ReportSummary.console("ShopTest", report))
                .startsWith("Tidemark: " + conclusion + " with 1 open question");
        assertThat(ReportPage.of("ShopTest", report)).doesNotContain("class=\"conclusion passes\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "repeats at api POST /login where body.note is password=hunter2",
                "no effect of update users set token = lower(?)"
            })
    void printedDifferenceHasNoSecretAndAnswersItsQuestion(String difference) {
        Report shown = Redaction.of(reportOf(Policy.LENIENT, difference), Secrets.UNKNOWN::hide);
        Question printed = shown.questions().get(0);

        assertThat(Redaction.inMessage(ReportText.summary(reportOf(Policy.LENIENT, difference))))
                .contains(printed.line())
                .doesNotContain("hunter2");
        assertThat(reportOf(new Policy(true, Set.of(printed.difference())), difference)
                        .conclusion())
                .isEqualTo(Conclusion.HOLDS);
    }
}
