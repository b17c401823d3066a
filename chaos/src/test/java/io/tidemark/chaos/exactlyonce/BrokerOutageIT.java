package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Life;
import io.tidemark.requests.ClientFault;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class BrokerOutageIT {
    private static final Map<String, String> SHORT =
            Map.of("delivery.timeout.ms", "1000", "request.timeout.ms", "1000");

    @Test
    void findsASendWhoseTimeoutIsIgnored() throws Exception {
        assertThat(verdict(SHORT, true).kinds()).containsExactly(Finding.Kind.LOST);
    }

    @Test
    void endsWhenTheProducerGivesUp() throws Exception {
        assertThat(verdict(SHORT, false).assertHolds().report())
                .contains("got retriable errors for send to bills until it gave up");
    }

    @Tag("slow")
    @Test
    void saysThatALongerOutageWasNotTried() throws Exception {
        assertThat(verdict(Map.of(), true).assertHolds().report())
                .contains("a long outage of the brokers at PRODUCE to bills", "@ClientClock");
    }

    private static ExactlyOnceVerdict verdict(Map<String, String> timeouts, boolean ignoresTimeout) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(1))
                .topic("bills", topic -> topic.partitions(1))
                .start()) {
            return ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .atLeastOnce()
                    .only(ClientFault.BROKER_OUTAGE)
                    .pipeline(
                            1,
                            instance -> new Application(instance, started -> relay(started, timeouts, ignoresTimeout)))
                    .verdict();
        }
    }

    private static void relay(Life started, Map<String, String> timeouts, boolean ignoresTimeout) throws Exception {
        Consumer<String, String> consumer = started.consumer(Map.of());
        Producer<String, String> producer = started.producer(timeouts);
        while (!started.isOver()) {
            for (ConsumerRecord<String, String> order : started.poll(consumer)) {
                try {
                    producer.send(started.processed(order)).get();
                } catch (ExecutionException e) {
                    if (!ignoresTimeout || !(e.getCause() instanceof RetriableException)) {
                        throw e;
                    }
                }
            }
            consumer.commitSync();
        }
    }
}
