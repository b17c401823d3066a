package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;

/** One run of a fault that keeps state from its preparation to the end of its trial. */
interface Course {
    /** Runs when the first records of the trial have been sent. */
    default void onInput() {}

    /** Begins the fault. It runs on the loop of the gateways, and must not wait. */
    void begin(TriggeredRequest hit);

    /** See {@link StepFault#ending}. */
    String end(TriggeredRequest hit);

    /** Undoes the preparation, also if the fault has never begun. */
    void close();
}
