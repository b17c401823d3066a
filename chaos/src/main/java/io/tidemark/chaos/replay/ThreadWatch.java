package io.tidemark.chaos.replay;

import io.tidemark.chaos.engine.instances.Instances;
import io.tidemark.chaos.engine.instances.ScheduledTasks;
import io.tidemark.chaos.engine.instances.StartedInstance;
import io.tidemark.chaos.gateway.InstanceThreads;
import io.tidemark.chaos.time.SystemTime;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows what the threads of the instances of one replay wait for. */
final class ThreadWatch {
    /** Stack traces stop the JVM. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    private final Instances instances;
    private final ScheduledTasks tasks;
    private final Map<Thread, ThreadWait> own = new HashMap<>();
    private final Map<Thread, LastWait> consumers = new HashMap<>();

    /** The threads of pools and timers that had no task before the input. One in a static field serves all instances, whatever its name. */
    private final Set<Thread> idleWorkers = new HashSet<>();

    private boolean hasOtherWork;
    private boolean hasOtherTask;
    private @Nullable Long lookNanos;

    /** @param number how often the thread has slept or waited */
    private record LastWait(long number, long sinceNanos) {}

    ThreadWatch(Instances instances, ScheduledTasks tasks) {
        this.instances = instances;
        this.tasks = tasks;
    }

    /** Before the input, the consumers show by their polls. */
    void beforeInput() {
        Stream.of(InstanceThreads.allThreads())
                .filter(thread -> thread.getState() == Thread.State.WAITING && ThreadWait.isOfPool(thread))
                .forEach(idleWorkers::add);
        look();
    }

    private void look() {
        if (lookNanos != null && !SystemTime.hasPassed(BETWEEN_LOOKS, lookNanos)) {
            return;
        }
        List<StartedInstance> running = instances.running();
        List<ScheduledTasks.Scheduler> schedulers = tasks.schedulers();
        hasOtherTask = schedulers.stream().anyMatch(one -> one.hasOtherTask().getAsBoolean());
        hasOtherWork = running.isEmpty()
                || hasOtherTask
                || schedulers.size() < running.size()
                || schedulers.stream().anyMatch(one -> one.isPaused().getAsBoolean());
        own.clear();
        for (Thread thread : InstanceThreads.allThreads()) {
            if (running.stream().anyMatch(started -> started.gateway().threads().owns(thread))) {
                ThreadWait wait = ThreadWait.of(thread);
                boolean isOfScheduler = schedulers.stream()
                        .flatMap(one -> one.threadPrefixes().stream())
                        .anyMatch(thread.getName()::startsWith);
                own.put(thread, wait == ThreadWait.TIMER && isOfScheduler ? ThreadWait.NOTHING : wait);
                noteConsumer(thread, wait);
            } else if (!hasOtherWork && thread != Thread.currentThread() && mayServeInstance(thread)) {
                hasOtherWork = ThreadWait.of(thread) != ThreadWait.NOTHING;
            }
        }
        consumers.keySet().retainAll(own.keySet());
        lookNanos = SystemTime.nanos();
    }

    private boolean mayServeInstance(Thread thread) {
        return ThreadWait.isShared(thread)
                || (idleWorkers.contains(thread) && thread.getState() != Thread.State.WAITING);
    }

    private void noteConsumer(Thread thread, ThreadWait wait) {
        LastWait last = consumers.get(thread);
        if (wait == ThreadWait.RECORDS || wait == ThreadWait.RECORDS_IN_OWN_LOOP || last != null) {
            ThreadInfo info = wait == ThreadWait.WORK
                    ? ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId())
                    : null;
            long number = info == null ? -1 : info.getWaitedCount();
            if (last == null || number < 0 || number != last.number()) {
                consumers.put(thread, new LastWait(number, SystemTime.nanos()));
            }
        }
    }

    /** Returns true if there is a listener, and all threads wait for records or tasks. */
    boolean rest() {
        look();
        return !hasOtherWork
                && !consumers.isEmpty()
                && own.values().stream().allMatch(wait -> wait == ThreadWait.RECORDS || wait == ThreadWait.NOTHING);
    }

    boolean hasTimer() {
        look();
        return hasOtherTask || own.containsValue(ThreadWait.TIMER);
    }

    boolean isConsumerPausing() {
        look();
        return consumers.keySet().stream()
                .anyMatch(thread ->
                        own.get(thread) == ThreadWait.WORK && thread.getState() == Thread.State.TIMED_WAITING);
    }

    boolean isConsumerInLongWait() {
        look();
        return consumers.values().stream()
                .anyMatch(wait -> wait.number() >= 0 && SystemTime.hasPassed(LONG_WAIT, wait.sinceNanos()));
    }
}
