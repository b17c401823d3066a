package io.tidemark.chaos.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays leave generated stores as the test has left them. {@code .ci/services} and {@code .ci/soak undo} add the servers. */
class GeneratedUndoIT {
    static Stream<String> stores() {
        return Stream.of(System.getProperty("tidemark.undo.stores", "H2").split(",", -1));
    }

    @ParameterizedTest
    @MethodSource("stores")
    void dumpsAreEqualApartFromTheSecondWritersRows(String kind) throws Exception {
        long first = Long.getLong("tidemark.undo.from", 1);
        int count = Integer.getInteger("tidemark.undo.seeds", 12);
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
    }

    static Stream<DatabaseServer> databases() {
        return stores().filter(kind -> !kind.equals("REDIS")).map(DatabaseServer::valueOf);
    }
}
