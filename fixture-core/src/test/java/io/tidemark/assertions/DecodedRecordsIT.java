package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterService;
import io.tidemark.OpenTransaction;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.state.ReplicaRecord;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An assertion decodes only the values that it needs. A service of the cluster sees each one that is decoded. */
class DecodedRecordsIT {
    private static final int COUNT = 300;
    private static final int SHOWN = TopicRecords.MOST_SHOWN;
    private static final AtomicInteger DECODED = new AtomicInteger();

    private static Cluster cluster;
    private static Producer<String, String> producer;

    private final TopicHandle topic = cluster.topic(cluster.createTopic(spec -> spec.partitions(2)));

    private static final class Counting implements ClusterService {
        @Override
        public String name() {
            return "counter";
        }

        @Override
        public ReplicaRecord decode(String topic, ReplicaRecord record) {
            DECODED.addAndGet(record.value() == null ? 0 : 1);
            return record;
        }

        @Override
        public void close() {}
    }

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().service(started -> new Counting()).start();
        producer = cluster.clients().producer(String.class, String.class);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void countAndSearchStopDecodingOnceTheyKnowEnough() {
        write(0, String::valueOf);

        assertThat(decodedBy(() -> assertThat(topic).hasRecords(COUNT))).isEqualTo(SHOWN);
        assertThat(decodedBy(() -> assertThat(topic).containsValues("49"))).isEqualTo(50);
        assertThat(decodedBy(() -> assertThat(topic).hasValuesOfKey("key-99", "99")))
                .isEqualTo(SHOWN + 1);
        assertThat(decodedBy(() -> assertThat(topic).hasNoDuplicateValues())).isEqualTo(COUNT);
    }

    @Test
    @SuppressWarnings("try") // An announcement is only closed.
    void recordsThatASelectionLeavesOutAreNotDecoded() throws Exception {
        write(0, String::valueOf);
        try (AutoCloseable test = RunningTests.of(cluster).begin("one")) {
            open("aborted").abort();
            open("new").commit();

            assertThat(decodedBy(() -> assertThat(topic).sinceTestBegan().hasValues("new")))
                    .isEqualTo(1);
            assertThat(decodedBy(
                            () -> assertThat(topic).withHeader("type", "other").hasValues()))
                    .isZero();
            assertThatThrownBy(() -> assertThat(topic).sinceTestBegan().hasNoRecords())
                    .hasMessageContainingAll("300 records from before the test", "1 record of aborted transactions");
        }
    }

    @Test
    void bothOutcomesOfAnOpenTransactionComeFromOneReading() {
        write(1, String::valueOf);
        open("-1");

        assertThat(decodedBy(() -> assertThat(topic).jsonValues().contains("299")))
                .isEqualTo(COUNT + 1);
        assertThatThrownBy(() -> assertThat(topic).jsonValues().contains("-1"))
                .hasMessageContainingAll(
                        "300 records, with", "nearest record is at offset 0 of " + topic + "-1", "if they are aborted");
        assertThatThrownBy(() -> assertThat(topic).hasRecords(COUNT))
                .hasMessageContainingAll("301", "if they are committed");
    }

    @Test
    void newestRecordOfAnyPartitionIsTriedBeforeOlderOnesAndTheOldestIsFound() {
        String padding = "x".repeat(10_000);
        write(0, number -> "a" + number + padding);
        write(1, number -> "b" + number + padding);
        RecordsAssert<String, String> records = assertThat(topic).records(String.class, String.class);
        AtomicInteger runs = new AtomicInteger();

        records.anySatisfy(record -> {
            runs.incrementAndGet();
            assertThat(record.value().startsWith("a299x")).isTrue();
        });

        assertThat(runs).hasValueLessThan(10);
        records.anySatisfy(
                record -> assertThat(record.value().startsWith("a0x")).isTrue());
    }

    @Test
    void messagesCountWhatTheyDoNotKeep() {
        write(0, number -> "same");
        write(1, number -> "same");

        assertThatThrownBy(() -> assertThat(topic).hasNoDuplicateValues())
                .hasMessageContainingAll("same and 589 more]", "was written 600 times", "offset 3 (and 596 more)");
        assertThatThrownBy(() -> assertThat(topic).hasEachKeyInOnePartition())
                .hasMessageContainingAll(
                        "key-0 in [0, 1]; key-1 in [0, 1]; key-10 in [0, 1]; key-100 in", "and 290 more");
    }

    private void write(int partition, IntFunction<String> value) {
        IntStream.range(0, COUNT)
                .forEach(number -> producer.send(
                        new ProducerRecord<>(topic.name(), partition, "key-" + number, value.apply(number))));
        producer.flush();
    }

    private OpenTransaction open(String value) {
        return cluster.transactions().open(topic.name(), topic.partition(0), value);
    }

    private static int decodedBy(Runnable assertion) {
        DECODED.set(0);
        assertion.run();
        return DECODED.get();
    }
}
