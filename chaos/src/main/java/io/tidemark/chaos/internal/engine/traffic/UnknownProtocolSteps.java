package io.tidemark.chaos.internal.engine.traffic;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides which requests in an unknown protocol are steps. They are told apart by their number after a fetch, up to the
 * number that one record takes. Later ones repeat these for the next records. Thread-safe.
 */
public final class UnknownProtocolSteps {
    /** So many are steps in any case, since some work may follow the commit. */
    private static final int LEAST_STEPS = 8;

    private final Map<String, Integer> lengths = new HashMap<>();
    private boolean isMeasuring;

    /** Returns true if a request in an unknown protocol was seen. */
    public synchronized boolean isNeeded() {
        return !lengths.isEmpty();
    }

    /** Begins or ends the time in which the application gets a single record. */
    public synchronized void measure(boolean isOn) {
        isMeasuring = isOn;
    }

    synchronized boolean isMeasuring() {
        return isMeasuring;
    }

    /** @param isForSingleRecord true between the fetch and the commit of the single record */
    synchronized boolean isStep(String service, int number, boolean isForSingleRecord) {
        return number
                <= Math.max(
                        LEAST_STEPS, lengths.merge(service, isMeasuring && isForSingleRecord ? number : 0, Math::max));
    }

    /** Returns true if a step has its number only for a single record. In a batch, a COMMIT would come later. */
    public synchronized boolean needsSingleRecord(WorkCycle cycle, Step step) {
        return step.isToService()
                && cycle.steps().stream()
                        .filter(other -> other.target().equals(step.target()))
                        .limit(lengths.getOrDefault(step.target(), 0))
                        .anyMatch(step::equals);
    }
}
