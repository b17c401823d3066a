package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.waiting.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds out when an application whose effects are not known yet has finished its work. */
final class Rest {
    /** A place that keeps changing for this long, after all input was consumed, does not depend on the input. */
    private static final Duration RESTLESS = Duration.ofSeconds(15);

    private final Harness harness;
    private final Backlog backlog;
    private final Supplier<Map<String, Place>> places;
    /** The places that change all the time, as a topic of heartbeats does. */
    final Set<String> restless = new TreeSet<>();

    private Set<String> awaited = Set.of();
    /** The time without a change after which the work is done, if all usual places have changed. */
    private Duration quiet = Timing.MOMENT;
    /** The longest time so far from the delivery of the input to its last effect. */
    private Duration slowest = Duration.ZERO;

    Rest(Harness harness, Backlog backlog, Supplier<Map<String, Place>> places) {
        this.harness = harness;
        this.backlog = backlog;
        this.places = places;
    }

    void bePatientFor(Duration time) {
        quiet = Collections.max(List.of(quiet, time));
    }

    /** Returns the time after which undisturbed input has had its effects, with a margin. */
    Duration ample() {
        return quiet.plus(Backlog.QUIET).plus(slowest.multipliedBy(2));
    }

    /**
     * Sends input, and waits until it is consumed and nothing changes any more. Returns false if nothing has changed.
     *
     * @param isFirst true to wait for the commit too, after which an application that collects records has written them,
     *     and to wait for the first change as long as the patience of the test allows
     * @param look is called at each look, and may throw
     */
    boolean await(Runnable send, boolean isFirst, Runnable look) {
        Watch watch = new Watch();
        send.run();
        Deadline patience = Deadline.after(harness.test().patience());
        harness.waits().until(() -> {
            if (watch.look()) {
                patience.restart();
            }
            look.run();
            return patience.hasPassed() || watch.isAtRest(isFirst);
        });
        awaited = isFirst || watch.changes.isEmpty()
                ? Set.copyOf(watch.changes.keySet())
                : watch.changes.keySet().stream().filter(awaited::contains).collect(Collectors.toSet());
        return !watch.changes.isEmpty();
    }

    /** Returns true if nothing changes for this time. */
    boolean staysFor(Duration time) {
        return !harness.waits().until(time, new Watch()::look);
    }

    private final class Watch {
        /** When each place has first changed. */
        final Map<String, Long> changes = new HashMap<>();

        private Map<String, Place> last = places.get();
        private long changedNanos = System.nanoTime();
        private long uncommittedNanos = System.nanoTime();
        private @Nullable Long consumedNanos;

        boolean look() {
            Map<String, Place> now = places.get();
            boolean hasChanged = false;
            for (Place place : now.values()) {
                if (!restless.contains(place.name())
                        && !place.effects()
                                .equals(Optional.ofNullable(last.get(place.name()))
                                        .map(Place::effects)
                                        .orElse(List.of()))) {
                    hasChanged = true;
                    onChange(place.name());
                }
            }
            last = now;
            return hasChanged;
        }

        private void onChange(String name) {
            changedNanos = System.nanoTime();
            long firstNanos = changes.computeIfAbsent(name, first -> changedNanos);
            if (consumedNanos == null) {
                return;
            }
            Duration tooLong = RESTLESS.plus(quiet);
            if (Timing.hasPassed(tooLong, consumedNanos) && Timing.hasPassed(tooLong, firstNanos)) {
                restless.add(name);
                changes.remove(name);
                slowest = Duration.ZERO;
            } else {
                slowest = Collections.max(List.of(slowest, Duration.ofNanos(changedNanos - consumedNanos)));
            }
        }

        boolean isAtRest(boolean isFirst) {
            if (!backlog.isConsumed()) {
                return false;
            }
            consumedNanos = consumedNanos == null ? (Long) System.nanoTime() : consumedNanos;
            boolean isCommitted = harness.test().source() != null || backlog.isAllCommitted();
            if (changes.isEmpty()) {
                // What was written just before a late commit is seen only at one of the next looks.
                uncommittedNanos = isCommitted ? uncommittedNanos : System.nanoTime();
                return !isFirst
                        && isCommitted
                        && Timing.hasPassed(ample(), uncommittedNanos)
                        && Timing.hasPassed(RESTLESS.plus(ample()), consumedNanos);
            }
            Duration needed = isFirst ? Backlog.QUIET : changes.keySet().containsAll(awaited) ? quiet : ample();
            return Timing.hasPassed(isFirst && !isCommitted ? Timing.COMMIT_INTERVAL : needed, changedNanos);
        }
    }
}
