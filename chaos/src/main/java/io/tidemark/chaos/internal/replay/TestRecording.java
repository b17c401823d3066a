package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.internal.modules.TestReplayer;
import io.tidemark.requests.FaultKind;
import java.util.Set;
import java.util.function.Supplier;

/** The recording of one test, with the result of its replays as a value. */
public final class TestRecording implements TestReplayer.Recording {
    private final TestReplayer.Recording recording;
    private final Supplier<TestResult> replays;

    /** @param replays replays the recording without judging it */
    public TestRecording(TestReplayer.Recording recording, Supplier<TestResult> replays) {
        this.recording = recording;
        this.replays = replays;
    }

    @Override
    public boolean hasWrites() {
        return recording.hasWrites();
    }

    @Override
    public void replay(Set<FaultKind> kinds, boolean isStrict) {
        recording.replay(kinds, isStrict);
    }

    /** Replays the test, and returns what that has shown. Call it once, when the test has passed. */
    public TestResult result() {
        return replays.get();
    }

    @Override
    public void close() {
        recording.close();
    }
}
