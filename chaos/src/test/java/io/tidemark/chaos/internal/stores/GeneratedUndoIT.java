package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.NeedsServers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays leave generated stores as the test has left them. {@code .ci/soak undo} tries fresh seeds, also on MySQL. */
@Order(3)
class GeneratedUndoIT {
    /** So many seeds have runs with and without a second writer. */
    private static final int FEW_SEEDS = 12;

    static Stream<String> stores() {
        return Stream.of(System.getProperty("io.tidemark.undo.stores", "POSTGRES,MARIADB,REDIS")
                .split(",", -1));
    }

    @Test
    void dumpsOfH2AreEqualApartFromTheSecondWritersRows() throws Exception {
        assertEqualDumps("H2", 1, FEW_SEEDS);
    }

    @NeedsServers
    @ParameterizedTest
    @MethodSource("stores")
    void dumpsAreEqualApartFromTheSecondWritersRows(String kind) throws Exception {
        assertEqualDumps(
                kind,
                Long.getLong("io.tidemark.undo.from", 1),
                Integer.getInteger("io.tidemark.undo.seeds", FEW_SEEDS));
    }

    private static void assertEqualDumps(String kind, long first, int count) throws Exception {
        Map<GeneratedUndo.Result, Integer> results = new EnumMap<>(GeneratedUndo.Result.class);
        List<String> failures = new ArrayList<>();
        try (Cluster cluster = Cluster.builder().start()) {
            for (long seed = first; seed < first + count && failures.size() < 5; seed++) {
                try {
                    results.merge(GeneratedUndo.run(kind, seed, cluster), 1, Integer::sum);
                } catch (AssertionError e) {
                    failures.add("\n" + e.getMessage());
                }
            }
        }
        System.out.println("The undo in " + kind + ", " + count + " seeds from " + first + " on: " + results);
        assertThat(failures).isEmpty();
        if (first == 1 && count >= FEW_SEEDS) {
            assertThat(results)
                    .as("the results, which must not all be refusals")
                    .containsKeys(GeneratedUndo.Result.EQUAL, GeneratedUndo.Result.EQUAL_BESIDE_SECOND_WRITER);
        }
    }

    static Stream<DatabaseServer> databases() {
        return Stream.concat(Stream.of("H2"), stores())
                .distinct()
                .filter(kind -> !kind.equals("REDIS"))
                .map(DatabaseServer::valueOf);
    }
}
