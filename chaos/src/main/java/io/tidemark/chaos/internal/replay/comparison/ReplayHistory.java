package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.requests.ClientFault;
import java.util.List;
import java.util.Optional;

/**
 * All runs with one input.
 *
 * @param original what the application wrote in the test itself, without its requests
 * @param undisturbed the replays without a fault
 * @param trials the replays in which a fault was injected
 */
public record ReplayHistory(Outcome original, List<Outcome> undisturbed, List<Disturbed> trials) {

    /**
     * One fault at one step.
     *
     * @param name for example {@code a kill after PRODUCE to bills}
     * @param kind equal for the same fault at other steps
     * @param target the topic or the service to which the step writes; else empty
     * @param mayOvertake true if the fault lets a record overtake another in every application, as a failed send does
     * @param failsService true if it makes a request to a database or another service fail
     * @param isGuarded true if its harm can fail the test
     */
    public record Fault(
            String name, String kind, String target, boolean mayOvertake, boolean failsService, boolean isGuarded) {

        boolean isKill() {
            return kind.equals(ClientFault.KILL.name());
        }
    }

    /** How a replay has come to its end. */
    public enum Ending {
        FINISHED,
        /** The application went on without finishing its input, and did so only after a restart.  */
        RESTARTED,
        /** The application has not finished its input, so what is missing may still come. */
        UNFINISHED,
        /** An instance has failed to start again. The outcome has the reason, as what is unseen of the application. */
        NOT_STARTED,
        /** It went on without finishing its input, and it is unknown whether a further record would make it commit past that. */
        UNDECIDED,
        /** It was running and had committed its input, but has written the rest of its output only after a restart. */
        STALLED,
        /** Rows are left that a lease, a lock or a timer may release after the patience. */
        WAITING
    }

    /**
     * A replay with a fault.
     *
     * @param ofOtherInput if it has dead letters, a replay without a fault and without their input records
     */
    public record Disturbed(Fault fault, Outcome outcome, Ending ending, Optional<Outcome> ofOtherInput) {
        /** Returns how it differs from the undisturbed runs. */
        public List<Difference> differencesFrom(Expectation expected) {
            return expected.differences(outcome, fault.mayOvertake(), fault.isKill(), ofOtherInput);
        }
    }
}
