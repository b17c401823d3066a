package io.tidemark.chaos.internal.replay.report;

import static io.tidemark.requests.FaultKind.CRASH;
import static io.tidemark.requests.FaultKind.ERROR;
import static io.tidemark.requests.FaultKind.OUTAGE;
import static io.tidemark.requests.FaultKind.REBALANCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.modules.TestReplayer.Demands;
import io.tidemark.requests.FaultKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    private static boolean passes(TestReport report, Demands demands, FaultKind... guarded) {
        return ReplayJudgement.passes(report, demands, Set.of(guarded), true);
    }

    private static String inOneLine(TestReport report, FaultKind guarded) {
        return FailureText.of(report, NOTHING, Set.of(guarded), true, Secrets.KNOWN)
                .replaceAll("\\s+", " ");
    }

    private static SampleBurst withNothingToCompare() {
        return new SampleBurst().unseen(BILLS, "it varies").with(Extent.NOT_INJECTED, FaultKind.values());
    }

    @Test
    void aTestWhoseInputWasSentAgainIsNotCalledNotReplayed() {
        assertThat(ResultText.obstacleOf(new TestReport("A.pays", List.of(), "why", true, "")))
                .isEqualTo("stopped after its input was sent again: why");
        assertThat(ResultText.obstacleOf(new TestReport("A.pays", List.of(), "why", false, "")))
                .isEqualTo("not replayed: why");
    }

    private static TestReport both(SampleBurst first, SampleBurst second) {
        return new TestReport(
                "A.pays",
                List.of(first.of("").bursts().get(0), second.of("").bursts().get(0)),
                "",
                true,
                "");
    }

    @Test
    void onlyTheGuardedKindsFailATest() {
        TestReport report = new SampleBurst(BILLS)
                .fault(ERROR, "COMMIT")
                .harms(Guarantee.LOST, BILLS)
                .with(Extent.NOT_BEGUN, REBALANCE)
                .of("A.pays");

        assertThat(Stream.of(FaultKind.values()).filter(kind -> passes(report, NOTHING, kind)))
                .containsExactly(CRASH, OUTAGE);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_INJECTED", "NOT_BEGUN", "BEGUN", "NOT_CHOSEN", "LEFT_TO_OTHERS"})
    void noAllowanceStandsForTheFaultsOfAGuardedKind(Extent extent) {
        SampleBurst burst = new SampleBurst(BILLS).fault(CRASH, "COMMIT").with(extent, ERROR);

        assertThat(passes(burst.of("A.pays"), ALL, CRASH)).isTrue();
        assertThat(passes(burst.of("A.pays"), ALL, CRASH, ERROR)).isFalse();
        assertThat(passes(both(new SampleBurst(BILLS), burst), ALL, CRASH, ERROR))
                .isFalse();
        assertThat(inOneLine(burst.of("A.pays"), ERROR))
                .contains(extent.isUnfinished() ? "Not each error was tried" : "No error was injected");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTestWithNothingToCompareFailsAndIsNotOfferedNotSeen(boolean isStrict) {
        TestReport report = withNothingToCompare().of("A.pays");

        assertThat(ReplayJudgement.passes(report, ALL, Set.of(CRASH), isStrict)).isFalse();
        assertThat(inOneLine(report, CRASH))
                .contains("No crash was injected. Mend what is NOT SEEN above")
                .doesNotContain("notSeen = ");
    }

    @Test
    void notSeenAllowsInputWithNothingToCompareIfOtherInputHasGotTheFaults() {
        TestReport report = both(new SampleBurst(BILLS).with(Extent.NOT_APPLICABLE, OUTAGE), withNothingToCompare());

        assertThat(passes(report, NOTHING, CRASH, OUTAGE)).isFalse();
        assertThat(passes(report, NOT_SEEN, CRASH, OUTAGE)).isTrue();
    }

    @Test
    void aTestToWhichNoKindAppliesPassesOnlyUnderTheAnnotationOfItsClassAndIfAllIsSeen() {
        Demands ofClass = new Demands(Set.of(), false, Set.of("bills"), Set.of(), false);
        SampleBurst burst = new SampleBurst(BILLS)
                .with(Extent.NOT_CHOSEN, FaultKind.values())
                .with(Extent.NOT_APPLICABLE, OUTAGE);

        assertThat(passes(burst.of("A.pays"), NOTHING, OUTAGE)).isFalse();
        assertThat(inOneLine(burst.of("A.pays"), OUTAGE)).contains("No outage applies to this application");
        assertThat(passes(burst.of("A.pays"), ofClass, OUTAGE)).isTrue();
        assertThat(burst.of("A.pays").result().bursts().get(0).guarantees().of(BILLS))
                .as("the result in the report")
                .isEqualTo(Guarantee.NOT_SEEN);
        assertThat(passes(burst.unseen(BILLS, "it bypasses the proxy").of("A.pays"), ofClass, OUTAGE))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_LEAST_ONCE", "DEAD_LETTER", "CHANGED", "LOST"})
    void notSeenHidesNoHarmEvenWithoutStrict(Guarantee harm) {
        assertThat(ReplayJudgement.unmet(result(finding(harm)), NOT_SEEN, false))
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
        assertThat(failure(doubt, NOTHING)).contains(ResultText.DOUBT).endsWith("say so in @Replay: " + advice);
    }

    @Test
    void aFailureOffersNoAttributeForALoss() {
        assertThat(failure(finding(Guarantee.LOST), NOTHING)).doesNotContain("say so", "doubt");
    }
}
