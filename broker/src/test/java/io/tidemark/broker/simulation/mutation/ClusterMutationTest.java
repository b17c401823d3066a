package io.tidemark.broker.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.tidemark.broker.simulation.ClusterSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the simulation detects mutants: brokers from which one rule was removed. Each mutant is slow, because it
 * runs in a new class loader without compiled code. So by default none runs, and {@code -Dio.tidemark.simulation.mutations=all}
 * runs all. With {@code some}, only those run that a scenario or the first seed
 * detects; of the latter only one per invariant for transactions, and one per part of the broker for groups.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ClusterMutationTest {
    private static final String CHOICE = "io.tidemark.simulation.mutations";
    private static final int MOST_SEEDS = 40;
    private static final int MOST_SEEDS_OF_SOME_RUNS = 160;

    @TempDir
    private Path folder;

    @Test
    void theTableHasARunForEveryMutation() throws IOException {
        Map<String, String> runs = MutationTable.ofThisModule().runs();

        assertThat(Mutations.every()).hasSizeGreaterThanOrEqualTo(100);
        assertThat(runs.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Mutations.every().stream().map(Mutation::name).toList());
    }

    @Test
    void everyMutationStillHasItsPlaceInTheSource() throws IOException {
        for (Mutation mutation : Mutations.every()) {
            String source = Files.readString(Path.of("src/main/java/io/tidemark/broker", mutation.source() + ".java"))
                    .replace("\r\n", "\n");
            for (Mutation.Edit edit : mutation.edits()) {
                assertThat(source.split(java.util.regex.Pattern.quote(edit.snippet()), -1))
                        .as("the text before and after the snippet of [%s] in %s", mutation.name(), mutation.source())
                        .hasSize(2);
            }
        }
    }

    /** If a change has the effect of a mutation, one of these seeds detects it. */
    @Test
    @EnabledIfSystemProperty(named = CHOICE, matches = "all|some")
    void brokerWithoutMutationPassesWithEverySeedOfTheTable() throws IOException {
        Collection<String> runs = MutationTable.ofThisModule().runs().values();

        List<String> failures = runs.parallelStream()
                .filter(MutationTable::isSeed)
                // Runs with features take longer, and only matter where their mutants run.
                .filter(run -> runsAll() || !run.contains("+"))
                .distinct()
                .map(seed -> new ClusterSimulation(seed).run())
                .filter(outcome -> !outcome.isSound())
                .map(ClusterSimulation.Outcome::report)
                .toList();

        assertThat(failures).as("runs that violated an invariant").isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    @EnabledIfSystemProperty(named = CHOICE, matches = "all|some")
    void simulationDetectsMutant(String name) throws IOException {
        Mutation mutation = Mutations.every().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        String known = MutationTable.ofThisModule().runs().getOrDefault(name, "1");
        try (MutantLoader mutant = MutantLoader.of(mutation, folder)) {
            int most = Mutations.ALL.contains(mutation) ? MOST_SEEDS : MOST_SEEDS_OF_SOME_RUNS;
            for (String run : Mutations.runsFor(mutation, known, most)) {
                String failure = mutant.failure(run);
                // Another test checks that the known run passes without a mutation.
                if (!failure.isEmpty() && run.equals(known)) {
                    return;
                }
                if (!failure.isEmpty() && MutantLoader.passesWithoutMutation(run)) {
                    System.out.println("Replace a row of mutations.md: " + MutationHunt.rowOf(mutation, run, failure));
                    return;
                }
            }
            fail("Neither run %s, nor one of the first %d seeds, nor a scenario detects the mutant", known, most);
        }
    }

    private static boolean runsAll() {
        return "all".equals(System.getProperty(CHOICE));
    }

    /** Returns the names of the mutations to test. */
    static List<String> chosen() throws IOException {
        if (runsAll()) {
            return Mutations.every().stream().map(Mutation::name).toList();
        }
        Map<String, String> runs = MutationTable.ofThisModule().runs();
        List<String> chosen = new ArrayList<>();
        Set<String> parts = new HashSet<>();
        for (Mutation mutation : Mutations.every()) {
            String run = runs.getOrDefault(mutation.name(), "0");
            boolean isShown = run.equals(Long.toString(Mutations.firstSeed(mutation)));
            String part = GroupMutations.ALL.contains(mutation)
                    ? mutation.source().substring(0, mutation.source().indexOf('/'))
                    : mutation.rule();
            if (!MutationTable.isSeed(run) || (isShown && (Mutations.ALL.contains(mutation) || parts.add(part)))) {
                chosen.add(mutation.name());
            }
        }
        return chosen;
    }
}
