package io.tidemark.internal.nodes.journal;

import io.tidemark.state.ReplicaHistory.Moment;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the history of a replica in bounded memory. Only the last state in each interval is kept. The interval
 * doubles whenever there are too many states, so the history always covers the whole time. Changes of leadership and
 * truncations are always kept.
 */
final class ReplicaTrack {
    private static final int MOST = 400;

    private List<Moment> moments = new ArrayList<>();
    private long intervalMs = 1;

    synchronized void add(Moment moment) {
        keep(moment);
        while (moments.size() > MOST) {
            thinOut();
        }
    }

    private void keep(Moment moment) {
        if (!moments.isEmpty()) {
            Moment last = moments.getLast();
            boolean isTurn = moment.leads() != last.leads() || moment.logEndOffset() < last.logEndOffset();
            if (!isTurn && moment.timestampMs() / intervalMs == last.timestampMs() / intervalMs) {
                moments.set(moments.size() - 1, moment);
                return;
            }
        }
        moments.add(moment);
    }

    /**
     * Reduces the states to about half. If that fails because most are changes of leadership or truncations, removes
     * the oldest half.
     */
    private void thinOut() {
        intervalMs *= 2;
        List<Moment> all = moments;
        moments = new ArrayList<>();
        all.forEach(this::keep);
        if (moments.size() > MOST * 3 / 4) {
            moments = new ArrayList<>(moments.subList(moments.size() - MOST / 2, moments.size()));
        }
    }

    synchronized List<Moment> moments() {
        return List.copyOf(moments);
    }
}
