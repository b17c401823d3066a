package io.tidemark.chaos.internal.engine.waiting;

/** What the driver of a {@link Recovery} has to do next. */
public enum RecoveryDecision {
    WAIT,
    /** Check whether the output is wrong for good, which ends the wait. */
    EXAMINE,
    /** Collect evidence, and pass it to {@link Recovery#onDiagnosis}. */
    DIAGNOSE,
    /** Send more input. An instance that has dropped records then commits past them, which proves the loss. */
    SEND_MORE,
    /** Restart the disturbed instances. If the output then comes, the application has not survived by itself. */
    RESTART_IN_DOUBT,
    /** Restart the instances whose consumers stay closed for the whole patience. */
    RESTART_FINISHED,
    /** End the wait. The missing output is a finding. */
    GIVE_UP,
    /** End the wait. Output whose input is not committed is no finding, because the application may not have had its turn. */
    GIVE_UP_UNPROVEN
}
