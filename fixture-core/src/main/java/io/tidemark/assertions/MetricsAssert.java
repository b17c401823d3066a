package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterMetrics;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.observe.metrics.AlertCondition;
import io.tidemark.state.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on the metrics of a cluster: whether an alert on them would fire now or, after {@link #eventually()}, soon.
 * An expression is that of an alert of Prometheus which compares current values with a number. The values may be combined
 * with {@code sum}, {@code min}, {@code max}, {@code avg} or {@code count}.
 *
 * <pre>{@code
 * // passes soon after a broker with replicas was killed
 * assertThat(cluster.metrics())
 *         .eventually()
 *         .fires("kafka_server_replicamanager_underreplicatedpartitions > 0");
 *
 * // fails while the group has more than 100 records to read
 * assertThat(cluster.metrics()).doesNotFire("sum(kafka_consumergroup_lag{consumergroup=\"billing\"}) > 100");
 * }</pre>
 */
@ApiStatus.Stable
public final class MetricsAssert extends WaitingAssert<MetricsAssert, ClusterMetrics> {
    /** Every check reads all metrics of all nodes. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    MetricsAssert(ClusterMetrics metrics, @Nullable Patience patience) {
        super(metrics, MetricsAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.cluster();
    }

    @Override
    MetricsAssert waiting(@Nullable Patience patience) {
        return new MetricsAssert(actual, patience == null ? null : patience.every(POLL_INTERVAL));
    }

    /**
     * Verifies that an alert with this expression would fire. While one of three nodes is down, {@code fires("up < 1")}
     * and {@code fires("sum(up) == 2")} pass, and {@code fires("sum(up) < 2")} fails.
     *
     * @throws IllegalArgumentException if the expression is none of the supported ones, or if no metric has its name
     */
    public MetricsAssert fires(String expression) {
        AlertCondition alert = parsed(expression);
        return check(alert, expression, "firing", values -> values.stream().anyMatch(alert::holdsFor));
    }

    /**
     * Verifies that an alert with this expression would not fire. While all nodes run, {@code doesNotFire("up < 1")}
     * passes. Fails if there is no sample at all, because the check would then show nothing.
     *
     * @throws IllegalArgumentException if the expression is none of the supported ones, or if no metric has its name
     */
    public MetricsAssert doesNotFire(String expression) {
        AlertCondition alert = parsed(expression);
        return check(
                alert,
                expression,
                "not firing",
                values -> !values.isEmpty() && values.stream().noneMatch(alert::holdsFor));
    }

    /** A refused expression throws, so the wait before it does not count as unused. */
    private AlertCondition parsed(String expression) {
        onUse.run();
        return AlertCondition.parse(expression);
    }

    private MetricsAssert check(
            AlertCondition alert, String expression, String expected, Predicate<List<MetricSample>> isMet) {
        isNotNull();
        require(Capability.METRICS);
        return check(
                new Subject<>(
                        "the cluster",
                        "metric",
                        actual.cluster(),
                        () -> Optional.of(new Values(alert.values(actual.samples(alert.selector())), alert)),
                        Absence.UNEXPLAINED,
                        seen -> null),
                new Expectation<>(
                        "the alert [" + expression + "]",
                        expected,
                        seen -> isMet.test(seen.values()) ? new Met() : new NotYet(seen.verdict())));
    }

    /** The values that an alert compares. */
    private record Values(List<MetricSample> values, AlertCondition alert) {
        String verdict() {
            if (values.isEmpty()) {
                return "without any value";
            }
            return values.stream().anyMatch(alert::holdsFor) ? "firing" : "not firing";
        }

        @Override
        public String toString() {
            return values.stream().map(MetricSample::toString).collect(Collectors.joining("\n"));
        }
    }
}
