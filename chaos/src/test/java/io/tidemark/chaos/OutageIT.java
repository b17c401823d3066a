package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Outages in real time. {@code LongOutageIT} of the samples has one with the clock of the clients. */
@Timeout(120)
class OutageIT extends ThreeBrokers {
    private static final Duration SHORT = Duration.ofMillis(300);

    @Test
    void aSendThatIsGivenUpNeverArrives() throws Exception {
        String topic = topic();
        String other = topic();
        CompletableFuture<Future<RecordMetadata>> retried = new CompletableFuture<>();
        Map<String, String> impatient =
                Map.of("request.timeout.ms", "900", "delivery.timeout.ms", "1000", "linger.ms", "0");
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class, impatient);
                Producer<String, String> patient = cluster.clients().producer(String.class, String.class);
                Chaos chaos = Chaos.on(cluster)) {
            chaos.outage().topic(topic).lasting(SHORT, () -> {
                assertThatThrownBy(() -> done(send(producer, topic))).hasCauseInstanceOf(RetriableException.class);
                assertThat(send(patient, other)).succeedsWithin(SOON);
                retried.complete(send(patient, topic));
            });

            assertThat(done(retried.join()).offset()).isZero();
        }
    }

    @Test
    void aCommitTimesOutAndWorksAfterTheHeal() {
        String topic = topic();
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
        try (Consumer<String, String> consumer =
                        cluster.clients().consumer(String.class, String.class, Map.of("group.id", topic));
                Chaos chaos = Chaos.on(cluster)) {
            consumer.commitSync(offsets);

            chaos.outage().group(topic).untilHealed();
            assertThatThrownBy(() -> consumer.commitSync(offsets, SHORT)).isInstanceOf(TimeoutException.class);

            chaos.healRequests();
            consumer.commitSync(offsets);
        }
    }

    @Test
    void aTransactionThatOutlastsItIsCommitted() throws Exception {
        String topic = topic();
        try (Producer<String, String> producer =
                        cluster.clients().producer(String.class, String.class, Map.of("transactional.id", topic));
                Chaos chaos = Chaos.on(cluster)) {
            producer.initTransactions();
            producer.beginTransaction();
            done(send(producer, topic));
            FutureTask<Void> commit = new FutureTask<>(producer::commitTransaction, null);

            chaos.outage().transactionalId(topic).lasting(SHORT, () -> Thread.startVirtualThread(commit));

            assertThat(commit).succeedsWithin(SOON);
        }
    }
}
