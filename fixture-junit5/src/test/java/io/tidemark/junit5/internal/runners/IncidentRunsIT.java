package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What incidents mean for a whole run. A session sets system properties, so {@link IncidentRuns} has a JVM of its own. */
@Isolated
@Tag("slow")
class IncidentRunsIT {
    private static final String HAS_FAILED = "The session has failed";
    private static final String REPEATS = "Tidemark repeats";

    @TempDir
    static Path folder;

    private static String console;

    @BeforeAll
    static void runAll() throws Exception {
        console = RunnersIT.consoleOf(folder, "normal", IncidentRuns.class, folder.toString());
    }

    private static String part(String name) {
        return RunnersIT.part(console, name);
    }

    @Test
    void reportHasAHeadlineAndATable() {
        assertThat(part("carried"))
                .containsPattern(
                        "Tidemark: 3 incidents have hit 1 client of the application. The longest stall took \\d+\\.\\d s\\.")
                .doesNotContain(HAS_FAILED);
        assertThat(part("carried").lines())
                .containsSequence(
                        "  client            unreplicated  unanswered  refused",
                        "  billing to bills  survived      survived    survived",
                        "Nothing was found.");
    }

    @Test
    void eachTestCarriesAnIncidentAndOnlyTheRestIsRepeated() {
        assertThat(part("carried"))
                .containsOnlyOnce(REPEATS)
                .containsSubsequence("bills() SUCCESSFUL", REPEATS + " TwoTests.billsAgain", "billsAgain() SUCCESSFUL");
    }

    @Test
    void harmInARepetitionAtTheEndFailsTheRun() {
        assertThat(part("late"))
                .containsSubsequence(
                        "bills() SUCCESSFUL",
                        "writes(Producer) SUCCESSFUL",
                        REPEATS + " TwoProducers.bills with the incident unreplicated for [audit to bills, acks=1]",
                        "LOST (1)      -",
                        "-Dtest='IncidentRuns$TwoProducers#bills' -Dtidemark.chaos=unreplicated",
                        HAS_FAILED,
                        "Set acks=all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rerun", "rerun-of-failure"})
    void rerunThatPassesFailsTheRun(String name) {
        assertThat(part(name))
                .containsSubsequence("bills() FAILED", "bills() SUCCESSFUL", HAS_FAILED, "has passed in a rerun");
    }

    @Test
    void rerunInAnotherForkFailsTheRun() {
        assertThat(part("fork-loss")).contains("bills() FAILED").doesNotContain(HAS_FAILED);
        assertThat(part("fork-rerun")).containsSubsequence("bills() SUCCESSFUL", HAS_FAILED, "has passed in a rerun");
    }

    @Test
    void failureInARepetitionFailsTheLastTestAndIsNoHarm() {
        assertThat(part("repeated"))
                .containsSubsequence(
                        "bills() FAILED", "Tests that have failed after an incident", "NotEnoughReplicasException")
                .doesNotContain("Harm that was seen", HAS_FAILED);
    }

    @Test
    void failureInARepetitionAtTheEndFailsTheRun() {
        assertThat(part("repeated-late"))
                .containsSubsequence(
                        "bills() SUCCESSFUL", HAS_FAILED, "NotEnoughReplicasException", "The incident [refused]");
    }

    @Test
    void testThatCannotRunAloneIsListedAsNotChecked() {
        assertThat(part("alone"))
                .containsSubsequence("bills() SUCCESSFUL", "Not checked", "could not be repeated", "no customer")
                .doesNotContain(HAS_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "unit", "in-vain"})
    void runWithoutAHitFails(String name) {
        assertThat(part(name))
                .containsSubsequence("SUCCESSFUL", HAS_FAILED, "no incident has hit a client")
                .doesNotContain("Nothing was found");
    }

    @Test
    void unknownIncidentFailsTheRun() {
        assertThat(part("typo")).containsSubsequence(HAS_FAILED, "[unreplicatd]");
    }

    @Test
    void annotationAsksForIncidentsWithoutTheSetting() {
        assertThat(part("annotated"))
                .contains("1 incident has hit 1 client", "refused")
                .doesNotContain(HAS_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "spared"})
    void sparedOrDisabledTestsAskForNoHit(String name) {
        assertThat(part(name)).contains("bills() SUCCESSFUL").doesNotContain("Tidemark", HAS_FAILED);
    }

    @Test
    void laterPlanBeginsWithThePlacesThatAreDone() {
        assertThat(part("plans")).contains("1 incident has hit").doesNotContain(REPEATS, HAS_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fork-1", "fork-2", "fork-3"})
    void laterForkBeginsWithThePlacesThatAreDoneAndNeedsNoHit(String name) {
        assertThat(part(name)).contains("1 incident has hit").doesNotContain(REPEATS, HAS_FAILED);
    }

    @Test
    void brokenTestFailsWhateverTimeIsLeft() {
        assertThat(part("broken")).contains("bills() FAILED");
    }

    @Test
    void timeLimitHoldsForAllForksTogether() {
        assertThat(part("hurried-1"))
                .contains("bills() SUCCESSFUL", "not hit", "tidemark.chaos.limit.seconds is over")
                .doesNotContain(HAS_FAILED);
        assertThat(part("hurried-2"))
                .contains("No incident was injected, because the time of tidemark.chaos.limit.seconds was over")
                .doesNotContain(REPEATS, HAS_FAILED);
    }
}
