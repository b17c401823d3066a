package io.tidemark.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the edges that the searches for cycles follow. */
class CyclesTest {
    private static final int TRANSACTIONS = 10_000;

    private record Edge(long from, long to) implements Cycles.Edge {}

    private final List<Edge> edges = new ArrayList<>();

    @Test
    void searchStaysInsideTheComponentOfItsStart() {
        for (int i = 1; i < TRANSACTIONS; i++) {
            edges.add(new Edge(i - 1, i));
        }
        edges.add(new Edge(7, 5));
        Cycles<Edge> cycles = new Cycles<>(edges);

        assertThat(cycles.find(new HashSet<>()))
                .containsExactly(List.of(new Edge(5, 6), new Edge(6, 7), new Edge(7, 5)));
        assertThat(cycles.steps()).isEqualTo(2);
    }

    @Test
    void transactionThatAlternatesWithAllOthersCostsOneStepForEach() {
        for (int i = 1; i <= TRANSACTIONS; i++) {
            edges.addAll(List.of(new Edge(0, i), new Edge(i, 0)));
        }
        Cycles<Edge> cycles = new Cycles<>(edges);

        assertThat(cycles.find(new HashSet<>())).hasSize(TRANSACTIONS);
        assertThat(cycles.steps()).isEqualTo(TRANSACTIONS);
    }

    @Test
    void manyLongCyclesOfOneComponentDoNotHideThatOfAnother() {
        for (int i = 0; i < TRANSACTIONS; i += 2) {
            edges.addAll(List.of(new Edge(i, i + 2), new Edge(i, i + 1), new Edge(i + 1, i + 2)));
        }
        edges.add(new Edge(TRANSACTIONS, 0));
        List<Edge> other = List.of(new Edge(20_000, 20_001), new Edge(20_001, 20_000));
        edges.addAll(other);
        Cycles<Edge> cycles = new Cycles<>(edges);

        assertThat(cycles.find(new HashSet<>())).hasSizeGreaterThan(2).endsWith(other);
        assertThat(cycles.steps()).isLessThan(100L * edges.size());
    }
}
