package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.time.Time;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the outcome of a run from time to time, and tells its {@link ProgressTimer} when something else is missing. */
final class OutputWatch {
    private static final long BETWEEN_READINGS_MS = 100;

    private final ReplayDriver driver;
    private final Time time;
    private final ProgressTimer progress;
    private final Function<Outcome, Awaited> awaited;
    private final Set<Object> seenLacks = new HashSet<>();
    private int leastMissing;
    private @Nullable Outcome last;
    private boolean hadTimersWritten;
    Awaited missing = Awaited.NOTHING;
    long readMs;
    long changedMs;

    OutputWatch(ReplayDriver driver, Time time, ProgressTimer progress, Function<Outcome, Awaited> awaited) {
        this.driver = driver;
        this.time = time;
        this.progress = progress;
        this.awaited = awaited;
    }

    /** Lets the next reading count as an advance. */
    void reset() {
        seenLacks.clear();
        leastMissing = Integer.MAX_VALUE;
        last = null;
    }

    boolean hasRead() {
        return last != null;
    }

    Outcome outcome() {
        return Objects.requireNonNull(last);
    }

    /** The readings become rarer in a long silence. */
    boolean isDue() {
        long pauseMs = Math.min(progress.silenceMs() / 10, LearnedWaits.LULL_MS);
        return last == null || time.nowMs() - readMs >= Math.max(BETWEEN_READINGS_MS, pauseMs);
    }

    /** Returns true if the application has advanced: less is missing than ever, or something of another kind. */
    boolean read(boolean haveTimersWritten) {
        readMs = time.nowMs();
        Outcome outcome = driver.read();
        Set<Object> kinds = kinds();
        int count = missing.differences().size();
        if (!outcome.equals(last) || hadTimersWritten != haveTimersWritten) {
            missing = awaited.apply(outcome);
        }
        hadTimersWritten = haveTimersWritten;
        last = outcome;
        if (!kinds().equals(kinds) || missing.differences().size() < count) {
            progress.onOutput(readMs);
            changedMs = readMs;
        }
        boolean hasAdvanced = seenLacks.add(List.of(kinds(), progress.isCaughtUp()))
                || missing.differences().size() < leastMissing;
        leastMissing = Math.min(leastMissing, missing.differences().size());
        return hasAdvanced;
    }

    /** Returns the places and the forms of what is missing. Unlike the texts, they have no generated values. */
    Set<Object> kinds() {
        return missing.differences().stream()
                .map(one -> List.of(one.target(), one.form()))
                .collect(Collectors.toSet());
    }
}
