package io.tidemark.chaos.internal.numbered.recording;

import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.waiting.Fact;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.time.Time;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An application with its numbered input, as pure code reaches it. */
public interface ApplicationUnderTest {
    /** How far the groups of the application have committed. */
    enum Commits {
        /** It has committed no offset, because it keeps them elsewhere or has not come to it yet. */
        NONE,
        SOME,
        ALL,
        /** It reads no topic. */
        NOT_NEEDED;

        /** Returns true if it has no input left to commit. */
        public boolean areDone() {
            return this == ALL || this == NOT_NEEDED;
        }
    }

    Time time();

    /** Returns the input so far. Records that need no output are excused. */
    List<Input> inputs();

    /** Lets the input and the log from now on belong to a trial. */
    void beginTrial(String name);

    /** Says that the application may get errors from now on, and so may set records aside. */
    void beginErrors();

    /** Sends as many records as a trial does, in one transaction. */
    void sendBatch();

    /** Sends records that follow the earlier ones with these keys. */
    void sendBehind(List<String> keys);

    /** Sends the rest of a round that has begun, and after the input of a trial the round that closes its windows. */
    void completeRound();

    /** Returns true if it has got all input. */
    boolean isDelivered();

    /** Returns true if no instance seems to be in the middle of a batch. */
    boolean isAtRest();

    default boolean isConsumed() {
        return isAtRest() && isDelivered();
    }

    Commits commits();

    /** Returns true if an instance has records in hand and has stopped polling, as a slow listener does. */
    boolean isBusy();

    /** @param isPatient true if a rebalance that has lasted long does not count */
    boolean areGroupsStable(boolean isPatient);

    /** Returns a number that rises while the application gets on with the input so far, up to a limit. */
    long progress();

    /** Returns how often an instance has got records so far. */
    int deliveries();

    /** Returns how often an instance was started so far. */
    int starts();

    /** Returns true if a restart would bring out all that it holds apart from its tables and topics. */
    boolean holdsOnlyMemoryAndFiles();

    /** Returns what is known about the work of each application of the chain. */
    List<WorkCycle> cycles();

    default boolean readsUncommitted() {
        return cycles().stream()
                .anyMatch(cycle ->
                        cycle.has(WorkCycle.Trait.READS_UNCOMMITTED) || cycle.has(WorkCycle.Trait.SHARES_UNCOMMITTED));
    }

    /** Returns how a member of a share group has given an input up, if it has. */
    default Optional<Violation.Trait> endOf(long number) {
        return Optional.empty();
    }

    /** Returns the exceptions that it has logged in this trial. */
    List<String> logged();

    /** Returns the exception that a running instance has met last. */
    Optional<String> lastError();

    /** Returns the evidence that the instances give, when missing output has stopped coming. */
    Set<Fact> diagnose();

    /** Kills the instances that a decision names, and starts them again. */
    void restart(RecoveryDecision how);

    /** Stops an instance cleanly, and starts it again. */
    void restartCleanly();
}
