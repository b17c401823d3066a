package io.tidemark.internal.nodes.journal;

import io.tidemark.internal.support.protobuf.ProtobufField;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The value of a metric that a client has pushed.
 *
 * @param name the name of the metric, followed by its attributes if it has any, for example {@code a.b{topic=orders}}
 * @param value the value
 * @param isIncrement true if the value is what was added since the last push, as for counters
 */
record MetricPoint(String name, double value, boolean isIncrement) {
    private static final long DELTA = 1;

    /**
     * Reads a message {@code MetricsData} of OpenTelemetry. Gauges and sums are returned, which are the only types that
     * Kafka's clients send.
     *
     * @throws IllegalArgumentException if the bytes are not such a message
     */
    static List<MetricPoint> of(ByteBuffer metricsData) {
        List<MetricPoint> points = new ArrayList<>();
        for (ProtobufField resource : fields(metricsData, 1)) {
            for (ProtobufField scope : fields(resource.content(), 2)) {
                fields(scope.content(), 2).forEach(metric -> readMetric(metric.content(), points));
            }
        }
        return points;
    }

    private static void readMetric(ByteBuffer metric, List<MetricPoint> points) {
        String name = text(metric, 1);
        for (ProtobufField gaugeOrSum : fields(metric, 5, 7)) {
            boolean isIncrement =
                    fields(gaugeOrSum.content(), 2).stream().anyMatch(temporality -> temporality.value() == DELTA);
            for (ProtobufField point : fields(gaugeOrSum.content(), 1)) {
                points.add(new MetricPoint(name + attributes(point.content()), valueOf(point.content()), isIncrement));
            }
        }
    }

    private static double valueOf(ByteBuffer point) {
        double value = 0;
        for (ProtobufField field : fields(point, 4, 6)) {
            value = field.number() == 4 ? Double.longBitsToDouble(field.value()) : (double) field.value();
        }
        return value;
    }

    private static String attributes(ByteBuffer point) {
        Map<String, String> attributes = new TreeMap<>();
        for (ProtobufField attribute : fields(point, 7)) {
            String value = "";
            for (ProtobufField any : fields(attribute.content(), 2)) {
                value = text(any.content(), 1);
            }
            attributes.put(text(attribute.content(), 1), value);
        }
        return attributes.isEmpty() ? "" : attributes.toString();
    }

    /** Returns the text in a field; empty if the field is missing. */
    private static String text(ByteBuffer message, int number) {
        List<ProtobufField> found = fields(message, number);
        return found.isEmpty() ? "" : new String(found.getLast().bytes(), StandardCharsets.UTF_8);
    }

    /** Returns the fields that have one of the numbers. */
    private static List<ProtobufField> fields(ByteBuffer message, int... numbers) {
        return ProtobufField.parse(message)
                .orElseThrow(() -> new IllegalArgumentException("The bytes are not a Protocol Buffers message"))
                .stream()
                .filter(field -> IntStream.of(numbers).anyMatch(number -> number == field.number()))
                .toList();
    }
}
