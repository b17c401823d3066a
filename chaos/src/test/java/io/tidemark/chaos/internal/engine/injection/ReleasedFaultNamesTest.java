package io.tidemark.chaos.internal.engine.injection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Programs pass the names of trials to {@code onlyTrial}. The gallery pins those that are in every run of an application. */
class ReleasedFaultNamesTest {
    @Test
    void faultsThatOnlySomeRunsHaveKeepTheirNames() {
        assertThat(StepFaults.all())
                .extracting(StepFault::words)
                .contains(
                        "a kill at a periodic commit during a slow",
                        "a kill at 1/5 of the work after",
                        "a kill at 2/5 of the work after",
                        "a kill at 3/5 of the work after",
                        "a failed dead letter after errors of",
                        "a new member after",
                        "an error in a backlog at");
    }
}
