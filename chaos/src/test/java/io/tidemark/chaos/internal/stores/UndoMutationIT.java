package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.generated.MutantLoader;
import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the tests of the undo: without any one of its rules, a generated run fails. */
@Tag("slow")
class UndoMutationIT {
    private static final int MOST_SEEDS = 500;

    /** Runs a seed, and returns its failure; empty if it has none. Its types are those of every loader. */
    public record Check(String store, Cluster cluster) implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            try {
                GeneratedUndo.run(store, seed, cluster);
                return "";
            } catch (AssertionError e) {
                return e.toString();
            } catch (Exception e) {
                throw new IllegalStateException("Seed " + seed + " cannot be run", e);
            }
        }
    }

    static Stream<UndoMutant> ofH2() {
        return Stream.of(UndoMutant.values()).filter(mutant -> mutant.store.equals("H2"));
    }

    static Stream<UndoMutant> ofServers() {
        return Stream.of(UndoMutant.values()).filter(mutant -> !mutant.store.equals("H2"));
    }

    @ParameterizedTest
    @MethodSource("ofH2")
    void mutantIsDetected(UndoMutant mutant, @TempDir Path folder) throws Exception {
        assertDetected(mutant, folder);
    }

    @Tag("long")
    @NeedsServers
    @ParameterizedTest
    @MethodSource("ofServers")
    void mutantIsDetectedOnItsServer(UndoMutant mutant, @TempDir Path folder) throws Exception {
        assertDetected(mutant, folder);
    }

    private static void assertDetected(UndoMutant mutant, Path folder) throws Exception {
        try (Cluster cluster = Cluster.builder().start();
                MutantLoader loader =
                        new MutantLoader("stores/" + mutant.source, mutant.snippet, mutant.replacement, folder)) {
            LongFunction<?> mutated = (LongFunction<?>) loader.loadClass(Check.class.getName())
                    .getConstructor(String.class, Cluster.class)
                    .newInstance(mutant.store, cluster);
            LongPredicate detects = seed -> !mutated.apply(seed).equals("")
                    && new Check(mutant.store, cluster).apply(seed).isEmpty();

            // Times in rows and keys differ from run to run, so a later seed may be the first to fail.
            assertThat(LongStream.range(mutant.seed, mutant.seed + MOST_SEEDS).anyMatch(detects))
                    .as("one of %d seeds from %d on fails only with %s", MOST_SEEDS, mutant.seed, mutant)
                    .isTrue();
        }
    }
}
