package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.result.TrialResult.Weight;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a verdict which a test builds from the components of another one behaves like it. */
class VerdictCopyTest {
    @ParameterizedTest
    @EnumSource
    void equalCopyHasTheSameConclusionAndPage(Gap.Kind gap) {
        for (Weight weight : Weight.values()) {
            for (Outcome outcome : Outcome.values()) {
                for (int kills = 0; kills < 2; kills++) {
                    Report report = report(gap, weight, outcome, kills);
                    ExactlyOnceVerdict verdict = ExactlyOnceVerdict.of(report);

                    var copy = new ExactlyOnceVerdict(
                            verdict.summary(), kills, kills, List.of(), List.copyOf(verdict.unknown()));

                    assertThat(copy).isEqualTo(verdict);
                    assertThat(copy.conclusion())
                            .as("%s", report)
                            .isEqualTo(verdict.conclusion())
                            .isEqualTo(report.conclusion());
                    assertThat(copy.page()).isPresent().isEqualTo(verdict.page());
                }
            }
        }
    }

    @Test
    void copyWithAnotherSummaryKeepsTheTrials() {
        var verdict = ExactlyOnceVerdict.of(report(Gap.Kind.NOT_TRIED, Weight.AT_OUTPUT, Outcome.SURVIVED, 0));

        assertThat(new ExactlyOnceVerdict("billing", 0, 0, List.of(), verdict.unknown()).conclusion())
                .isEqualTo(Conclusion.HOLDS);
    }

    @Test
    void copyOfARepeatedTestThatHasShownNothingFails() {
        var verdict = KillVerdict.of(report(Gap.Kind.NOT_SHOWN, Weight.AT_OUTPUT, Outcome.SURVIVED, 1), List.of());

        var copy = new KillVerdict(verdict.kills(), List.of(), List.copyOf(verdict.leftOut()));

        assertThatThrownBy(copy::assertHolds).hasMessageContaining("put to the test");
    }

    private static Report report(Gap.Kind gap, Weight weight, Outcome outcome, int kills) {
        Coverage coverage = new Coverage();
        coverage.add(new TrialResult(
                new TrialResult.Label("trial", null, "fault", "step", weight), outcome, "story", Duration.ZERO));
        switch (gap) {
            case NOT_SHOWN -> coverage.notShown("why");
            case UNKNOWN_OUTCOME -> coverage.unknown("why");
            case NOT_TRIED -> coverage.notTried("what", "why");
            case NOT_CHECKED -> coverage.notChecked("what", "why");
        }
        return coverage.report("title", kills, kills, List.of())
                .withPage(Path.of("my pages", "verdict.html").toUri().toString());
    }
}
