package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import java.util.List;
import java.util.Optional;

/** Sends the input of the trials and injects their faults, one trial at a time. */
public interface Injector {
    /** Returns the applications of the chain that can be disturbed. */
    List<ApplicationProfile> profiles();

    /** Returns an object for each start of an instance that is still running. */
    List<?> running();

    /** @param holdsBack true if the trial goes without further records, which would overwrite what it has lost */
    void arm(Trial trial, boolean holdsBack);

    /** Sends records, so that the application comes to the step of the trial. */
    void send(boolean isFirst);

    /** Sends further records that cover no loss. */
    void sendMore();

    /** Returns true if a record of this trial may overtake another, as long as it is repeated after that one. */
    boolean allowsReplayOrder();

    /** Returns true if the fault has begun, or if it is in vain to wait for that. */
    boolean isDue();

    /** Ends the fault, if it has begun. All instances run on return. */
    TrialResult endFault(boolean isAtOutput);

    /** Returns true if a fault of several parts has begun. It may have done harm, also if its later parts could not be injected. */
    default boolean hasBegunSequence() {
        return false;
    }

    /** Waits until the application accepts input again. */
    void awaitSource();

    /** Restarts the instances that have ended, also if a peer has taken their work over. Returns true if there was one. */
    boolean restartEnded();

    /**
     * Returns true if a consumer has lived through the fault, and may have partitions of which it has had no new input since, or has
     * failed at it. Its group is then stable, or has had its time. Is asked again after each batch, and restarts an instance in doubt that
     * has failed for the whole patience.
     */
    boolean needsNewInput();

    /** Ends the trial, when the application has recovered. */
    Ended close();

    /** Returns true if a producer has got stuck in this trial, so that only new clients could go on. */
    boolean hasStuckProducer();

    /** Returns words for a rebalance that has delivered records again in this trial, apart from its fault. */
    Optional<String> overlap(boolean isRepetition);

    /**
     * What explains the harm of a trial.
     *
     * @param code the lines of the application that waited for the request of the fault
     * @param printed the exceptions that it has printed
     * @param wasRestarted true if an instance had ended, or its output had stopped
     */
    record Ended(List<String> code, List<String> printed, boolean wasRestarted) {}
}
