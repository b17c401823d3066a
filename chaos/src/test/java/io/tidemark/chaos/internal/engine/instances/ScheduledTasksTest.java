package io.tidemark.chaos.internal.engine.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.run.RunScope;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class ScheduledTasksTest {
    private final ScheduledTasks tasks = ScheduledTasks.of(new RunScope(null, true));
    private final List<String> runs = new ArrayList<>();
    private final List<Runnable> ticks = new ArrayList<>();
    private final Deque<Runnable> queue = new ArrayDeque<>();

    private Future<?> add(String name, long delaySeconds, long periodSeconds) {
        tasks.limitTo(60_000);
        return tasks.add(
                () -> runs.add(name),
                Duration.ofSeconds(delaySeconds),
                Duration.ofSeconds(periodSeconds),
                tick -> {
                    ticks.add(tick);
                    return new CompletableFuture<>();
                },
                queue::add);
    }

    @Test
    void tasksRunInTheOrderOfTheirTimesUnlessTheyAreSlowOrOff() {
        add("sweep", 0, 30);
        add("relay", 0, 5);
        add("nightly", 0, 86_400);
        add("delayed", 3_600, 1);
        add("cancelled", 0, 1).cancel(false);

        while (tasks.startNext(period -> 2, Duration.ZERO)) {
            queue.remove().run();
        }

        assertThat(runs).containsExactly("relay", "relay", "sweep", "sweep");
        assertThat(tasks.haveRun(period -> 2)).isTrue();
    }

    @Test
    void earlyRunTakesThePlaceOfTheRegularOne() {
        add("relay", 0, 60);
        tasks.startNext(period -> 1, Duration.ZERO);
        ticks.get(0).run();
        assertThat(tasks.haveRun(period -> 1)).isFalse();

        queue.remove().run();
        ticks.get(0).run();

        assertThat(runs).containsExactly("relay");
    }
}
