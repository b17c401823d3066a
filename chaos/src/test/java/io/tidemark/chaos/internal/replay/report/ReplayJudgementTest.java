package io.tidemark.chaos.internal.replay.report;

import static io.tidemark.requests.FaultKind.CRASH;
import static io.tidemark.requests.FaultKind.ERROR;
import static io.tidemark.requests.FaultKind.OUTAGE;
import static io.tidemark.requests.FaultKind.REBALANCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.report.Entry;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import io.tidemark.internal.content.secrets.Secrets;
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

    private static TestResult report(Finding finding) {
        SampleBurst burst = new SampleBurst();
        burst.guarantees.add(finding);
        return burst.of("A.pays");
    }

    private static List<Violation> unmet(Finding finding, Demands demands, boolean isStrict) {
        return new ReplayJudgement(demands, Set.of(FaultKind.values()), isStrict)
                .unmet(report(finding).runs());
    }

    private static String failure(Finding finding, Demands demands) {
        return FailureText.of(
                report(finding), new ReplayJudgement(demands, Set.of(FaultKind.values()), true), Secrets.KNOWN);
    }

    private static boolean passes(TestResult report, Demands demands, FaultKind... guarded) {
        return new ReplayJudgement(demands, Set.of(guarded), true).passes(report);
    }

    private static String inOneLine(TestResult report, FaultKind guarded) {
        return FailureText.of(report, new ReplayJudgement(NOTHING, Set.of(guarded), true), Secrets.KNOWN)
                .replaceAll("\\s+", " ");
    }

    private static SampleBurst withNothingToCompare() {
        return new SampleBurst().unseen(BILLS, "it varies").with(Extent.NOT_INJECTED, FaultKind.values());
    }

    @Test
    void aTestWhoseInputWasSentAgainIsNotCalledNotReplayed() {
        assertThat(inOneLine(new TestResult("A.pays", List.of(), "why", true, ""), CRASH))
                .endsWith("A.pays: stopped after its input was sent again: why");
        assertThat(inOneLine(new TestResult("A.pays", List.of(), "why", false, ""), CRASH))
                .endsWith("A.pays: not replayed: why");
    }

    private static TestResult both(SampleBurst first, SampleBurst second) {
        return new TestResult(
                "A.pays",
                List.of(first.of("").bursts().get(0), second.of("").bursts().get(0)),
                "",
                true,
                "");
    }

    @Test
    void notSeenDoesNotAllowHarmThatWasSeenOnce() {
        Finding once = new Finding(
                new Difference(BILLS, Guarantee.NOT_SEEN, Difference.Form.UNCONFIRMED, "it is missing"), "a kill");

        assertThat(passes(report(once), ALL, CRASH)).isFalse();
        assertThat(new ReplayJudgement(NOTHING, Set.of(CRASH), false).passes(report(once)))
                .isTrue();
        assertThat(failure(once, NOTHING))
                .contains("This is a doubt")
                .endsWith("say so in @Replay: ignoring = \"bills\"");
    }

    @Test
    void onlyTheGuardedKindsFailATest() {
        TestResult report = new SampleBurst(BILLS)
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
        TestResult report = withNothingToCompare().of("A.pays");

        assertThat(new ReplayJudgement(ALL, Set.of(CRASH), isStrict).passes(report))
                .isFalse();
        assertThat(inOneLine(report, CRASH))
                .contains("No crash was injected. Mend what is NOT SEEN above")
                .doesNotContain("notSeen = ");
    }

    @Test
    void notSeenAllowsInputWithNothingToCompareIfOtherInputHasGotTheFaults() {
        TestResult report = both(new SampleBurst(BILLS).with(Extent.NOT_APPLICABLE, OUTAGE), withNothingToCompare());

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
        assertThat(TestSummary.of(burst.of("A.pays"), Redaction.MESSAGE)
                        .rows()
                        .get(0)
                        .guarantee())
                .as("the result in the report")
                .isEqualTo(Guarantee.NOT_SEEN);
        assertThat(passes(burst.unseen(BILLS, "it bypasses the proxy").of("A.pays"), ofClass, OUTAGE))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_LEAST_ONCE", "DEAD_LETTER", "CHANGED", "LOST"})
    void notSeenHidesNoHarmEvenWithoutStrict(Guarantee harm) {
        assertThat(unmet(finding(harm), NOT_SEEN, false)).hasSize(1);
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

        assertThat(unmet(doubt, NOTHING, false)).isEmpty();
        assertThat(unmet(doubt, NOTHING, true)).extracting(Violation::guarantee).containsExactly(guarantee);
        assertThat(unmet(doubt, ALL, true)).hasSize(canBeAllowed ? 0 : 1);
        assertThat(failure(doubt, NOTHING)).contains(Entry.DOUBT).endsWith("say so in @Replay: " + advice);
    }

    @Test
    void aFailureOffersNoAttributeForALoss() {
        assertThat(failure(finding(Guarantee.LOST), NOTHING)).doesNotContain("say so", "doubt");
    }
}
