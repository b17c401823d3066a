package io.tidemark.broker.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutationTableTest {
    @Test
    void readsTheSeedsAndScenariosThatItHasWritten(@TempDir Path folder) throws IOException {
        MutationTable table = new MutationTable(folder.resolve("mutations.md"));

        table.write(List.of(
                "| one | INV-2 | 8 | text |",
                "| third | INV-92 | 3+COMPACTION+SLOW_DISK | text |",
                "| other | INV-44 | EQUAL_ABORTS | text |",
                "| open | INV-4 | none of 500 |  |"));

        assertThat(table.runs())
                .isEqualTo(Map.of("one", "8", "third", "3+COMPACTION+SLOW_DISK", "other", "EQUAL_ABORTS"));
    }
}
