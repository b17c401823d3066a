package io.tidemark.timeline;

import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records when and where faults were triggered: the first three times of each fault in full, and of the others the
 * number and the last. Not thread-safe.
 */
final class TriggeredFaults {
    private static final int MOST_TOLD = 3;
    private static final int MOST_FAULTS = 300;

    private final Map<Object, Occurrences> faults = new LinkedHashMap<>();
    private long dropped;

    /** The occurrences of one fault. */
    private static final class Occurrences {
        final List<TimelineEvent> told = new ArrayList<>();
        long more;
        TimelineEvent last = new TimelineEvent(0, Kind.TRIGGERED, "", "");
    }

    void add(long timestampMs, Object fault, String place, String text) {
        Occurrences occurrences = faults.get(fault);
        if (occurrences == null) {
            if (faults.size() == MOST_FAULTS) {
                Iterator<Occurrences> all = faults.values().iterator();
                Occurrences oldest = all.next();
                dropped += oldest.told.size() + oldest.more;
                all.remove();
            }
            occurrences = new Occurrences();
            faults.put(fault, occurrences);
        }
        TimelineEvent event = new TimelineEvent(timestampMs, Kind.TRIGGERED, place, fault + " triggered by " + text);
        if (occurrences.told.size() < MOST_TOLD) {
            occurrences.told.add(event);
        } else {
            occurrences.more++;
            occurrences.last = event;
        }
    }

    /** Returns how often the faults were triggered that are no longer kept. */
    long dropped() {
        return dropped;
    }

    List<TimelineEvent> events() {
        List<TimelineEvent> all = new ArrayList<>();
        for (Occurrences occurrences : faults.values()) {
            all.addAll(occurrences.told);
            TimelineEvent last = occurrences.last;
            if (occurrences.more == 1) {
                all.add(last);
            } else if (occurrences.more > 1) {
                all.add(new TimelineEvent(
                        last.timestampMs(),
                        Kind.TRIGGERED,
                        last.subject(),
                        last.text() + ", the last of " + occurrences.more + " more"));
            }
        }
        return all;
    }
}
