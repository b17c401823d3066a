package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.ClientClock;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/**
 * A shop ignores the result of {@code send}, because the producer retries. Its test with a short outage passes. An outage
 * that is longer than {@code delivery.timeout.ms} shows that it loses orders.
 */
class LongOutageIT {
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void shortOutageHidesTheBug(Cluster cluster, Chaos chaos, Producer<String, String> shop) {
        RequestFault outage = chaos.requests().on("PRODUCE").answer(ErrorCode.NOT_ENOUGH_REPLICAS);
        shop.send(new ProducerRecord<>("orders", "order-1"));
        outage.awaitTriggered(Duration.ofMinutes(1)).heal();

        assertThat(cluster.topic("orders")).eventually().hasValues("order-1");
    }

    // docs: client clock
    @Test
    @ClientClock
    @KafkaCluster(topics = @Topic(name = "orders"))
    void longOutageLosesTheOrder(Cluster cluster, Chaos chaos, Producer<String, String> shop) {
        RequestFault outage = chaos.requests().on("PRODUCE").hold();
        Future<RecordMetadata> sent = shop.send(new ProducerRecord<>("orders", "order-1"));
        outage.awaitTriggered(Duration.ofMinutes(1));

        cluster.clock().withClients().advance(Duration.ofMinutes(2));

        assertThatThrownBy(sent::get).hasCauseInstanceOf(TimeoutException.class); // now, not in two minutes
        assertThat(cluster.topic("orders")).hasNoRecords();
    }
    // docs: end

    // docs: outage
    @Test
    @ClientClock
    @KafkaCluster(topics = @Topic(name = "orders"))
    void orderIsLostForGood(Cluster cluster, Chaos chaos, Producer<String, String> shop) {
        chaos.outage().lasting(Duration.ofMinutes(3), () -> shop.send(new ProducerRecord<>("orders", "order-1")));

        shop.flush();
        assertThat(cluster.topic("orders")).hasNoRecords();
    }
    // docs: end
}
