package io.tidemark.chaos.engine.instances;

import io.tidemark.Cluster;
import io.tidemark.chaos.engine.traffic.Traffic;
import io.tidemark.chaos.engine.traffic.WorkFilter;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.numbered.described.Observation.Event;
import io.tidemark.state.TimelineEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An application behind its gateways, with all that observes and disturbs it. Thread-safe. */
public final class Session implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    public final Cluster cluster;
    public final Gateways gateways;
    public final Traffic traffic;
    public final Instances instances;

    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final long startMs;

    public Session(Cluster cluster, Instances.Setup setup, WorkFilter focus) {
        this.cluster = cluster;
        this.startMs = cluster.clock().now().toEpochMilli();
        this.gateways = new Gateways(cluster);
        this.traffic = new Traffic(gateways, focus);
        this.instances = new Instances(setup, traffic, this::note);
        gateways.intercept(traffic);
    }

    public Instances instances() {
        return instances;
    }

    /** Adds a line to the timeline of events that findings show. */
    public void note(String text) {
        LOG.debug("{}", text);
        events.add(new Event(cluster.clock().now().toEpochMilli(), text));
    }

    /** Returns true if an instance was killed, or the cluster has had a fault. */
    public boolean hasFaults() {
        return instances.kills() > 0
                || cluster.timeline().stream()
                        .anyMatch(event -> event.timestampMs() >= startMs && event.kind() == TimelineEvent.Kind.FAULT);
    }

    /** Returns true if these topics have no open transaction. */
    public boolean isNothingOpen(List<String> topics) {
        return cluster.partitionsNow().stream()
                .filter(partition -> topics.contains(partition.topic()))
                .allMatch(partition -> partition.highWatermark().isPresent()
                        && partition.highWatermark().equals(partition.lastStableOffset()));
    }

    /** Returns the notes, and the faults and rebalances of the cluster, in order. */
    public List<Event> events() {
        Set<TimelineEvent.Kind> kinds =
                Set.of(TimelineEvent.Kind.FAULT, TimelineEvent.Kind.TRIGGERED, TimelineEvent.Kind.GROUP);
        return Stream.concat(
                        events.stream(),
                        cluster.timeline().stream()
                                .filter(event -> event.timestampMs() >= startMs && kinds.contains(event.kind()))
                                .map(event -> new Event(event.timestampMs(), event.toString())))
                .sorted(Comparator.comparingLong(Event::timestampMs))
                .toList();
    }

    @Override
    public void close() {
        gateways.close();
    }
}
