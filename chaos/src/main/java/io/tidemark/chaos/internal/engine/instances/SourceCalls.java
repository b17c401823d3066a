package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Calls the test's function that adds a record to a source. If the function waits for the application, as a REST call does,
 * a fault would stall it, so it then runs in a thread of its own. A call that fails after a fault was not acknowledged: its
 * record may come out or not. Used by the test's thread.
 */
public final class SourceCalls implements AutoCloseable {
    private final Source source;
    private final Traffic traffic;
    private final Instances instances;
    private final Set<Long> failed = ConcurrentHashMap.newKeySet();
    private final Map<Long, Step> failedAfterWrite = new ConcurrentHashMap<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger accepted = new AtomicInteger();
    /** The writes to services that every call without a fault has waited for; null before the first call. */
    private volatile @Nullable Set<Step> writesOfACall;

    private @Nullable ExecutorService thread;
    private volatile @Nullable RuntimeException lastFailure;
    private boolean mayFail;
    private int calls;
    private int callsThatWaited;

    /** The function of the test. */
    @FunctionalInterface
    public interface Source {
        /** @param running returns an instance that is running */
        void add(long number, Supplier<Program> running);
    }

    public SourceCalls(Source source, Traffic traffic, Instances instances) {
        this.source = source;
        this.traffic = traffic;
        this.instances = instances;
    }

    public void add(long number) {
        if (!mayFail) {
            Map<Step, Integer> before = traffic.answeredOutputs();
            source.add(number, instances::nextRunning);
            Set<Step> writes = answeredSince(before);
            calls++;
            callsThatWaited += writes.isEmpty() ? 0 : 1;
            Set<Step> earlier = writesOfACall;
            writesOfACall = writes.stream()
                    .filter(step -> step.role() == Role.SERVICE && (earlier == null || earlier.contains(step)))
                    .collect(Collectors.toSet());
            return;
        }
        pending.incrementAndGet();
        if (thread == null) {
            attempt(number);
        } else {
            thread.execute(() -> attempt(number));
        }
    }

    private Set<Step> answeredSince(Map<Step, Integer> before) {
        return traffic.answeredOutputs().entrySet().stream()
                .filter(step -> step.getValue() > before.getOrDefault(step.getKey(), 0))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void attempt(long number) {
        Map<Step, Integer> before = traffic.answeredOutputs();
        try {
            source.add(number, instances::nextRunning);
            lastFailure = null;
            accepted.incrementAndGet();
        } catch (Exception | AssertionError e) {
            // Kotlin does not declare checked exceptions, and a test may assert the status of its call.
            lastFailure = new IllegalStateException(
                    "The function of fromSource() fails, last for number " + number + ": " + e, e);
            Set<Step> own = Objects.requireNonNullElse(writesOfACall, Set.of());
            boolean commits = own.stream().anyMatch(Step::isCommitOfService);
            answeredSince(before).stream()
                    .filter(step -> own.contains(step) && step.isCommitOfService() == commits)
                    .findFirst()
                    .ifPresent(step -> failedAfterWrite.put(number, step));
            failed.add(number);
        } finally {
            pending.decrementAndGet();
        }
    }

    /** Begins or ends the time of faults. */
    public void expectFaults(boolean isOn) {
        mayFail = isOn;
        if (isOn && thread == null && callsThatWaited >= calls * 0.9) {
            thread = Executors.newSingleThreadExecutor(task -> {
                Thread calling = new Thread(task, "exactly-once-source");
                calling.setDaemon(true);
                traffic.gateways().visitors.add(calling);
                return calling;
            });
        }
    }

    /** Fails if the last call has failed, or one has not returned. Called when the wait for them has ended. */
    public void requireAccepting(Duration patience) {
        RuntimeException failure = lastFailure;
        if (failure != null) {
            throw failure;
        }
        if (!isIdle()) {
            throw new IllegalStateException(
                    "The function of fromSource() has not returned within " + patience.toMillis()
                            + " ms after a fault. Give its call a shorter timeout, or raise patience(duration)");
        }
    }

    /** Returns true if the last call that has returned has failed. */
    public boolean isFailing() {
        return lastFailure != null;
    }

    /** Returns how many calls have succeeded in the time of faults. */
    public int accepted() {
        return accepted.get();
    }

    /** Returns true if all calls have returned. */
    public boolean isIdle() {
        return pending.get() == 0;
    }

    /** Returns the numbers whose calls have failed. */
    public Set<Long> failed() {
        return Set.copyOf(failed);
    }

    /** Returns the numbers whose calls have failed although this write of theirs had taken effect. */
    public Map<Long, Step> failedAfterWrite() {
        return new TreeMap<>(failedAfterWrite);
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.shutdownNow();
        }
    }
}
