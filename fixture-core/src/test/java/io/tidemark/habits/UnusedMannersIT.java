package io.tidemark.habits;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.settings.Habit;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** This module has no runner that gives habits to a cluster. */
@Isolated
class UnusedMannersIT {
    @Test
    void mannersThatNobodyAppliesFail() {
        assertThatThrownBy(startWithManners()::close)
                .hasMessageContainingAll("tidemark.manners=worst has given the cluster no habit", "ClusterHabits.on");
    }

    @Test
    void aTestMayApplyThemItself() {
        Cluster cluster = startWithManners();

        ClusterHabits.on(cluster, Set.of(Habit.SMALL_BATCHES)).close();

        assertThatCode(cluster::close).doesNotThrowAnyException();
    }

    private static Cluster startWithManners() {
        System.setProperty(Habit.PROPERTY, "worst");
        try {
            return Cluster.builder().start();
        } finally {
            System.clearProperty(Habit.PROPERTY);
        }
    }
}
