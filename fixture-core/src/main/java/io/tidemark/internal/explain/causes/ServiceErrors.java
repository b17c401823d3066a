package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** What the services and frameworks beside a cluster know of a failure, for example the exception of a task of Kafka Connect. Thread-safe. */
public final class ServiceErrors {
    private final List<Supplier<List<Report>>> sources = new CopyOnWriteArrayList<>();

    /** A sentence about something that has stopped a service's work, or that may have. */
    public record Report(Cause.Weight weight, String text) {}

    public static ServiceErrors of(Cluster cluster) {
        return ClusterInternals.attached(cluster, ServiceErrors.class, ServiceErrors::new);
    }

    /** @param source is asked only after a failure, and must not wait for brokers that are down */
    public void add(Supplier<List<Report>> source) {
        sources.add(source);
    }

    public List<Report> now() {
        return sources.stream().flatMap(source -> source.get().stream()).toList();
    }
}
