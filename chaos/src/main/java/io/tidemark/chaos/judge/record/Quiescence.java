package io.tidemark.chaos.judge.record;

import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.record.Subject.Commits;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when an application whose effects are not known yet has finished its work. Its times follow those that the application
 * has shown, so a slow one gets longer waits.
 */
final class Quiescence {
    static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    /** A place that keeps changing for this long, after all input was done, does not depend on the input. */
    private static final long RESTLESS_MS = 15_000;

    private static final long MARGIN_MS = 1_000;

    private final Subject subject;
    private final long patienceMs;
    private final Set<String> restless = new TreeSet<>();
    private Set<String> awaited = Set.of();

    /** The time without a change after which the work is done, if all usual places have changed. */
    private long quietMs = Timing.MOMENT.toMillis();

    /** The longest time so far from the end of the work on the input to its last effect. */
    private long slowestMs;

    /** The longest time so far between two changes of one place, while the input was not committed. */
    private long paceMs;

    /** True while a batch may end with its commit and its usual effects. An effect after a commit ends that. */
    private boolean goesByEvents;

    private Growth usual = Growth.UNKNOWN;

    Quiescence(Subject subject, Duration patience, boolean goesByEvents) {
        this.goesByEvents = goesByEvents;
        this.subject = subject;
        this.patienceMs = patience.toMillis();
    }

    /** Returns the places that change all the time, as a topic of heartbeats does. */
    Set<String> restless() {
        return Set.copyOf(restless);
    }

    void bePatientFor(Duration time) {
        goesByEvents = false;
        quietMs = Math.max(quietMs, time.toMillis());
    }

    /** Returns the time without a change after which undisturbed input has had its effects, with a margin. */
    Duration ample() {
        return Duration.ofMillis(quietMs + MARGIN_MS + 2 * Math.max(slowestMs, paceMs));
    }

    /** Returns true if the application has not got all input yet, or is still at it. */
    boolean isWorking() {
        return !subject.isConsumed()
                || ((subject.isBusy() || !subject.areGroupsStable()) && subject.commits() != Commits.ALL);
    }

    /**
     * Sends input, and waits until it is consumed and nothing changes any more. Returns false if nothing has changed.
     *
     * @param isFirst true to wait for the commit too, after which an application that collects records has written them,
     *     and to wait for the first change as long as the patience of the test allows
     * @param onLook is called at each look, and may throw
     */
    boolean await(Runnable send, boolean isFirst, Runnable onLook) {
        Watch watch = new Watch();
        send.run();
        if (isFirst) {
            // The first send creates the test's producer, whose time is not that of the application.
            watch.changedMs = subject.nowMs();
        }
        subject.await(FOREVER, () -> {
            watch.look();
            onLook.run();
            watch.followCommit();
            return watch.isOutOfPatience() || watch.isAtRest(isFirst);
        });
        awaited = isFirst || watch.firstChanges.isEmpty()
                ? Set.copyOf(watch.firstChanges.keySet())
                : watch.firstChanges.keySet().stream().filter(awaited::contains).collect(Collectors.toSet());
        usual = watch.growth();
        goesByEvents &= watch.hasEndedWithCommit();
        return !watch.firstChanges.isEmpty();
    }

    /** Returns true if nothing changes for this time. */
    boolean staysFor(Duration time) {
        return !subject.await(time, new Watch()::look);
    }

    /** Waits until the application has got all input, and nothing has changed for an ample time. */
    void settle() {
        subject.await(Duration.ofMillis(patienceMs), () -> !isWorking() && staysFor(ample()) && !isWorking());
    }

    /** A large table is first read after a write, so that write may be among its old rows. */
    private static boolean isEmpty(Place place) {
        return place.effects().isEmpty() && place.old().count() == 0;
    }

    private final class Watch {
        private final Map<String, Long> firstChanges = new HashMap<>();
        private final Map<String, Long> lastChanges = new HashMap<>();
        private final Snapshot start = subject.look();
        private Snapshot last = start;
        private long changedMs = subject.nowMs();
        private long rebalancedMs = -1;
        private long uncommittedMs = subject.nowMs();

        private final int deliveriesAtStart = subject.deliveries();

