package io.tidemark.chaos.internal.numbered;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.numbered.described.Observation.Event;
import io.tidemark.state.TimelineEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The timeline that findings show: the notes of a run, and what has happened in the cluster since it began. Thread-safe. */
final class RunEvents {
    private static final Logger LOG = LoggerFactory.getLogger(RunEvents.class);

    private final Cluster cluster;
    private final long startMs;
    private final List<Event> notes = new CopyOnWriteArrayList<>();

    RunEvents(Cluster cluster) {
        this.cluster = cluster;
        this.startMs = cluster.clock().now().toEpochMilli();
    }

    void note(String text) {
        LOG.debug("{}", text);
        notes.add(new Event(cluster.clock().now().toEpochMilli(), text));
    }

    boolean hasFaultOfCluster() {
        return ofCluster().anyMatch(event -> event.kind() == TimelineEvent.Kind.FAULT);
    }

    /** Returns the notes, and the faults and rebalances of the cluster, in order. */
    List<Event> all() {
        Set<TimelineEvent.Kind> kinds =
                Set.of(TimelineEvent.Kind.FAULT, TimelineEvent.Kind.TRIGGERED, TimelineEvent.Kind.GROUP);
        return Stream.concat(
                        notes.stream(),
                        ofCluster()
                                .filter(event -> kinds.contains(event.kind()))
                                .map(event -> new Event(event.timestampMs(), event.toString())))
                .sorted(Comparator.comparingLong(Event::timestampMs))
                .toList();
    }

    private Stream<TimelineEvent> ofCluster() {
        return cluster.timeline().stream().filter(event -> event.timestampMs() >= startMs);
    }
}
