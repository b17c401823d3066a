package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.FixtureProfile;
import io.tidemark.broker.simulation.world.Shortcut;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates many clusters with faults, each from its own seed, and checks that every invariant holds. */
@Execution(ExecutionMode.CONCURRENT)
class ClusterSimulationTest {
    /**
     * The number of seeds. {@code ClusterMutationTest} adds those that detect mutants, and {@code mvn -Psimulate} runs
     * more.
     */
    private static final int SEEDS = Integer.getInteger("io.tidemark.simulation.seeds", 4);

    @Test
    void everyRuleHoldsInEveryRun() {
        assertEveryRuleHolds(1, SEEDS);
    }

    /** Beyond seed 250, half of the runs have the defaults of the fixture. */
    @Tag("slow")
    @Test
    void everyRuleHoldsWithMoreSeeds() {
        assertEveryRuleHolds(481, 510);
    }

    @Tag("long")
    @Test
    void everyRuleHoldsWithManySeeds() {
        assertEveryRuleHolds(511, 680);
    }

    private static void assertEveryRuleHolds(long firstSeed, long lastSeed) {
        List<ClusterSimulation.Outcome> outcomes = LongStream.rangeClosed(firstSeed, lastSeed)
                .parallel()
                .mapToObj(seed -> new ClusterSimulation(seed).run())
                .toList();

        assertThat(outcomes.stream().filter(outcome -> !outcome.isSound()).map(ClusterSimulation.Outcome::report))
                .as("runs that violated an invariant")
                .isEmpty();
        assertThat(outcomes)
                .filteredOn(outcome -> outcome.faults() > 0 && outcome.acknowledgements() > 0)
                .as("runs with faults and with acknowledged records")
                .hasSizeGreaterThan(outcomes.size() / 2);
        assertThat(outcomes)
                .extracting(outcome -> outcome.extents().get(CheckFamily.REPLICATION))
                .as("how much of the replication each run has checked")
                .contains(CheckFamily.Extent.ALL);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, -2, -3})
    void everyRuleHoldsWithTieredStorage(long seed) {
        ClusterSimulation.Outcome outcome = new ClusterSimulation(seed + "+TIERING").run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
        assertThat(outcome.report()).containsPattern("[1-9][0-9]+ remote batches");
    }

    @ParameterizedTest
    @ValueSource(strings = {"502", "-506+TIERING", "8830419273102+OLDER_RELEASE+SLOW_DISK"})
    void everyRuleHoldsWithLogsThatStartWithoutFiles(String run) {
        ClusterSimulation.Outcome outcome = new ClusterSimulation(run).run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
    }

    @Tag("long")
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "-334+TIERING, a late commit for a revoked partition",
        "-522+TIERING, a lost write for a record at its delivery limit",
        "361, an epoch that is given out again after a loss of transaction state",
        "7351902468375, a controller that commits and halts in one task",
        "8830419273227+COMPACTION+DELETION+COMPRESSION+TIERING, a deletion of remote records while a replica is away",
        "16485764601788+COMPACTION+OLDER_RELEASE, a last delivery that no member has got",
        "16485764613740+DELETION+SLOW_DISK, an unclean leader whose log starts within a batch",
        "37626293105463+OLDER_RELEASE+TIERING, a coordinator that commits and loses its disk in one task",
        "16656388421937+COMPACTION+DIRECTORIES+OLDER_RELEASE, a leader that has never had the first batches of an epoch",
        "16656388428459+DELETION+DIRECTORIES, a batch that is overtaken after all earlier ones were deleted",
        "16705469045922+COMPACTION+DELETION+SLOW_DISK, an append in the last task of a shutdown",
        "16705469048984+DIRECTORIES+SLOW_DISK, a disk that fails while a truncation rebuilds the producers",
        "6421435872306+OLDER_RELEASE+SLOW_DISK, fewer replicas than min.insync.replicas before Kafka 3.7",
        "6421435873854+COMPACTION+COMPRESSION+DIRECTORIES+OLDER_RELEASE+TIERING, an abort at a replaced coordinator",
        "6421435876480, a share fetch that fails after its member has crashed",
        "6421435880922+DELETION+DIRECTORIES+TIERING+EMPTY_ASSIGNMENTS, a delivery count whose write has failed",
        "7730019287061+COMPACTION+DIRECTORIES+SLOW_DISK, an epoch whose first batches are compacted after an unclean election",
        "7730019287864+COMPACTION, a consumer that needs 500 fetches after the heal",
        "7730019289087+DIRECTORIES+TIERING, a leader that acknowledges and loses its disk in one task",
        "7139309254520+COMPRESSION, a last stable offset that falls after the loss of a marker"
    })
    void whatKafkaAllowsIsNoViolation(String run, String what) {
        ClusterSimulation.Outcome outcome = new ClusterSimulation(run).run();

        assertThat(outcome.isSound()).as("%s: %s", what, outcome.report()).isTrue();
    }

    /** A power loss cuts the log of the later leader at 119, where its local segments begin. The remote one ends at 124. */
    @Tag("slow")
    @Test
    void aFollowerCatchesUpWithAnUncleanLeaderWhoseLocalLogBeginsWithinARemoteSegment() {
        ClusterSimulation.Outcome outcome = new ClusterSimulation("18831167304899+COMPACTION+DELETION+TIERING").run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
        assertThat(outcome.hasLost()).isTrue();
    }

    @Tag("long")
    @Test
    void aLeaderWithASlowDiskMayCommitAndStepDownInOneTask() {
        ClusterSimulation.Outcome outcome = new ClusterSimulation("77310189+COMPACTION+DELETION+SLOW_DISK").run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
        assertThat(outcome.hasLost()).isTrue();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                // A new coordinator has a producer's epoch above its high watermark.
                "88410321+COMPACTION",
                // A removed replica stays in the ELR.
                "88410488+COMPACTION",
                // A disk fails while a tiered log is emptied.
                "88410890+COMPACTION+DELETION+DIRECTORIES+SLOW_DISK+TIERING",
                // Removed replicas in the ELR keep the only replica from leading again.
                "93100105+COMPACTION+SLOW_DISK",
                // A restarted follower compacts a transaction whose marker is not committed.
                "93100205+COMPACTION+COMPRESSION",
                // A follower keeps records that diverge below the log start offset of its leader.
                "93100597+COMPACTION+DELETION+SLOW_DISK",
                // A follower keeps an earlier attempt of a batch that its leader has copied from a compacted log.
                "93200818+COMPACTION"
            })
    void rareStatesAreSound(String run) {
        ClusterSimulation.Outcome outcome = new ClusterSimulation(run).run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
    }

    /** This is the loss of the last replica standing, which KIP-966 ends. */
    @Test
    void withoutElrTheLastMemberOfTheIsrLeadsAgainAfterAPowerLoss() {
        ClusterSimulation.Outcome outcome =
                new ClusterSimulation(RunName.parse("268"), Map.of("tidemark.kafka.release", "3.9")).run();

        assertThat(outcome.isSound()).as(outcome.report()).isTrue();
        assertThat(outcome.report()).contains(" 1 allowed losses");
    }

    /** The named runs have all effects. If a change of the broker takes one from them, a later seed has it. */
    @Tag("slow")
    @Test
    void theFeaturesHaveEveryEffect() {
        List<RunName> runs = new ArrayList<>(List.of(RunName.parse("3011+COMPACTION+DELETION+DIRECTORIES+SLOW_DISK")));
        LongStream.concat(
                        LongStream.of(
                                8_830_419_271_001L,
                                8_830_419_271_008L,
                                8_830_419_271_045L,
                                513,
                                516,
                                487,
                                491,
                                493,
                                497),
                        LongStream.range(498, 700))
                .forEach(seed -> runs.add(RunName.drawnBy(seed)));
        Set<Coverage> missing = EnumSet.allOf(Coverage.class);

        for (int i = 0; i < runs.size() && !missing.isEmpty(); i++) {
            ClusterSimulation.Outcome outcome = new ClusterSimulation(runs.get(i), Map.of()).run();
            assertThat(outcome.isSound()).as(outcome.report()).isTrue();
            missing.removeAll(outcome.coverage());
        }

        assertThat(missing).as("effects that no run has had").isEmpty();
    }

    @Test
    void rejectsARunWithAnUnknownFeature() {
        assertThatThrownBy(() -> new ClusterSimulation("1+COMPACT"))
                .hasMessageContainingAll("[1+COMPACT]", "COMPACTION");
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleHoldsInEveryScenario(Scenario scenario) {
        assertThat(scenario.failure()).isEmpty();
    }

    /** Most changes of the broker change the runs. If the given seed no longer takes the shortcut, a later one does. */
    @Tag("slow")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "EARLY_ELECTION, 507",
        "BROKER_FENCED, 489",
        "CONTROLLER_REPLACED, 273",
        "MEMBER_REMOVED, 561",
        "FETCH_ANSWERED, 499",
        "SHARE_FETCH_ANSWERED, 409"
    })
    void runsWithTheDefaultsOfTheFixtureTakeEveryShortcut(Shortcut shortcut, long firstSeed) {
        boolean isTaken = LongStream.range(firstSeed, firstSeed + 300)
                .filter(FixtureProfile::isDrawn)
                .anyMatch(seed -> takes(shortcut, seed, Map.of()) && !takes(shortcut, seed, shortcut.turnedOff()));

        assertThat(isTaken)
                .as("a run has %s, but not with %s", shortcut, shortcut.turnedOff())
                .isTrue();
    }

    private static boolean takes(Shortcut shortcut, long seed, Map<String, String> overrides) {
        ClusterSimulation.Outcome outcome = new ClusterSimulation(new RunName(seed, Set.of()), overrides).run();
        assertThat(outcome.isSound())
                .as("with %s: %s", overrides, outcome.report())
                .isTrue();
        return outcome.shortcuts().contains(shortcut);
    }

    @Test
    void theSameSeedIsTheSameRunEventForEvent() {
        assertSameRunTwice(777);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {7, 77})
    void moreSeedsAreTheSameRunEventForEvent(long seed) {
        assertSameRunTwice(seed);
    }

    private static void assertSameRunTwice(long seed) {
        ClusterSimulation.Outcome first = new ClusterSimulation(seed).run();
        ClusterSimulation.Outcome second = new ClusterSimulation(seed).run();

        assertThat(second).isEqualTo(first);
    }

    /** In another JVM, identity hashes and the iteration order of {@code Set.of} differ. */
    @Tag("slow")
    @Test
    void theSameSeedIsTheSameRunInAnotherJvm() throws IOException, InterruptedException {
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        path,
                        Hashes.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exit = other.waitFor();

        assertThat(exit)
                .as("exit code of the other JVM, which printed: %s", output)
                .isZero();
        assertThat(output.lines().filter(line -> line.startsWith(Hashes.PREFIX)))
                .containsExactlyElementsOf(Hashes.lines());
    }

    /** The main class of the other JVM. */
    static final class Hashes {
        private static final long[] COMPARED = {7, 77, 777};
        private static final String PREFIX = "hash of seed ";

        private Hashes() {}

        public static void main(String[] arguments) {
            lines().forEach(System.out::println);
        }

        private static List<String> lines() {
            return LongStream.of(COMPARED)
                    .mapToObj(seed -> new ClusterSimulation(seed).run())
                    .map(outcome -> PREFIX + outcome.seed() + ": " + outcome.traceHash() + " after " + outcome.events()
                            + " events")
                    .toList();
        }
    }
}
