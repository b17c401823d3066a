package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LastErrors;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.InstanceActivity;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The rule by which an instance of a verdict has ended by itself: <b>its pipeline says so, or it has closed its consumers, and they stay
 * closed.</b> For one that has no consumer, all its clients count. Any other instance is running. Used by one thread.
 *
 * <p>The consumers have to stay closed for the whole patience, unless the threads of the instance show that this is no back-off.
 */
final class EndSigns {
    /** A thread that replaces the one that has polled has opened a consumer after this time. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(6);

    /** A consumer that is polled fetches within this time. */
    private static final Duration FETCHES = Duration.ofSeconds(2);

    private final Description test;
    private final Traffic traffic;
    private final Instances instances;
    private final LastErrors errors;
    private final BooleanSupplier isInScript;
    private final BooleanSupplier hasPrintedError;

    /** When those consumers were closed that have then stayed so for the whole patience. */
    private final Set<Long> lastingCloses = new HashSet<>();
    /** Where their instances have waited meanwhile. */
    private final Set<Place> deadEnds = new HashSet<>();

    /** @param stacks those of the threads that have polled; empty if they cannot be seen */
    private record Place(int stage, List<List<StackTraceElement>> stacks) {}

    EndSigns(
            Description test,
            Traffic traffic,
            Instances instances,
            LastErrors errors,
            BooleanSupplier isInScript,
            BooleanSupplier hasPrintedError) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.errors = errors;
        this.isInScript = isInScript;
        this.hasPrintedError = hasPrintedError;
    }

    /** Returns true if the end of an instance is known. Only {@link #awaitEnd} waits for the whole patience. */
    boolean hasEnded(StartedInstance started) {
        if (instances.isUnderFault(started)) {
            return false;
        }
        if (started.pipeline().hasEnded()
                || (!hasConsumer(started)
                        && hasNoThread(started)
                        && errors.fatalOf(started).isPresent())) {
            return true;
        }
        return closedNanos(started).stream()
                .anyMatch(nanos -> lastingCloses.contains(nanos)
                        || (SystemTime.hasPassed(Timing.MOMENT, nanos) && isFinal(started))
                        || (SystemTime.hasPassed(REPLACEMENT, nanos) && needsReplacement(started)));
    }

    /** Returns true if no thread is left that could open a consumer, or a job has done its work. */
    private boolean isFinal(StartedInstance started) {
        if (hasPolled(started) && instances.isDisconnected(started)) {
            // A job may have been too quick for its thread to be seen.
            boolean isDone = instances.isJob()
                    ? hasNoThread(started) || hasCaughtUp(started)
                    : hasNoThread(started) && !instances.isDisturbed(started) && hasCaughtUp(started);
            if (isDone) {
                return true;
            }
        }
        return (instances.hasLostItsThreads(started) || errors.fatalOf(started).isPresent())
                && !instances.hasBusyThread(started);
    }

    /** Returns true if the thread that has closed the clients will not open new ones. */
    private boolean needsReplacement(StartedInstance started) {
        return instances.hasLostItsThreads(started)
                || (!hasConsumer(started) && !instances.hasBusyThread(started))
                || (!deadEnds.isEmpty() && deadEnds.contains(placeOf(started)));
    }

    private Place placeOf(StartedInstance started) {
        return new Place(instances.stageOf(started), instances.pollingStacks(started));
    }

    /** Waits until an instance that has closed its consumers has either ended or opened a new one. */
    void awaitEnd(StartedInstance started, Time time) {
        OptionalLong closed = closedNanos(started);
        BooleanSupplier isUnclear = () -> closedNanos(started).equals(closed) && !hasEnded(started);
        closed.ifPresent(nanos -> {
            time.until(
                    test.patience().plus(Timing.MOMENT),
                    () -> SystemTime.hasPassed(test.patience(), nanos) || !isUnclear.getAsBoolean());
            if (isUnclear.getAsBoolean()) {
                lastingCloses.add(nanos);
                deadEnds.add(placeOf(started));
            }
        });
    }

    /** Returns true if an instance has had its consumers closed for so long that {@link #awaitEnd} may find its end. */
    boolean mayHaveEnded(StartedInstance started) {
        Duration time = Collections.min(List.of(REPLACEMENT, test.patience().dividedBy(2)));
        return closedNanos(started).stream().anyMatch(nanos -> SystemTime.hasPassed(time, nanos));
    }

    /** Returns true if an instance counts as ended although its process, or the thread that has polled, is seen to live. */
    boolean isAlive(StartedInstance started) {
        return !started.pipeline().hasEnded()
                && (started.pipeline().isProcess()
                        || !instances.pollingStacks(started).isEmpty());
    }

    /** Returns when an instance has closed its consumers; empty if one is open, or if a fault keeps that from being seen. */
    OptionalLong closedNanos(StartedInstance started) {
        // A publisher that opens a producer for each call looks like one that has ended.
        if (instances.isUnderFault(started)
                || !(hasConsumer(started) || instances.isDisturbed(started) || isInScript.getAsBoolean())) {
            return OptionalLong.empty();
        }
        OptionalLong nanos = hasConsumer(started)
                ? traffic.consumersClosedNanos(started.instance())
                : traffic.gateways().call(() -> started.gateway().closedNanos(any -> true, false));
        // A client does not close the connections that a fault has broken.
        return nanos.isEmpty() && instances.isDisconnected(started) && started.hasNoClient()
                ? OptionalLong.of(groupOf(started).exchangeNanos())
                : nanos;
    }

    /** Returns true if the threads that have polled have left a consumer open, and no other one polls it within the patience. */
    boolean hasDeadLoop(StartedInstance started, Time time) {
        GroupActivity group = groupOf(started);
        BooleanSupplier isLeftOpen = () -> !instances.isUnderFault(started)
                && hasConsumer(started)
                && !started.pipeline().hasEnded()
                && closedNanos(started).isEmpty()
                && instances.hasLostItsThreads(started);
        long startNanos = SystemTime.nanos();
        time.until(
                test.patience().plus(FETCHES),
                () -> !isLeftOpen.getAsBoolean()
                        || !group.hasFetchedWithin(test.patience())
                        || (SystemTime.hasPassed(FETCHES, startNanos) && group.isPolling()));
        return isLeftOpen.getAsBoolean() && !group.hasFetchedWithin(test.patience());
    }

    /** Returns true if an instance has no consumer and no thread that could create one, although a peer reads. It may have a virtual thread. */
    boolean hasNeverBegun(StartedInstance started) {
        return !isPublisher(started)
                && !hasConsumer(started)
                && hasNoThread(started)
                && instances.peersOf(started.instance()).stream()
                        .anyMatch(peer -> traffic.of(peer).group().hasPolled());
    }

    /** Returns true if an instance that has ended has done so as a batch job does: without an error, and with its work committed. */
    boolean hasCaughtUp(StartedInstance started) {
        int instance = started.instance();
        // A job may end with records that it has fetched ahead, so these alone say nothing.
        boolean hasLeftWork = traffic.isInBatch(instance)
                || (traffic.hasUncommittedWork(instance)
                        && (errors.of(started).isPresent() || hasPrintedError.getAsBoolean()));
        InstanceActivity activity = traffic.of(instance);
        boolean endsWithAnError = errors.fatalOf(started).isPresent()
                || errors.ownOf(started).stream().anyMatch(error -> activity.isQuietSince(error.nanos()));
        return (isPublisher(started) || hasConsumer(started)) && !hasLeftWork && !endsWithAnError;
    }

    boolean hasConsumer(StartedInstance started) {
        return !isPublisher(started) && !groupOf(started).consumers().isEmpty();
    }

    boolean hasPolled(StartedInstance started) {
        return groupOf(started).hasPolled();
    }

    private GroupActivity groupOf(StartedInstance started) {
        return traffic.of(started.instance()).group();
    }

    private boolean isPublisher(StartedInstance started) {
        return test.source() != null && instances.stageOf(started) == 0;
    }

    private static boolean hasNoThread(StartedInstance started) {
        return !started.pipeline().isProcess() && started.ownThreads().isEmpty();
    }
}
