package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Assertions on many or long values print the difference. */
class ManyValuesIT {
    private final Cluster cluster = Cluster.builder().topic("orders").start();
    private final Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
    private final TopicAssert orders = assertThat(cluster.topic("orders"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void oneWrongValueIn100000IsNamed() {
        String[] values = IntStream.range(0, 100_000).mapToObj(i -> "v" + i).toArray(String[]::new);
        write(values);
        orders.hasRecords(values.length).hasValues(values).containsValues(values);

        values[70_000] = "v5";
        assertFails(() -> orders.hasValues(values), "100000 values\n  missing: [v5]\n  unexpected: [v70000]\n");
        values[5] = "v70000";
        assertFails(() -> orders.hasValuesOfKey("key", values), "another order", "index 5: [v5] instead of [v70000]");
        assertFails(
                () -> orders.hasValuesByKey(Map.of("key", List.of(values), "absent", List.of("v1"))),
                "missing keys: [absent]",
                "keys with other values: [key]",
                "index 5");
        values[90_000] = "wrong";
        assertFails(() -> orders.containsValues(values), "without [wrong]");
        assertFails(() -> orders.doesNotContainValues(values), "v9 and 99989 more]");
        write(Arrays.copyOf(values, 5_000));
        assertFails(orders::hasNoDuplicateValues, "v9 and 4990 more]");
    }

    @Test
    void longValuesShowWhereTheyDiffer() {
        String start = "x".repeat(500_000);
        write(start + "30");

        assertFails(() -> orders.hasValues(start + "40"), "character 500000", "x30] instead of", "x40]");
        assertFails(orders::hasNoRecords, "1 record");
    }

    private void write(String... values) {
        Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>("orders", "key", value)));
        producer.flush();
    }

    private static void assertFails(Runnable assertion, String... parts) {
        String message = catchThrowable(assertion::run).getMessage();
        assertThat(String.valueOf(message).length()).isLessThan(3_000);
        assertThat(message).contains(parts);
    }
}
