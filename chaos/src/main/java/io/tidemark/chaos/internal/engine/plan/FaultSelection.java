package io.tidemark.chaos.internal.engine.plan;

import io.tidemark.requests.ClientFault;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The faults that a test asks for.
 *
 * @param kills the number of kills; empty for one at each point
 * @param firstTrial the name of the first trial to run; empty for all trials
 * @param lastTrial the name of the last one
 * @param stopsAtFinding true if the run ends at its first finding
 */
public record FaultSelection(
        Set<ClientFault> kinds, OptionalInt kills, String firstTrial, String lastTrial, boolean stopsAtFinding) {
    /** The name of the trial that needs no step, because it only sends input in an aborted transaction. */
    public static final String ABORTED_INPUT = "aborted input";

    /** The name of the trial in which an input is compared with itself. It is no part of a plan either. */
    public static final String SECOND_DELIVERY = "a second delivery";

    public FaultSelection(Set<ClientFault> kinds, OptionalInt kills, String firstTrial, String lastTrial) {
        this(kinds, kills, firstTrial, lastTrial, false);
    }

    /** Returns false if only the script kills and disturbs the application. */
    public boolean hasTrials() {
        return kills.orElse(1) > 0;
    }

    /** Returns true if the application has to survive a kill at any moment. */
    public boolean mayKill() {
        return hasTrials() && kinds.contains(ClientFault.KILL);
    }

    public boolean namesTrials() {
        return !lastTrial.isEmpty();
    }

    public boolean namesAbortedInput() {
        return lastTrial.equals(ABORTED_INPUT);
    }

    public boolean namesSecondDelivery() {
        return lastTrial.equals(SECOND_DELIVERY);
    }

    boolean isOneTrial() {
        return namesTrials() && firstTrial.equals(lastTrial);
    }
}
