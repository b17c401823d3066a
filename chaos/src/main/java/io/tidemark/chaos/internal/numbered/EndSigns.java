package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LastErrors;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.OptionalLong;

/** Tells from its connections and its threads whether an instance has ended by itself, although a producer or a server of it lives on. */
record EndSigns(Description test, Traffic traffic, Instances instances, LastErrors errors) {
    /** An application that replaces a closed consumer has done so after this time. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(6);

    /** A consumer that is polled fetches within this time. */
    private static final Duration FETCHES = Duration.ofSeconds(2);

    /** What the signs say. */
    enum State {
        RUNNING,
        /** It looks as if it had ended, but may still go on. */
        UNCLEAR,
        ENDED
    }

    State of(StartedInstance started) {
        if (instances.isUnderFault(started)) {
            return State.RUNNING;
        }
        if (started.pipeline().hasEnded()) {
            return State.ENDED;
        }
        GroupActivity group = traffic.of(started.instance()).group();
        if (isPublisher(started) || group.consumers().isEmpty()) {
            return hasNoThread(started) && errors.fatalOf(started).isPresent() ? State.ENDED : State.RUNNING;
        }
        OptionalLong closedNanos = traffic.consumersClosedNanos(started.instance());
        if (closedNanos.isPresent()) {
            Duration wait = instances.hasLostItsThreads(started) ? Timing.MOMENT : REPLACEMENT;
            return SystemTime.hasPassed(wait, closedNanos.getAsLong()) ? State.ENDED : State.UNCLEAR;
        }
        return !group.hasFetchedWithin(FETCHES) && instances.hasLostItsThreads(started) ? State.ENDED : State.RUNNING;
    }

    /** Returns true if a publisher has closed all its clients. One that opens a producer for each call looks the same. */
    boolean hasClosedAllClients(StartedInstance started) {
        return isPublisher(started)
                && traffic.gateways().call(() -> started.gateway().closedNanos(any -> true, false)).stream()
                        .anyMatch(nanos -> SystemTime.hasPassed(REPLACEMENT, nanos));
    }

    /** Returns true if an instance has no consumer and no thread that could create one, although a peer reads. It may have a virtual thread. */
    boolean hasNeverBegun(StartedInstance started) {
        return !isPublisher(started)
                && traffic.of(started.instance()).group().consumers().isEmpty()
                && hasNoThread(started)
                && instances.peersOf(started.instance()).stream()
                        .anyMatch(peer -> traffic.of(peer).group().hasPolled());
    }

    /** Returns true if an instance that has ended has done so as a batch job does: without an error, and with its work committed. */
    boolean hasCaughtUp(StartedInstance started, boolean hasPrintedError) {
        int instance = started.instance();
        // A job may end with records that it has fetched ahead, so these alone say nothing.
        boolean hasLeftWork = traffic.isInBatch(instance)
                || (traffic.hasUncommittedWork(instance)
                        && (hasPrintedError || errors.of(started).isPresent()));
        boolean hasBegun = isPublisher(started)
                || !traffic.of(instance).group().consumers().isEmpty();
        return hasBegun && !hasLeftWork && errors.fatalOf(started).isEmpty();
    }

    private boolean isPublisher(StartedInstance started) {
        return test.source() != null && instances.instancesOf(0).contains(started.instance());
    }

    private static boolean hasNoThread(StartedInstance started) {
        return !started.pipeline().isProcess() && started.ownThreads().isEmpty();
    }
}
