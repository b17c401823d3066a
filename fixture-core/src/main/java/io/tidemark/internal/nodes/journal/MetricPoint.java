package io.tidemark.internal.nodes.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The value of a metric that a client has pushed.
 *
 * @param name the name of the metric, followed by its attributes if it has any, for example {@code a.b{topic=orders}}
 * @param value the value
 * @param isIncrement true if the value is what was added since the last push, as for counters
 */
record MetricPoint(String name, double value, boolean isIncrement) {
    private static final long DELTA = 1;

    /** A value without the name of its metric. */
    private record Point(Map<String, String> attributes, double value) {}

    /**
     * Reads a message {@code MetricsData} of OpenTelemetry. Gauges and sums are returned, which are the only types that
     * Kafka's clients send.
     *
     * @throws RuntimeException if the bytes are not such a message
     */
    static List<MetricPoint> of(ByteBuffer metricsData) {
        List<MetricPoint> points = new ArrayList<>();
        ProtobufReader data = new ProtobufReader(metricsData);
        while (data.next()) {
            ProtobufReader resource = data.message();
            while (resource.next()) {
                if (resource.field() == 2) {
                    readScope(resource.message(), points);
                } else {
                    resource.skip();
                }
            }
        }
        return points;
    }

    private static void readScope(ProtobufReader scope, List<MetricPoint> points) {
        while (scope.next()) {
            if (scope.field() == 2) {
                readMetric(scope.message(), points);
            } else {
                scope.skip();
            }
        }
    }

    private static void readMetric(ProtobufReader metric, List<MetricPoint> points) {
        String name = "";
        List<Point> values = new ArrayList<>();
        boolean isIncrement = false;
        while (metric.next()) {
            switch (metric.field()) {
                case 1 -> name = metric.text();
                case 5, 7 -> isIncrement = readPoints(metric.message(), values);
                default -> metric.skip();
            }
        }
        for (Point point : values) {
            String attributes =
                    point.attributes().isEmpty() ? "" : point.attributes().toString();
            points.add(new MetricPoint(name + attributes, point.value(), isIncrement));
        }
    }

    /** Reads the points of a gauge or a sum. Returns true if it is a sum with increments. */
    private static boolean readPoints(ProtobufReader type, List<Point> values) {
        boolean isIncrement = false;
        while (type.next()) {
            switch (type.field()) {
                case 1 -> values.add(point(type.message()));
                case 2 -> isIncrement = type.varint() == DELTA;
                default -> type.skip();
            }
        }
        return isIncrement;
    }

    private static Point point(ProtobufReader in) {
        Map<String, String> attributes = new TreeMap<>();
        double value = 0;
        while (in.next()) {
            switch (in.field()) {
                case 4 -> value = Double.longBitsToDouble(in.fixed64());
                case 6 -> value = in.fixed64();
                case 7 -> addAttribute(in.message(), attributes);
                default -> in.skip();
            }
        }
        return new Point(attributes, value);
    }

    private static void addAttribute(ProtobufReader attribute, Map<String, String> attributes) {
        String key = "";
        String value = "";
        while (attribute.next()) {
            if (attribute.field() == 1) {
                key = attribute.text();
            } else {
                ProtobufReader any = attribute.message();
                while (any.next()) {
                    if (any.field() == 1) {
                        value = any.text();
                    } else {
                        any.skip();
                    }
                }
            }
        }
        attributes.put(key, value);
    }
}
