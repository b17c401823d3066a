package io.tidemark.spring.internal;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.PeriodicTrigger;

@Timeout(120)
class PausedTaskTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final AtomicInteger runs = new AtomicInteger();

    /** Spring Boot uses the second one for virtual threads. */
    static Stream<Named<Supplier<TaskScheduler>>> schedulers() {
        return Stream.of(
                Named.of("a pool", ThreadPoolTaskScheduler::new),
                Named.of("a thread for each run", SimpleAsyncTaskScheduler::new));
    }

    @AfterEach
    void close() {
        context.close();
    }

    private void start(Supplier<TaskScheduler> scheduler, SchedulingConfigurer tasks) {
        context.registerBean(ScheduledAnnotationBeanPostProcessor.class);
        context.registerBean(TaskScheduler.class, scheduler);
        context.registerBean(SchedulingConfigurer.class, () -> tasks);
        context.refresh();
    }

    private void pause(Runnable meanwhile) {
        try (PausedContext paused = new PausedContext(context, patience -> patience)) {
            paused.pause(Set.of());
            meanwhile.run();
        }
    }

    /** Returns the time until the next run of each task that has one. */
    private List<Long> delaysSeconds() {
        return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .map(task -> (ScheduledFuture<?>) ByName.field(task, "future"))
                .filter(future -> !future.isDone())
                .map(future -> future.getDelay(SECONDS))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("schedulers")
    void eachKindOfTaskWaitsForTheRestOfItsTimeAfterEachPause(Supplier<TaskScheduler> scheduler) {
        Instant later = Instant.now().plus(HOUR);
        start(scheduler, tasks -> {
            tasks.addFixedDelayTask(runs::incrementAndGet, HOUR);
            tasks.addFixedRateTask(runs::incrementAndGet, HOUR);
            tasks.addTriggerTask(runs::incrementAndGet, new PeriodicTrigger(HOUR));
            tasks.addOneTimeTask(runs::incrementAndGet, Duration.ZERO);
            tasks.addTriggerTask(runs::incrementAndGet, past -> past.lastCompletion() == null ? Instant.now() : null);
            tasks.addTriggerTask(runs::incrementAndGet, past -> later);
            tasks.addOneTimeTask(new OneTimeTask(runs::incrementAndGet, HOUR));
            tasks.addFixedRateTask(new FixedRateTask(runs::incrementAndGet, Duration.ofMillis(1), HOUR));
        });
        await("the first runs").until(() -> runs.get() == 5);

        for (int i = 0; i < 2; i++) {
            pause(() -> assertThat(delaysSeconds()).isEmpty());

            assertThat(delaysSeconds())
                    .hasSize(6)
                    .allSatisfy(delay -> assertThat(delay).isBetween(3_400L, 3_600L));
            assertThat(runs).hasValue(5);
        }
    }

    @Test
    @Timeout(30)
    void runThatIsDueInAStoppedContextIsNotAwaited() {
        start(ThreadPoolTaskScheduler::new, tasks -> tasks.addCronTask(runs::incrementAndGet, "* * * * * *"));
        context.stop();
        await("a run that is overdue").until(() -> delaysSeconds().get(0) < 0);

        pause(() -> assertThat(delaysSeconds()).isEmpty());

        int earlier = runs.get();
        context.start();
        await("a further run").until(() -> runs.get() > earlier);
    }

    @ParameterizedTest
    @MethodSource("schedulers")
    void tasksGoOnAfterThePause(Supplier<TaskScheduler> scheduler) {
        Duration period = Duration.ofMillis(100);
        List<AtomicInteger> counts =
                Stream.generate(AtomicInteger::new).limit(4).toList();
        start(scheduler, tasks -> {
            tasks.addFixedDelayTask(counts.get(0)::incrementAndGet, Duration.ofMillis(1));
            tasks.addFixedRateTask(counts.get(1)::incrementAndGet, period);
            tasks.addTriggerTask(counts.get(2)::incrementAndGet, new PeriodicTrigger(period));
            tasks.addCronTask(counts.get(3)::incrementAndGet, "* * * * * *");
            tasks.addOneTimeTask(runs::incrementAndGet, Duration.ofMillis(500));
        });

        pause(() -> counts.forEach(count -> count.set(0)));

        await("further runs").until(() -> runs.get() == 1 && counts.stream().allMatch(count -> count.get() >= 2));
    }

    /** Has the name, the fields and the start of Spring Integration's class. */
    private class AbstractPollingEndpoint implements Lifecycle {
        Trigger trigger = new PeriodicTrigger(HOUR);
        ScheduledFuture<?> runningTask;

        @Override
        public void start() {
            runningTask = context.getBean(TaskScheduler.class).schedule(runs::incrementAndGet, trigger);
        }

        @Override
        public void stop() {
            runningTask.cancel(true);
        }

        @Override
        public boolean isRunning() {
            return runningTask != null && !runningTask.isCancelled();
        }
    }

    @Test
    void aPollerWaitsForTheRestOfItsTime() {
        AbstractPollingEndpoint poller = new AbstractPollingEndpoint();
        context.getBeanFactory().registerSingleton("poller", poller);
        start(ThreadPoolTaskScheduler::new, tasks -> {});
        poller.start();
        await("the first poll").until(() -> poller.runningTask.getDelay(SECONDS) > 0);

        pause(() -> assertThat(poller.isRunning()).isFalse());

        assertThat(poller.runningTask.getDelay(SECONDS)).isBetween(3_400L, 3_600L);
        assertThat(poller.trigger).isInstanceOf(PeriodicTrigger.class);
        assertThat(runs).hasValue(1);
    }

    @Test
    void aRunThatHasBegunIsNotRepeated() {
        Thread test = Thread.currentThread();
        CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
        start(
                ThreadPoolTaskScheduler::new,
                tasks -> tasks.addTriggerTask(
                        () -> {
                            runs.incrementAndGet();
                            hasBegun.complete(true);
                            await("the pause").until(() -> test.getState() == Thread.State.TIMED_WAITING);
                        },
                        new PeriodicTrigger(HOUR)));
        hasBegun.join();

        pause(() -> {});

        assertThat(delaysSeconds()).singleElement().matches(delay -> delay > 3_400);
        assertThat(runs).hasValue(1);
    }

    @Test
    @Timeout(30)
    void waitForARunningTaskEndsAtTheTimeLimit() {
        Semaphore mayEnd = new Semaphore(0);
        start(
                ThreadPoolTaskScheduler::new,
                tasks -> tasks.addFixedDelayTask(
                        () -> {
                            runs.incrementAndGet();
                            mayEnd.acquireUninterruptibly();
                        },
                        HOUR));
        await("the task runs").until(() -> runs.get() == 1);

        try (PausedContext paused = new PausedContext(context, patience -> Duration.ofMillis(100))) {
            assertThatThrownBy(() -> paused.pause(Set.of())).hasMessageContaining("has not stopped");
        } finally {
            mayEnd.release(2);
        }
    }
}
