package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.RunningTests;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.speed.Bench.Job;
import io.tidemark.speed.Orders.Order;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The assertions on the records of a topic. The plain job beside a failing one only finds that it fails, and explains nothing. */
final class ClaimSeries {
    private static final String GROUP = "records of a topic";
    private static final String TOPIC = "orders";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Bench bench;
    private final Cluster cluster;
    private final TopicAssert orders;

    private interface Script {
        void run(ClaimSeries series, int size) throws Exception;
    }

    private ClaimSeries(Bench bench, Cluster cluster) {
        this.bench = bench;
        this.cluster = cluster;
        this.orders = assertThat(cluster.topic(TOPIC));
    }

    static List<Series> all() {
        Series partitions =
                Series.growing(GROUP, "partitions", 10, bench -> run(bench, bench.size(), ClaimSeries::partitions));
        return List.of(
                Series.growing(GROUP, "records", 5_000, bench -> run(bench, 3, ClaimSeries::records)),
                Series.growing(GROUP, "megabytes", 5, bench -> run(bench, 3, ClaimSeries::megabytes)),
                Series.growing(GROUP, "expected values", 800, bench -> run(bench, 3, ClaimSeries::expectedValues)),
                Series.growing(GROUP, "transactions", 10, bench -> run(bench, 1, ClaimSeries::transactions)),
                Series.growing(GROUP, "awaited records", 1_000, bench -> run(bench, 1, ClaimSeries::awaitedRecords)),
                Series.flat(GROUP, "old records", 5_000, bench -> run(bench, 3, ClaimSeries::oldRecords)),
                partitions,
                partitions.inProcesses());
    }

    private static void run(Bench bench, int partitions, Script script) throws Exception {
        try (Cluster cluster = bench.cluster()
                .topic(TOPIC, topic -> topic.partitions(partitions))
                .start()) {
            script.run(new ClaimSeries(bench, cluster), bench.size());
        }
    }

    private void records(int size) throws Exception {
        Orders.write(cluster, TOPIC, 0, size, 0);
        streams(size, 0);
        String absent = Orders.value(size, 0);
        String newest = Orders.key(size - 1);
        bench.assertion("hasEachKeyInOnePartition", orders::hasEachKeyInOnePartition, () -> {
            Map<String, Integer> places = new HashMap<>();
            finds(0, record -> places.computeIfAbsent(record.key(), key -> record.partition()) != record.partition())
                    .run();
        });
        bench.assertion(
                "withHeader.hasNoRecords",
                () -> orders.withHeader("type", "Cancelled").hasNoRecords(),
                finds(0, record -> record.headers().lastHeader("type") != null));
        bench.assertion(
                "records.anySatisfy",
                () -> orders.records(String.class, Order.class)
                        .anySatisfy(order -> assertThat(order.value().id()).isEqualTo(newest)),
                finds(1, record -> read(record.value(), Order.class).id().equals(newest)));
        bench.assertion(
                "hasValues fails",
                fails(() -> orders.hasValues(absent)),
                finds(0, record -> record.value().equals(absent)));
        bench.assertion(
                "jsonValues.contains fails", fails(() -> orders.jsonValues().contains(absent)), findsJson(0, absent));
    }

    private void megabytes(int size) throws Exception {
        Orders.write(cluster, TOPIC, 0, 100 * size, 9_900);
        streams(100 * size, 9_900);
    }

    private void streams(int count, int padding) throws Exception {
        String key = Orders.key(count - 1);
        String last = Orders.value(count - 1, padding);
        bench.assertion("hasRecords", () -> orders.hasRecords(count), finds(count, record -> true));
        bench.assertion(
                "containsValues",
                () -> orders.containsValues(last),
                finds(1, record -> record.value().equals(last)));
        bench.assertion(
                "hasValuesOfKey",
                () -> orders.hasValuesOfKey(key, last),
                finds(1, record -> record.key().equals(key) && record.value().equals(last)));
        bench.assertion(
                "withKey.hasValues",
                () -> orders.withKey(key).hasValues(last),
                finds(1, record -> record.key().equals(key) && record.value().equals(last)));
        bench.assertion("jsonValues.contains", () -> orders.jsonValues().contains(last), findsJson(1, last));
        if (padding > 0) {
            // A set of these values does not fit into the heap.
            bench.alone("hasNoDuplicateValues", orders::hasNoDuplicateValues);
        } else {
            bench.assertion("hasNoDuplicateValues", orders::hasNoDuplicateValues, () -> {
                Set<String> seen = new HashSet<>();
                finds(count, record -> seen.add(record.value())).run();
            });
        }
    }

    private void expectedValues(int size) throws Exception {
        Orders.write(cluster, TOPIC, 0, size, 0);
        String[] values = IntStream.range(0, size)
                .mapToObj(number -> Orders.value(number, 0))
                .toArray(String[]::new);
        Map<String, List<String>> byKey = new HashMap<>();
        IntStream.range(0, size).forEach(number -> byKey.put(Orders.key(number), List.of(values[number])));
        bench.assertion("hasValues", () -> orders.hasValues(values), findsExactly(values, value -> value));
        bench.assertion(
                "jsonValues.containsExactlyInAnyOrder",
                () -> orders.jsonValues().containsExactlyInAnyOrder(values),
                findsExactly(values, value -> read(value, JsonNode.class)));
        Order[] typed = Stream.of(values).map(value -> read(value, Order.class)).toArray(Order[]::new);
        bench.assertion(
                "records.hasValues",
                () -> orders.records(String.class, Order.class).hasValues(typed),
                findsExactly(values, value -> read(value, Order.class)));
        bench.assertion(
                "records.satisfy",
                () -> orders.records(String.class, Order.class).satisfy(all -> all.hasSize(size)),
                () -> {
                    List<Order> all = new ArrayList<>();
                    finds(size, record -> all.add(read(record.value(), Order.class)))
                            .run();
                });
        bench.assertion(
                "hasValuesByKey",
                () -> orders.hasValuesByKey(byKey),
                () -> assertThat(hasByKey(byKey)).isTrue());
        byKey.put(Orders.key(0), List.of("other"));
        bench.assertion(
                "hasValuesByKey fails",
                fails(() -> orders.hasValuesByKey(byKey)),
                () -> assertThat(hasByKey(byKey)).isFalse());
    }

