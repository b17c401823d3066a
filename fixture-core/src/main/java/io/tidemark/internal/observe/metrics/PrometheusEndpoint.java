package io.tidemark.internal.observe.metrics;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.internal.support.http.GuardedServer;
import io.tidemark.state.MetricSample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the metrics of a cluster to Prometheus, in its text format and on the loopback address only. Opens no port until
 * it is started. Thread-safe.
 */
public final class PrometheusEndpoint implements AutoCloseable {
    private static final String PATH = "/metrics";
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;

    private final Supplier<List<MetricSample>> samples;
    private @Nullable GuardedServer server;

    public PrometheusEndpoint(Supplier<List<MetricSample>> samples) {
        this.samples = samples;
    }

    /**
     * Starts the endpoint if it does not serve yet, and returns its address.
     *
     * @param port the port, or 0 for a free one
     * @throws IllegalStateException if it already serves at another port
     * @throws UncheckedIOException if the port is in use
     */
    public synchronized URI start(int port) {
        GuardedServer serving = server;
        if (serving == null) {
            try {
                serving = new GuardedServer(
                        "metrics", GuardedServer.LOOPBACK, port, null, Executors::newSingleThreadExecutor);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot serve metrics at port " + port + ": " + e.getMessage(), e);
            }
            serving.start(Map.of(PATH, this::answer), (exchange, reason) -> send(exchange, FORBIDDEN, reason + "\n"));
            server = serving;
        }
        int bound = serving.port();
        if (port != 0 && port != bound) {
            throw new IllegalStateException(
                    "Cannot serve metrics at port " + port + ", because this cluster already serves them at " + bound);
        }
        return URI.create(serving.url() + PATH);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try {
            send(exchange, OK, text(samples.get()));
        } catch (RuntimeException e) {
            // The cluster is closing, or a node did not answer in time.
            send(exchange, UNAVAILABLE, e.getMessage() + "\n");
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        GuardedServer.send(exchange, status, CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the samples in the text format, in which those of one metric have to follow each other. */
    static String text(List<MetricSample> samples) {
        Map<String, List<MetricSample>> byName = samples.stream().collect(Collectors.groupingBy(MetricSample::name));
        StringBuilder text = new StringBuilder();
        for (ServedMetric metric : ServedMetric.values()) {
            String name = metric.metricName();
            List<MetricSample> ofMetric = byName.getOrDefault(name, List.of());
            if (!ofMetric.isEmpty()) {
                text.append("# HELP ").append(name).append(' ').append(metric.help());
                text.append("\n# TYPE ").append(name).append(metric.isCounter() ? " counter\n" : " gauge\n");
                ofMetric.forEach(sample -> text.append(sample).append('\n'));
            }
        }
        return text.toString();
    }

    @Override
    public synchronized void close() {
        GuardedServer serving = server;
        server = null;
        if (serving != null) {
            serving.close();
        }
    }
}
