package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.requests.FaultKind;
import java.util.Set;

/** The recording of one test, with the result of its replays as a value. */
public interface TestRecording extends AutoCloseable {
    /** Returns false if no client has written to the first cluster of the test since the recording began. */
    boolean hasWrites();

    /**
     * Replays a test that has passed.
     *
     * @param kinds the kinds of faults that the test guards against
     * @param isStrict whether a doubt counts as a finding
     * @throws AssertionError if it has demands, and the replays do not show that they are met
     */
    void replay(Set<FaultKind> kinds, boolean isStrict);

    /** Replays the test without judging it, and returns what that has shown. Call it once, when the test has passed. */
    TestResult result();

    @Override
    void close();
}