    private boolean hasByKey(Map<String, List<String>> expected) {
        Map<String, List<String>> found = new HashMap<>();
        Orders.read(
                cluster,
                TOPIC,
                record -> found.computeIfAbsent(record.key(), key -> new ArrayList<>())
                        .add(record.value()));
        return found.equals(expected);
    }

    private void partitions(int size) throws Exception {
        Orders.write(cluster, TOPIC, 0, 10 * size, 0);
        String first = Orders.value(0, 0);
        bench.assertion("hasRecords", () -> orders.hasRecords(10 * size), finds(10 * size, record -> true));
        bench.assertion("jsonValues.contains", () -> orders.jsonValues().contains(first), findsJson(1, first));
        bench.assertion(
                "hasRecords fails", fails(() -> orders.hasRecords(10 * size + 1)), finds(10 * size, record -> true));
    }

    /** Every second transaction is aborted, and one more stays open. */
    private void transactions(int size) throws Exception {
        for (int number = 0; number <= 2 * size; number++) {
            String[] values = IntStream.range(20 * number, 20 * number + 20)
                    .mapToObj(one -> Orders.value(one, 0))
                    .toArray(String[]::new);
            OpenTransaction open = cluster.transactions().open("shop", cluster.partition(TOPIC, 0), values);
            if (number < size) {
                open.commit();
            } else if (number < 2 * size) {
                open.abort();
            }
        }
        String aborted = Orders.value(20 * size, 0);
        bench.assertion(
                "readCommitted.hasRecords",
                () -> orders.readCommitted().hasRecords(20 * size),
                finds(20 * size, record -> true));
        bench.assertion(
                "doesNotContainValues",
                () -> orders.doesNotContainValues(aborted),
                finds(0, record -> record.value().equals(aborted)));
        bench.assertion(
                "jsonValues.doesNotContain", () -> orders.jsonValues().doesNotContain(aborted), findsJson(0, aborted));
    }

    /** Both jobs wait for a producer, so neither can be faster than that. */
    private void awaitedRecords(int size) throws Exception {
        String last = Orders.value(size - 1, 0);
        String[] topic = {TOPIC};
        Function<Runnable, Job> whileWriting = wait -> () -> {
            CompletableFuture<Void> writing =
                    CompletableFuture.runAsync(() -> Orders.write(cluster, topic[0], 0, size, 0));
            wait.run();
            writing.join();
        };
        bench.action(
                "eventually.containsValues",
                () -> topic[0] = cluster.createTopic(spec -> {}),
                whileWriting.apply(
                        () -> assertThat(cluster.topic(topic[0])).eventually().containsValues(last)),
                whileWriting.apply(() -> {
                    try (var consumer =
                            cluster.clients().consumer(String.class, String.class, Map.of("fetch.max.wait.ms", "10"))) {
                        consumer.assign(List.of(new TopicPartition(topic[0], 0)));
                        consumer.seekToBeginning(List.of());
                        for (boolean isFound = false; !isFound; ) {
                            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(20))) {
                                isFound |= record.value().equals(last);
                            }
                        }
                    }
                }));
    }

    @SuppressWarnings("try") // The announcement of a test is only closed.
    private void oldRecords(int size) throws Exception {
        Orders.write(cluster, TOPIC, 0, size, 0);
        try (AutoCloseable test = RunningTests.of(cluster).begin("benchmark")) {
            Orders.write(cluster, TOPIC, size, size + 1, 0);
            TopicAssert later = orders.sinceTestBegan();
            String value = Orders.value(size, 0);
            bench.alone("sinceTestBegan.hasValues", () -> later.hasValues(value));
            bench.alone("sinceTestBegan.jsonValues", () -> later.jsonValues().containsExactlyInAnyOrder(value));
            bench.alone(
                    "sinceTestBegan.records",
                    () -> later.records(String.class, Order.class).satisfy(all -> all.hasSize(1)));
            bench.alone(
                    "sinceTestBegan.throughout",
                    () -> later.throughout(Duration.ofMillis(20)).hasRecords(1));
        }
    }

    /** Returns a plain job that reads the topic, and expects so many records to pass a test. */
    private Job finds(int expected, Predicate<ConsumerRecord<String, String>> test) {
        return () -> {
            AtomicInteger count = new AtomicInteger();
            Orders.read(cluster, TOPIC, record -> count.setPlain(count.getPlain() + (test.test(record) ? 1 : 0)));
            assertThat(count).hasValue(expected);
        };
    }

    private Job findsJson(int expected, String json) {
        JsonNode wanted = read(json, JsonNode.class);
        return finds(expected, record -> read(record.value(), JsonNode.class).equals(wanted));
    }

    private Job findsExactly(String[] values, Function<String, Object> form) {
        return () -> {
            Map<Object, Integer> lacking = new HashMap<>();
            for (String value : values) {
                lacking.merge(form.apply(value), 1, Integer::sum);
            }
            finds(values.length, record -> lacking.merge(form.apply(record.value()), -1, Integer::sum) >= 0)
                    .run();
        };
    }

    private static Job fails(Job assertion) {
        return () -> assertThatThrownBy(assertion::run).isInstanceOf(AssertionError.class);
    }

    private static <T> T read(String json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
