package io.tidemark.chaos.replay.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.judge.exact.Difference;
import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.exact.Guarantees.Finding;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.requests.FaultKind;
import io.tidemark.secrets.Secrets;
import io.tidemark.spi.TestReplayer.Demands;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayJudgementTest {
    private static final Target BILLS = new Target(Target.Kind.TOPIC, "bills");
    private static final Demands NOTHING = new Demands(Set.of(), false, Set.of(), Set.of(), true);
    private static final Demands NOT_SEEN = new Demands(Set.of(), false, Set.of("bills"), Set.of(), true);
    private static final Demands ALL = new Demands(Set.of("bills"), true, Set.of("bills"), Set.of(), true);

    private static Finding finding(Guarantee guarantee) {
        return new Finding(new Difference(BILLS, guarantee, Difference.Form.REPEATED, "it differs"), "a kill");
    }

    private static TestReport report(Finding finding) {
        SampleBurst burst = new SampleBurst();
        burst.guarantees.add(finding);
        return burst.of("A.pays");
    }

    private static TestResult result(Finding finding) {
        return report(finding).result();
    }

    private static String failure(Finding finding, Demands demands) {
        return FailureText.of(report(finding), demands, Set.of(FaultKind.values()), true, Secrets.KNOWN);
    }

    @Test
    void onlyTheGuardedKindsFailATest() {
        TestReport report = new SampleBurst(BILLS)
                .fault(FaultKind.ERROR, "COMMIT")
                .harms(Guarantee.LOST, BILLS)
                .with(Extent.NOT_BEGUN, FaultKind.REBALANCE)
                .of("A.pays");

        assertThat(ReplayJudgement.unmet(report.under(Set.of(FaultKind.CRASH)), NOTHING, true))
                .isEmpty();
        assertThat(ReplayJudgement.unmet(report.under(Set.of(FaultKind.ERROR)), NOTHING, true))
                .extracting(Finding::guarantee)
                .containsExactly(Guarantee.LOST);
        assertThat(ReplayJudgement.unmet(report.under(Set.of(FaultKind.REBALANCE)), NOTHING, true))
                .extracting(Finding::guarantee)
                .containsExactly(Guarantee.NOT_SEEN);
    }

    @Test
    void aPlaceThatWasWaivedAndIsNowComparedMayRepeatButNotLose() {
        assertThat(ReplayJudgement.unmet(result(finding(Guarantee.AT_LEAST_ONCE)), NOT_SEEN, false))
                .isEmpty();
        assertThat(ReplayJudgement.unmet(result(finding(Guarantee.LOST)), NOT_SEEN, false))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_SEEN, notSeen = \"bills\", true",
        "AT_LEAST_ONCE, atLeastOnce = \"bills\", true",
        "DEAD_LETTER, deadLetters = true, true",
        "CHANGED, ignoring = \"bills\", false",
        "LOST, ignoring = \"bills\", false"
    })
    void aDoubtFailsOnlyAStrictTestThatDoesNotAllowIt(Guarantee guarantee, String advice, boolean canBeAllowed) {
        Finding doubt = finding(guarantee).asOnlyReported();

        assertThat(ReplayJudgement.unmet(result(doubt), NOTHING, false)).isEmpty();
        assertThat(ReplayJudgement.unmet(result(doubt), NOTHING, true)).containsExactly(doubt);
        assertThat(ReplayJudgement.unmet(result(doubt), ALL, true)).hasSize(canBeAllowed ? 0 : 1);
        assertThat(failure(doubt, NOTHING))
                .contains("With strict = true, the test fails for the doubt about topic bills.")
                .endsWith("say so in @Replay: " + advice);
    }

    @Test
    void notSeenAllowsNoRepeatInAStrictTest() {
        TestResult repeats = result(finding(Guarantee.AT_LEAST_ONCE));

        assertThat(ReplayJudgement.unmet(repeats, NOT_SEEN, true)).hasSize(1);
        assertThat(failure(finding(Guarantee.AT_LEAST_ONCE), NOT_SEEN))
                .contains("fails for the harm that is seen in topic bills despite notSeen.")
                .endsWith("say so in @Replay: atLeastOnce = \"bills\"");
    }

    @Test
    void aFailureDoesNotBlameStrictForWhatFailsEveryTest() {
        assertThat(failure(finding(Guarantee.LOST), NOTHING)).doesNotContain("strict", "ignoring");
    }
}
