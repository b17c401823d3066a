package io.tidemark.spring;

import org.junit.jupiter.api.Tag;

/** Runs each case often enough to meet the races between a commit, a send and the assertion. */
@Tag("long")
class NothingWasSentRepeatedIT extends NothingWasSentIT {
    @Override
    int defaultRuns() {
        return 100;
    }
}
