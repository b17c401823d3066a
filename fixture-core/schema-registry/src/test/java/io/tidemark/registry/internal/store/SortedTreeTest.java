package io.tidemark.registry.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SortedTreeTest {
    @Test
    void agreesWithATreeMapAndLeavesEarlierCopiesUnchanged() {
        Random random = new Random(1);
        TreeMap<Integer, Integer> expected = new TreeMap<>();
        SortedTree<Integer, Integer> tree = new SortedTree<>();
        for (int step = 0; step < 2_000; step++) {
            SortedTree<Integer, Integer> earlier = tree;
            List<Map.Entry<Integer, Integer>> before = earlier.from(0).toList();
            int key = random.nextInt(50);
            Integer value = random.nextInt(3) == 0 ? null : step;

            tree = tree.with(key, value);

            expected.compute(key, (same, old) -> value);
            int asked = random.nextInt(50);
            assertThat(tree.get(asked).orElse(null)).isEqualTo(expected.get(asked));
            assertThat(tree.from(asked).toList())
                    .isEqualTo(List.copyOf(expected.tailMap(asked).entrySet()));
            assertThat(earlier.from(0).toList()).isEqualTo(before);
        }
    }

    @Test
    void keysInAscendingOrderTakeFewComparisonsEach() {
        int count = 5_000;
        AtomicInteger comparisons = new AtomicInteger();
        record Key(int number, AtomicInteger comparisons) implements Comparable<Key> {
            @Override
            public int compareTo(Key other) {
                comparisons.incrementAndGet();
                return Integer.compare(number, other.number);
            }
        }
        SortedTree<Key, Integer> tree = new SortedTree<>();

        for (int number = 0; number < count; number++) {
            tree = tree.with(new Key(number, comparisons), number);
            assertThat(tree.get(new Key(number / 2, comparisons))).contains(number / 2);
        }

        // About 30 are expected, and a tree without balance needs thousands.
        assertThat(comparisons.get() / count).isLessThan(200);
    }
}
