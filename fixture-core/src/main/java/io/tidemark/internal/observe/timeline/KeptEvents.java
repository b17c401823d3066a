package io.tidemark.internal.observe.timeline;

import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects a timeline in bounded memory. The most frequent kinds of events lose their oldest, first those that a later
 * event outdates. The events of the {@link FaultLog} are never cut here. A warning says what is missing. Not thread-safe.
 */
final class KeptEvents {
    private static final String SUBJECT = "timeline";
    private static final int MOST = 5_000;
    private static final Comparator<TimelineEvent> BY_TIME = Comparator.comparingLong(TimelineEvent::timestampMs);

    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    private final Map<Kind, Long> missing = new EnumMap<>(Kind.class);
    private final List<String> warnings = new ArrayList<>();
    private List<TimelineEvent> events = new ArrayList<>();
    private int added;

    void add(TimelineEvent event) {
        events.add(event);
        Kind kind = event.kind();
        if (kind != Kind.FAULT && kind != Kind.TRIGGERED && kind != Kind.WARNING) {
            counts.merge(kind, 1, Integer::sum);
        }
        if (++added % (4 * MOST) == 0) {
            cut();
        }
    }

    /** Counts events that are no longer there. */
    void lacks(Kind kind, long count) {
        if (count > 0) {
            missing.merge(kind, count, Long::sum);
        }
    }

    /** Runs the reader of a log. A damaged log must not hide the others. */
    void read(String log, Runnable reader) {
        try {
            reader.run();
        } catch (RuntimeException e) {
            warnings.add("lacks events of " + log + ": " + e);
        }
    }

    /** Returns the events in chronological order, and then the warnings about what is missing. */
    List<TimelineEvent> toList() {
        cut();
        List<TimelineEvent> all = new ArrayList<>(events);
        long endMs = all.isEmpty() ? 0 : all.getLast().timestampMs();
        warnings.forEach(text -> all.add(new TimelineEvent(endMs, Kind.WARNING, SUBJECT, text, Mark.GAP)));
        if (!missing.isEmpty()) {
            String kinds = missing.entrySet().stream()
                    .map(kind -> kind.getValue() + " " + kind.getKey())
                    .collect(Collectors.joining(", "));
            all.add(new TimelineEvent(
                    endMs, Kind.WARNING, SUBJECT, "was cut, and lacks older events: " + kinds, Mark.GAP));
        }
        return List.copyOf(all);
    }

    private void cut() {
        events.sort(BY_TIME);
        int limit = limitOfEachKind();
        if (limit < Integer.MAX_VALUE) {
            Map<List<Object>, Integer> newest = new HashMap<>();
            for (int i = 0; i < events.size(); i++) {
                newest.put(keyOf(events.get(i)), i);
            }
            removeOldest(limit, new HashSet<>(newest.values()));
            removeOldest(limit, Set.of());
        }
    }

    /** Each kind has an equal share, and leaves to the others what it does not use. */
    private int limitOfEachKind() {
        int room = MOST;
        int kinds = counts.size();
        for (int count : counts.values().stream().sorted().toList()) {
            if (count > room / kinds) {
                return room / kinds;
            }
            room -= count;
            kinds--;
        }
        return Integer.MAX_VALUE;
    }

    /** The first event always stays: the times of the evidence and of recordings count from it. */
    private void removeOldest(int limit, Set<Integer> spared) {
        List<TimelineEvent> kept = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            Kind kind = events.get(i).kind();
            if (i == 0 || spared.contains(i) || counts.getOrDefault(kind, 0) <= limit) {
                kept.add(events.get(i));
            } else {
                counts.merge(kind, -1, Integer::sum);
                lacks(kind, 1);
            }
        }
        events = kept;
    }

    /** An event outdates the earlier ones with the same key. */
    private static List<Object> keyOf(TimelineEvent event) {
        Object detail = event.kind() == Kind.TOPIC ? event.detail() : "";
        if (event.detail() instanceof EventDetail.Offset offset) {
            detail = offset.partition();
        } else if (event.detail() instanceof EventDetail.Config config) {
            detail = config.name();
        }
        return List.of(event.kind(), event.subject(), detail);
    }
}
