package io.tidemark.broker.simulation.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file with the run that detects each mutation: a seed with its features, or the name of a scenario.
 *
 * @param file a file in Markdown; it need not exist yet
 */
record MutationTable(Path file) {
    /** Returns {@code mutations.md} in the test resources. */
    static MutationTable ofThisModule() {
        return new MutationTable(Path.of("src/test/resources/io/tidemark/broker/simulation/mutations.md"));
    }

    static boolean isSeed(String run) {
        return run.matches("-?\\d+(\\+[A-Z_]+)*");
    }

    /** Returns the runs by the names of their mutations. Mutations without a run are left out. */
    Map<String, String> runs() throws IOException {
        Map<String, String> runs = new TreeMap<>();
        for (String line : lines()) {
            String[] cells = line.split("\\|");
            if (cells.length > 4 && cells[3].trim().matches("[\\d+A-Z_]+")) {
                runs.put(cells[1].trim(), cells[3].trim());
            }
        }
        return runs;
    }

    private List<String> lines() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** Replaces the rows of the table. */
    void write(List<String> rows) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "# Mutations",
                "",
                "Each mutation removes one rule from the broker (`Mutations`). With this seed or `Scenario`, the simulation",
                "detects it and reports this violation. `ClusterMutationTest` checks the table, and `MutationHunt` writes it.",
                "A seed runs with only those features that follow it.",
                "",
                "| mutation | invariant | seed or scenario | violation |",
                "|---|---|---|---|"));
        lines.addAll(rows);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, lines);
    }
}
