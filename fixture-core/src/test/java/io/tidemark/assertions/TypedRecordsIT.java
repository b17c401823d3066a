package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.tidemark.Cluster;
import io.tidemark.TopicHandle;
import io.tidemark.clients.RecordDeserializer;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A wait with the timeout {@code LONG} must end early, because it is longer than that of the tests. */
@Timeout(120)
class TypedRecordsIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(200);

    private static Cluster cluster;
    private static Producer<String, byte[]> producer;

    private final TopicHandle topic =
            cluster.topic(cluster.createTopic(spec -> spec.partitions(2).config("retention.ms", "-1")));

    record Bill(String orderId, int amount) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record SnakeBill(String orderId) {}

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().start();
        producer = cluster.clients().producer(String.class, byte[].class);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** A single quote stands for a double quote. */
    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private void send(int partition, String key, String value, String... headers) {
        sendBytes(partition, key, value == null ? null : json(value).getBytes(UTF_8), headers);
    }

    private void sendBytes(int partition, String key, byte[] value, String... headers) {
        ProducerRecord<String, byte[]> record = new ProducerRecord<>(topic.name(), partition, 7_000L, key, value);
        for (int index = 0; index < headers.length; index += 2) {
            record.headers().add(headers[index], headers[index + 1].getBytes(UTF_8));
        }
        assertThat(producer.send(record)).succeedsWithin(LONG);
    }

    private RecordsAssert<String, Bill> bills(Duration timeout) {
        return assertThat(topic).eventually(timeout).records(String.class, Bill.class);
    }

    @Test
    void everyPartOfARecordCanBeMatched() {
        send(1, "a", null);
        send(0, null, "{'amount':30,'orderId':'a','unknown':1}", "trace", "old", "trace", "t-1");

        assertThat(topic)
                .records(String.class, Bill.class)
                .satisfy(all -> all.extracting(
                                TypedRecord::partition,
                                TypedRecord::key,
                                TypedRecord::value,
                                TypedRecord::isTombstone,
                                TypedRecord::timestamp,
                                bill -> bill.header("trace"))
                        .containsExactly(
                                tuple(0, null, new Bill("a", 30), false, Instant.ofEpochSecond(7), "t-1"),
                                tuple(1, "a", null, true, Instant.ofEpochSecond(7), null)));
    }

    @Test
    void nullMatchesOnlyATombstone() {
        String none = null;
        send(0, "text", "null");
        assertThat(topic).doesNotContainValues(none).jsonValues().doesNotContain(none);
        assertThatThrownBy(() -> assertThat(topic).hasValues((String[]) null))
                .hasMessageContainingAll("[<tombstone>]", "[null]");

        send(0, "a", "1");
        send(0, "a", null);
        assertThat(topic)
                .hasValuesOfKey("a", "1", null)
                .hasValuesOfKey("a", "1", "null")
                .hasValues(null, "null", "1")
                .containsValues(none)
                .hasValuesByKey(Map.of("a", Arrays.asList("1", null), "text", List.of("null")))
                .jsonValues()
                .containsExactlyInAnyOrder("null", null, "1");
        assertThatThrownBy(() -> assertThat(topic).doesNotContainValues(none))
                .hasMessageContaining("with [<tombstone>]");
    }

    @Test
    void aSearchForNoValueIsRefused() {
        List<ThrowingCallable> searches = List.of(
                () -> assertThat(topic).eventually().containsValues(),
                () -> assertThat(topic).doesNotContainValues(),
                () -> assertThat(topic.cluster().partition(topic.name(), 0).segments(1))
                        .hasFiles());

        assertThat(searches)
                .allSatisfy(search -> assertThatThrownBy(search)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("could not fail"));
    }

    @Test
    void annotationsOfJacksonAndDeserializersOfKafkaAreUsed() {
        send(0, "\0\0\0\7", "{'order_id':'a'}");

        assertThat(topic)
                .records(Integer.class, SnakeBill.class)
                .satisfy(all -> all.extracting("key", "value.orderId").containsExactly(tuple(7, "a")));
    }

    @Test
    void givenDeserializerGetsTheHeadersOncePerRecordAndStaysOpen() {
        List<String> calls = new ArrayList<>();
        Deserializer<String> ofValues = new Deserializer<>() {
            @Override
            public String deserialize(String name, byte[] data) {
                throw new UnsupportedOperationException();
            }

            @Override
            public String deserialize(String name, Headers headers, byte[] data) {
                calls.add(name);
                return new String(headers.lastHeader("type").value(), UTF_8);
            }

            @Override
            public void close() {
                calls.add("closed");
            }
        };
        send(0, "a", "x", "type", "Billed");

        assertThat(topic)
                .eventually(LONG)
                .records(RecordDeserializer.of(new StringDeserializer(), ofValues))
                .satisfy(all -> all.extracting(TypedRecord::value).containsExactly("Billed"));

        assertThat(calls).containsExactly(topic.name());
    }

    @Test
    void assertionsAreRunAgainWhateverTheyThrow() {
        AtomicInteger runs = new AtomicInteger();

        bills(LONG).satisfy(all -> {
            if (runs.incrementAndGet() == 3) {
                send(0, "a", "{'amount':30}");
            }
            all.satisfies(list -> assertThat(list.get(0).value().amount()).isEqualTo(30));
        });

        assertThat(runs).hasValueGreaterThan(3);
    }

    @Test
    void missShowsWhyEachRecordDoesNotPass() {
        send(0, "a", "{'amount':40}", "trace", "t-1");
        send(1, "a", null);

        assertThatThrownBy(() -> bills(SHORT)
                        .anySatisfy(bill -> assertThat(bill.value().amount()).isEqualTo(30)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "a=Bill[orderId=null, amount=40] with headers [trace=t-1] (partition 0, offset 0)",
                        "The record at offset 0 of " + topic + "-1 does not pass",
                        "but was: 40",
                        "thrown java.lang.NullPointerException");
    }

    @Test
    void fieldThatStaysEmptyFailsAClaimThatItsDefaultWouldPass() {
        send(0, "a", "{'order_id':'a'}");

        assertThatThrownBy(() -> bills(LONG)
                        .anySatisfy(bill -> assertThat(bill.value().orderId()).isNull()))
                .hasMessageContainingAll("order_id", "stay empty in the object");
    }

    @Test
    void noRecordSatisfiesNothing() {
        assertThatThrownBy(() ->
                        assertThat(topic).records(String.class, Bill.class).anySatisfy(bill -> {}))
                .hasMessageContaining("0 records");
    }

    @Test
    void claimAboutAllRecordsWaitsForAConsumerThatHasNotFinished() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        send(0, "a", "{'amount':30}");
        try (Consumer<String, String> application =
                cluster.clients().consumer(String.class, String.class, Map.of("enable.auto.commit", "false"))) {
            application.subscribe(List.of(topic.name()));
            assertThat(thread.submit(() -> application.poll(LONG)).get()).hasSize(1);

            bills(LONG).anySatisfy(bill -> assertThat(bill.key()).isEqualTo("a"));
            assertThat(topic).eventually(LONG).jsonValues().contains(json("{'amount':30}"));

            // A correct application may never commit.
            long startNanos = System.nanoTime();
            bills(SHORT).satisfy(all -> all.hasSize(1));
            assertThat(topic).eventually(SHORT).jsonValues().containsExactlyInAnyOrder(json("{'amount':30}"));
            assertThat(topic).eventually(SHORT).hasRecords(1).jsonValues().doesNotContain("{}");
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(SHORT.multipliedBy(3));

            AtomicInteger runs = new AtomicInteger();
            bills(LONG).satisfy(all -> {
                int run = runs.incrementAndGet();
                if (run == 5) {
                    send(0, "a", "{'amount':30}");
                }
                if (run > 5) {
                    application.close();
                }
                all.hasSize(run > 5 ? 2 : 1);
            });
            assertThat(runs).hasValueGreaterThan(5);
        } finally {
            thread.shutdown();
        }
    }

    @Test
    void recordThatComesAfterTheFirstSuccessFailsTheClaim() {
        AtomicInteger passes = new AtomicInteger();
        send(0, "early", "{}");

        assertThatThrownBy(() -> bills(Duration.ofSeconds(1)).satisfy(all -> {
                    all.hasSize(1);
                    if (passes.incrementAndGet() == 1) {
                        send(0, "late", "{}");
                    }
                }))
                .hasMessageContainingAll("late=Bill", "The assertion held while there was 1 record");
    }

    @Test
    void unreadableRecordFailsAtOnceWithItsPlaceAndBytes() {
        send(1, "a", "{'amount':30}", "type", "good");
        send(1, "b", "{'amount':30.5}", "type", "fraction");
        sendBytes(1, "c", new byte[] {0, 'x', (byte) 200}, "type", "binary");
        send(1, "d", "null", "type", "null");
        send(1, "e", "{} {}", "type", "two");
        TopicAssert waiting = assertThat(topic).eventually(LONG);

        assertThatThrownBy(() -> bills(LONG).anySatisfy(bill -> {}))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "The value at offset 1 of " + topic + "-1 cannot be read as Bill",
                        json("Its 15 bytes are:\n  {'amount':30.5}"));
        Map.of("binary", "\\x00x\\xC8", "null", "is no tombstone", "two", "Trailing token")
                .forEach((type, reason) -> assertThatThrownBy(() -> waiting.withHeader("type", type)
                                .records(String.class, Bill.class)
                                .anySatisfy(bill -> {}))
                        .hasMessageContaining(reason));
        assertThatThrownBy(() -> waiting.records(Long.class, byte[].class).anySatisfy(bill -> {}))
                .hasMessageContaining("The key at offset 0 of " + topic + "-1 cannot be read as Long");
        assertThatThrownBy(() -> waiting.jsonValues().contains(json("{'amount':30}")))
                .hasMessageContainingAll("offset 2 of " + topic + "-1 cannot be read as JSON", "not UTF-8");
        waiting.withHeader("type", "good").records(String.class, Bill.class).satisfy(all -> all.hasSize(1));
    }

    @Test
    void headersSelectRecordsForEveryAssertion() {
        send(0, "a", "one", "type", "Billed", "trace", "t-1");
        send(0, "b", "two", "type", "Billed");

        assertThat(topic).withHeader("type", "Billed").hasRecords(2);
        assertThat(topic)
                .withHeader("trace", "t-1")
                .withHeader("type", "Billed")
                .hasValues("one");
        assertThatThrownBy(() -> assertThat(topic).withHeader("type", "Bill").hasRecords(2))
                .hasMessageContainingAll(
                        "with the headers [type=Bill]",
                        "Left out: 2 records with other headers, such as [type=Billed, trace=t-1] and [type=Billed].");
    }

    @Test
    void jsonIsComparedByContent() {
        send(0, "a", "{'id':'a','amount':30.0,'tags':['x','y']}");
        send(1, "a", null);
        JsonValuesAssert values = assertThat(topic).jsonValues();

        values.containsExactlyInAnyOrder("null", json("{'tags':['x','y'], 'amount':30, 'id':'a'}"))
                .doesNotContain(json("{'id':'a'}"))
                .ignoringExtraFields()
                .contains(json("{'id':'a'}"))
                .doesNotContain(json("{'tags':['y','x']}"))
                .ignoringArrayOrder()
                .contains(json("{'tags':['y','x']}"));
        assertThatThrownBy(() -> values.ignoringExtraFields().doesNotContain(json("{'id':'a'}")))
                .hasMessageContaining("Not expected:\n  offset 0 of " + topic + "-0");
        assertThatThrownBy(() -> values.containsExactlyInAnyOrder("null", "null"))
                .hasMessageContaining("Missing: null");
        assertThatThrownBy(() -> values.containsExactlyInAnyOrder("null")).hasMessageContaining("Not expected");
    }

    @Test
    void missShowsTheNearestRecordAndTheFieldThatDiffers() {
        send(0, "b", "{'id':'b','total':{'amount':30}}");
        send(1, "a", "{'id':'a','total':{'amount':40}}");
        send(1, "c", "{'id':'c','total':{'amount':50}}");

        assertThatThrownBy(() -> assertThat(topic).jsonValues().contains(json("{'id':'a','total':{'amount':30}}")))
                .hasMessageContaining("The nearest record is at offset 0 of " + topic
                        + "-1, and differs here:\n    $.total.amount: expected 30 but was 40\n");
    }

    @Test
    void longExpectedValueDoesNotHideTheActualOne() {
        send(0, "a", "{'note':'short'}");

        assertThatThrownBy(() -> assertThat(topic).jsonValues().contains(json("{'note':'" + "x".repeat(300) + "'}")))
                .hasMessageContaining("but was \"short\"");
    }

    @Test
    void mistakesOfTheTestAreRefusedAtOnce() {
        TopicAssert waiting = assertThat(topic).eventually(LONG);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> waiting.jsonValues().doesNotContain("{id: 1}"))
                .withMessageContaining("[{id: 1}] in the test is not JSON");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> waiting.jsonValues().contains());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> waiting.records(String.class, long.class).anySatisfy(record -> {}))
                .withMessageContaining("wrapper class");
    }

    @Test
    void textAndJsonNeedNeitherKafkaClientsNorJackson() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("kafka-clients") && !entry.contains("jackson")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
            // Languages such as Groovy list the methods of a class.
            assertThat(loader.loadClass(TopicAssert.class.getName()).getDeclaredMethods())
                    .isNotEmpty();
            Callable<?> program = (Callable<?>) loader.loadClass(WithoutLibraries.class.getName())
                    .getConstructor()
                    .newInstance();

            assertThat(program.call().toString())
                    .contains("Add the test dependency tools.jackson.core:jackson-databind")
                    .contains("kafka-clients is not on the class path");
        }
    }

    /** Returns the messages for the types that need a missing library. */
    public static final class WithoutLibraries implements Callable<List<String>> {
        @Override
        public List<String> call() {
            List<String> messages = new ArrayList<>();
            try (Cluster own = Cluster.builder().topic("bills").start()) {
                own.transactions().open("billing", own.partition("bills", 0), "{\"a\":1}");
                TopicAssert bills = assertThat(own.topic("bills")).readUncommitted();
                bills.jsonValues().contains("{\"a\":1.0}");
                bills.records(byte[].class, String.class).satisfy(all -> all.hasSize(1));
                for (Class<?> type : List.of(Map.class, Long.class)) {
                    try {
                        bills.records(String.class, type).anySatisfy(record -> {});
                    } catch (IllegalStateException e) {
                        messages.add(e.getMessage());
                    }
                }
            }
            return messages;
        }
    }
}
