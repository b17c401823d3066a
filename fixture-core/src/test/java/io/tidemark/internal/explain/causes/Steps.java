package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.internal.nodes.account.Mismatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.awaitility.Awaitility;

/** What the scenarios do with their clients. Only {@link #expect} throws an {@link AssertionError}. */
final class Steps {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private Steps() {}

    static ProducerRecord<String, String> order(String value) {
        return new ProducerRecord<>("orders", value);
    }

    static void send(Producer<String, String> producer, String value) throws Exception {
        producer.send(order(value)).get();
    }

    /** Waits for the result, and ignores it as a careless application does. */
    static void sendAndForget(Producer<String, String> producer, ProducerRecord<String, String> record) {
        Future<?> result = producer.send(record);
        await("the result of the send", result::isDone);
    }

    static List<String> poll(Consumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(record.value()));
        return values;
    }

    static List<String> pollUntil(Consumer<String, String> consumer, String alias, BooleanSupplier condition) {
        List<String> values = new ArrayList<>();
        await(alias, () -> {
            values.addAll(poll(consumer));
            return condition.getAsBoolean();
        });
        return values;
    }

    static List<String> read(Consumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        await(count + " records", () -> {
            values.addAll(poll(consumer));
            return values.size() >= count;
        });
        return values;
    }

    /** Tells how far a client has got, without a request that the cluster would see. */
    static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> ((Number) metric.metricValue()).doubleValue())
                .max()
                .orElse(0);
    }

    static void await(String alias, Callable<Boolean> condition) {
        Awaitility.await(alias)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(PATIENCE)
                .until(condition);
    }

    static void expect(int count, List<?> records) {
        if (records.size() != count) {
            throw new WrongCount(count, records.size());
        }
    }

    /** The failure of a scenario. */
    static final class WrongCount extends AssertionError {
        private static final long serialVersionUID = 1L;
        private final int expected;
        private final int actual;

        WrongCount(int expected, int actual) {
            super("expected " + expected + (expected == 1 ? " record" : " records") + " but got " + actual);
            this.expected = expected;
            this.actual = actual;
        }

        /** Returns the same failure from an assertion of Tidemark, with numbers in its message that say the opposite. */
        AssertionError withNumericValues(Cluster cluster) {
            return FailedAssertions.note(
                    cluster,
                    new AssertionError("expected: <" + actual + "> but was: <" + expected + ">"),
                    new Mismatch.Values(
                            "",
                            actual,
                            Collections.nCopies(Math.max(0, expected - actual), "30"),
                            Collections.nCopies(Math.max(0, actual - expected), "40")),
                    false);
        }
    }
}
