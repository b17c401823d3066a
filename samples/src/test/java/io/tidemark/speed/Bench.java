package io.tidemark.speed;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Times the features of a series at one size. A feature and its plain client take turns, and each gets its median. */
final class Bench {
    private static final int MOST_ROUNDS = 9;
    /** No further round of a feature begins after this time. */
    private static final long ROUNDS_NANOS = 1_000_000_000L;

    private final Series series;
    private final int size;
    private final List<Timing> timings = new ArrayList<>();

    interface Job {
        void run() throws Exception;
    }

    Bench(Series series, int size) {
        this.series = series;
        this.size = size;
    }

    int size() {
        return size;
    }

    BackendType backend() {
        return series.backend();
    }

    /** Returns a builder with the backend of the series. */
    Cluster.Builder cluster() {
        return Cluster.builder().backend(series.backend());
    }

    List<Timing> timings() {
        return timings;
    }

    /** Times an assertion or a wait. In the JVM, it aims at half the time of the plain client. */
    void assertion(String feature, Job tidemark, Job byHand) throws Exception {
        assertion(feature, () -> {}, tidemark, byHand);
    }

    /** @param prepare runs before each of the two jobs, and is not timed */
    void assertion(String feature, Job prepare, Job tidemark, Job byHand) throws Exception {
        time(feature, prepare, tidemark, byHand, series.backend() == BackendType.IN_JVM ? 0.5 : Double.NaN);
    }

    /** Times a fault or another action, which aims at the time of the plain client. */
    void action(String feature, Job prepare, Job tidemark, Job byHand) throws Exception {
        time(feature, prepare, tidemark, byHand, 1);
    }

    /** Times a feature that no plain client can replace. Only its growth has an aim. */
    void alone(String feature, Job tidemark) throws Exception {
        alone(feature, () -> {}, tidemark);
    }

    void alone(String feature, Job prepare, Job tidemark) throws Exception {
        time(feature, prepare, tidemark, null, Double.NaN);
    }

    private void time(String feature, Job prepare, Job tidemark, @Nullable Job byHand, double mostRatio)
            throws Exception {
        if (!feature.matches(System.getProperty("bench.features", ".*"))) {
            return;
        }
        List<Double> own = new ArrayList<>();
        List<Double> plain = new ArrayList<>();
        long began = System.nanoTime();
        do {
            own.add(millisOf(prepare, tidemark));
            plain.add(byHand == null ? Double.NaN : millisOf(prepare, byHand));
        } while (own.size() < MOST_ROUNDS && System.nanoTime() - began < ROUNDS_NANOS);
        Timing timing = new Timing(feature, size, median(own), median(plain), mostRatio);
        timings.add(timing);
        System.out.printf(
                Locale.ROOT,
                "%-32s %9d  %-44s %9.1f ms%s%n",
                series.name(),
                size,
                feature,
                timing.ms(),
                byHand == null ? "" : String.format(Locale.ROOT, ", by hand %.1f ms", timing.byHandMs()));
    }

    private static double millisOf(Job prepare, Job job) throws Exception {
        prepare.run();
        long began = System.nanoTime();
        job.run();
        return (System.nanoTime() - began) / 1e6;
    }

    private static double median(List<Double> values) {
        Collections.sort(values);
        return (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
    }
}
