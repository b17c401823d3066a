package io.tidemark.broker.metrics;

import io.tidemark.broker.types.Metric;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the answered requests of one kind by version, and their durations. */
public final class RequestCounter {
    private static final String DOMAIN = "kafka.network";
    private static final String TYPE = "RequestMetrics";
    private static final int USUAL_VERSIONS = 20;

    private final String request;
    private final @Nullable RequestCounter all;
    private final Durations durations = new Durations();
    private final Durations localDurations = new Durations();
    private long[] byVersion = new long[USUAL_VERSIONS];

    /**
     * @param request the name of the requests
     * @param all counts the same requests together with others, or null
     */
    RequestCounter(String request, @Nullable RequestCounter all) {
        this.request = request;
        this.all = all;
    }

    /**
     * Counts a request that was answered.
     *
     * @param localMs the part of the duration in which this node worked on the request or waited for its own disk
     */
    public void onAnswered(short version, long durationMs, long localMs) {
        if (version >= byVersion.length) {
            byVersion = Arrays.copyOf(byVersion, version + 1);
        }
        byVersion[version]++;
        durations.add(durationMs);
        localDurations.add(localMs);
        if (all != null) {
            all.onAnswered(version, durationMs, localMs);
        }
    }

    void addTo(List<Metric> metrics) {
        if (durations.count() == 0) {
            return;
        }
        for (int version = 0; version < byVersion.length; version++) {
            if (byVersion[version] > 0) {
                Map<String, String> tags = new LinkedHashMap<>();
                tags.put("request", request);
                tags.put("version", String.valueOf(version));
                metrics.add(Metric.counter(DOMAIN, TYPE, "RequestsPerSec", tags, byVersion[version]));
            }
        }
        metrics.add(new Metric(
                DOMAIN, TYPE, "TotalTimeMs", Collections.singletonMap("request", request), durations.values()));
        metrics.add(new Metric(
                DOMAIN, TYPE, "LocalTimeMs", Collections.singletonMap("request", request), localDurations.values()));
    }
}
