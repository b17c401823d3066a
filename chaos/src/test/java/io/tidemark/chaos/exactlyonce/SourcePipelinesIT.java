package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the verdict on applications that copy a table to a topic, and differ in where they continue after a kill. */
class SourcePipelinesIT {
    private final List<Long> table = new CopyOnWriteArrayList<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Cluster cluster = Cluster.builder().start();
    private final String topic = cluster.createTopic(settings -> settings.partitions(1));

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void holdsIfItContinuesAfterItsCommittedOutput() throws Exception {
        assertThat(continuingAt(this::committedRows).verdict().assertHolds().killsAtWork())
                .isEqualTo(2);
    }

    @Test
    void findsDuplicatesIfItStoresItsPositionAfterTheCommit() throws Exception {
        assertThat(continuingAt(acknowledged::get).verdict().kinds()).containsExactly(Finding.Kind.DUPLICATED);
    }

    @Test
    void oneKillFindsThatItAlwaysStartsAtTheFirstRow() throws Exception {
        assertThat(continuingAt(() -> 0).kills(1).verdict().kinds()).containsExactly(Finding.Kind.DUPLICATED);
    }

    @Test
    void killAtRestShowsNothing() throws Exception {
        ExactlyOnce test = continuingAt(this::committedRows)
                .kills(0)
                .during(run -> run.send(3).awaitOutputs(3).kill(0));

        assertThat(test.verdict().conclusion()).isEqualTo(Conclusion.SHOWN_NOTHING);
    }

    @Test
    void refusesSettingsForAnInputTopic() {
        assertThatThrownBy(() -> continuingAt(() -> 0).group("billing").verdict())
                .hasMessageContaining("cannot be combined");
    }

    private int committedRows() {
        return cluster.topic(topic).readCommittedRecords().size();
    }

    private ExactlyOnce continuingAt(IntSupplier firstRow) {
        return ExactlyOnce.on(cluster)
                .fromSource(table::add)
                .to(topic)
                .records(15)
                .kills(2)
                .withoutDisturbances()
                .pipeline(1, instance -> Pipeline.of(() -> start(instance, firstRow)));
    }

    private AutoCloseable start(Pipeline.Instance instance, IntSupplier firstRow) {
        Producer<String, String> producer = cluster.clients()
                .producer(
                        String.class,
                        String.class,
                        Map.of(
                                "bootstrap.servers",
                                instance.bootstrapServers(),
                                "transactional.id",
                                "copy",
                                "retry.backoff.ms",
                                "10"));
        producer.initTransactions();
        acknowledged.set(firstRow.getAsInt());
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        thread.scheduleWithFixedDelay(() -> copyNewRows(producer), 0, 5, TimeUnit.MILLISECONDS);
        return () -> {
            thread.shutdownNow();
            assertThat(thread.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            producer.close(Duration.ZERO);
        };
    }

    private void copyNewRows(Producer<String, String> producer) {
        int end = table.size();
        if (acknowledged.get() < end) {
            producer.beginTransaction();
            IntStream.range(acknowledged.get(), end)
                    .forEach(row -> producer.send(
                            new ProducerRecord<>(topic, table.get(row).toString())));
            producer.commitTransaction();
            acknowledged.set(end);
        }
    }
}
