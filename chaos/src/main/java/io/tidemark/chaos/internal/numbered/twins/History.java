package io.tidemark.chaos.internal.numbered.twins;

import java.util.List;
import java.util.Set;

/**
 * All that a run has observed. {@link Checker} concludes from nothing else.
 *
 * @param phases what has happened since the baseline, in order
 * @param writes all that the proxy has seen
 * @param occupied the places in which any look has found effects, also one between the snapshots
 * @param now the last look at the application
 */
public record History(Baseline baseline, List<Phase> phases, List<Write> writes, Set<String> occupied, Snapshot now) {
    /** A part of a run. It begins where the one before it has ended. */
    public record Phase(Kind kind, Snapshot end) {}

    /** What was done to the application in a phase. */
    public enum Kind {
        /** Input, before any fault. */
        UNDISTURBED,

        /** Input and a fault. */
        TRIAL,
        /** One input and a fault, before the rest of its round overwrites its values. */
        SINGLE,
        /** The same, but the application has not committed that input, and may still come to it. */
        UNCOMMITTED_SINGLE,

        /** The first input without a fault after a finding. It may still show what a restart has made the application forget. */
        RECOVERY,

        /** Further input without a fault. What is unusual about it is no effect of a fault. */
        CONTROL,

        /** A restart, after which no input was delivered. */
        RESTART,

        /** A single input, up to its commit, which is held. */
        FIRST_DELIVERY,

        /** The held commit was lost in a kill, and Kafka has delivered that input again. */
        SECOND_DELIVERY,

        /** The held commit was let through. */
        COMMIT,
        /** Nothing. The findings so far are reported, and the totals of the next trial count from here. */
        WRITE_OFF
    }
}
