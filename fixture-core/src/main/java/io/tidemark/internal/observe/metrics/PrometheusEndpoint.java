package io.tidemark.internal.observe.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.internal.support.http.HttpGuard;
import io.tidemark.internal.support.http.HttpPorts;
import io.tidemark.state.MetricSample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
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
    private static final int UNAVAILABLE = 503;

    private final Supplier<List<MetricSample>> samples;
    private @Nullable HttpServer server;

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
        HttpServer serving = server;
        if (serving == null) {
            try {
                InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port);
                serving = HttpPorts.bind(HttpServer.create(), address);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot serve metrics at port " + port + ": " + e.getMessage(), e);
            }
            HttpGuard guard = new HttpGuard();
            serving.createContext(PATH, exchange -> answer(exchange, guard.refusal(exchange)));
            serving.start();
            server = serving;
        }
        int bound = serving.getAddress().getPort();
        if (port != 0 && port != bound) {
            throw new IllegalStateException(
                    "Cannot serve metrics at port " + port + ", because this cluster already serves them at " + bound);
        }
        return URI.create("http://127.0.0.1:" + bound + PATH);
    }

    private void answer(HttpExchange exchange, @Nullable String refusal) throws IOException {
        int status = refusal == null ? OK : HttpGuard.FORBIDDEN;
        String text;
        try {
            text = refusal == null ? text(samples.get()) : refusal + "\n";
        } catch (RuntimeException e) {
            // The cluster is closing, or a node did not answer in time.
            status = UNAVAILABLE;
            text = e.getMessage() + "\n";
        }
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", CONTENT_TYPE);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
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
        HttpServer serving = server;
        server = null;
        if (serving != null) {
            serving.stop(0);
        }
    }
}