        /** When the application got the first records; negative before that. */
        private long deliveredMs = -1;

        /** Since when the application has been done with the input; negative while it is not. */
        private long doneMs = -1;

        /** The effects when all input was first seen to be committed. */
        private @Nullable Snapshot atCommit;

        boolean look() {
            Snapshot snapshot = subject.look();
            boolean hasChanged = false;
            for (Place place : snapshot.places().values()) {
                Place before = last.places().get(place.name());
                if (!restless.contains(place.name())
                        && (before == null ? !isEmpty(place) : !place.hasContentOf(before))) {
                    hasChanged = true;
                    onChange(
                            place.name(),
                            doneMs >= 0
                                    && before != null
                                    && snapshot.recentInputsIn(place) > snapshot.recentInputsIn(before));
                }
            }
            last = snapshot;
            return hasChanged;
        }

        /** @param hasNewInput true if a further input has got an effect there. That is slow work, however long it takes */
        private void onChange(String name, boolean hasNewInput) {
            changedMs = subject.nowMs();
            long firstMs = firstChanges.computeIfAbsent(name, first -> changedMs);
            Long previousMs = lastChanges.put(name, changedMs);
            if (doneMs < 0) {
                return;
            }
            if (previousMs != null && subject.commits() != Commits.ALL) {
                paceMs = Math.max(paceMs, changedMs - previousMs);
            }
            long tooLongMs = RESTLESS_MS + quietMs;
            if (changedMs - doneMs >= tooLongMs && changedMs - firstMs >= tooLongMs && !hasNewInput) {
                restless.add(name);
                firstChanges.remove(name);
                slowestMs = 0;
                paceMs = 0;
            } else {
                slowestMs = Math.max(slowestMs, changedMs - doneMs);
            }
        }

        /** An application that has taken long to start gets as much time for its work as any other. */
        boolean isOutOfPatience() {
            if (deliveredMs < 0 && subject.deliveries() > deliveriesAtStart) {
                deliveredMs = subject.nowMs();
            }
            return subject.nowMs() - Math.max(changedMs, deliveredMs) >= patienceMs;
        }

        void followCommit() {
            if (goesByEvents && atCommit == null && subject.commits() == Commits.ALL) {
                atCommit = subject.lookClosely();
                look();
            }
        }

        /** Returns true if all input is committed, and no effect has come afterwards. */
        boolean hasEndedWithCommit() {
            Snapshot then = atCommit;
            return then != null
                    && last.places().values().stream().allMatch(place -> place.hasContentOf(then.stateOf(place)));
        }

        Growth growth() {
            return Growth.between(start, last, firstChanges.keySet());
        }

        boolean hasLasted(long timeMs) {
            return subject.nowMs() - changedMs >= timeMs;
        }

        boolean isAtRest(boolean isFirst) {
            long nowMs = subject.nowMs();
            if (isWorking()) {
                // The member that takes records over after a rebalance has yet to fetch them.
                rebalancedMs = subject.areGroupsStable() ? rebalancedMs : nowMs;
                return false;
            }
            doneMs = doneMs < 0 ? nowMs : doneMs;
            boolean isCommitted = subject.commits() == Commits.ALL;
            long ampleMs = ample().toMillis();
            if (firstChanges.isEmpty()) {
                // What was written just before a late commit is seen only at one of the next looks.
                uncommittedMs = isCommitted ? uncommittedMs : nowMs;
                return !isFirst
                        && isCommitted
                        && nowMs - uncommittedMs >= ampleMs
                        && nowMs - doneMs >= RESTLESS_MS + ampleMs;
            }
            if (hasEndedWithCommit() && growth().repeats(usual)) {
                return true;
            }
            long neededMs = isFirst
                    ? isCommitted ? MARGIN_MS : Timing.COMMIT_INTERVAL.toMillis()
                    : firstChanges.keySet().containsAll(awaited) ? quietMs : ampleMs;
            return isCommitted
                    ? hasLasted(neededMs)
                    : hasLasted(Math.max(neededMs, 2 * paceMs))
                            && (rebalancedMs < 0 || nowMs - rebalancedMs >= ampleMs);
        }
    }
}
