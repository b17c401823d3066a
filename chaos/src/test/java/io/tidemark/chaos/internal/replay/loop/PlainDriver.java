package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import java.util.Map;
import java.util.Optional;

/** An application with one input record, a consumer and no timer, for which there is no further record. */
abstract class PlainDriver implements ReplayDriver, ApplicationView {
    @Override
    public boolean hasFurtherRecord() {
        return false;
    }

    @Override
    public void openWith(Further further, Optional<Fault> fault) {}

    @Override
    public void sendFurtherRecord() {}

    @Override
    public ApplicationView view() {
        return this;
    }

    @Override
    public boolean hasFetchedWithin(long timeMs) {
        return false;
    }

    @Override
    public boolean hasConsumer() {
        return true;
    }

    @Override
    public boolean hasQueriedBesideTimersWithin(long timeMs) {
        return false;
    }

    @Override
    public boolean polls(String table, long withinMs) {
        return false;
    }

    @Override
    public long deliveries() {
        return 0;
    }

    @Override
    public boolean hasGotInputTwice() {
        return false;
    }

    @Override
    public long writes() {
        return 0;
    }

    @Override
    public Map<String, Long> writesTo(String table) {
        return Map.of();
    }

    @Override
    public boolean hasHiddenState() {
        return false;
    }

    @Override
    public boolean hasKnownSteps() {
        return false;
    }

    @Override
    public boolean hasTimerBeyond(long periodMs) {
        return false;
    }

    @Override
    public void countTimerRuns(long longestPeriodMs) {}

    @Override
    public TimerState runTimer(int runs, long pauseMs) {
        return TimerState.ALL_HAVE_RUN;
    }

    @Override
    public long testDurationMs() {
        return 0;
    }

    @Override
    public int inputRecords() {
        return 1;
    }
}
