package com.example.outbox;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.jdbc.Sql;

/**
 * Verifies that every stored order has its event, wherever the service crashes. The test takes minutes, because it
 * tries many faults one after the other.
 *
 * <p>A call may fail during a fault. The order and its event must then either both exist, or both be missing. No row
 * may stay in the outbox: Tidemark sees the rows come and go, and reports one that the relay leaves behind.
 */
@SpringBootTest
@KafkaCluster(brokers = 3, topics = @Topic(name = "order-events"))
class OutboxTest {
    @Test
    @Sql(statements = {
        "create table orders(order_id varchar primary key)",
        "create table outbox(id identity, order_id varchar)"
    })
    void everyStoredOrderHasItsEvent(Cluster cluster) throws Exception {
        ExactlyOnce.on(cluster)
                // The service reads no topic, so calls are its input. The number n is different in each call.
                // To call it over HTTP, use webEnvironment = RANDOM_PORT, send the request to application.port(),
                // and throw an exception if the request is not accepted.
                .fromCalls((n, application) -> application.bean(OrderService.class).place("order-" + n))
                // This allows the same event twice. A relay that crashes after the send and before the delete has to
                // send the event again. The rows of the table "orders" must still be written once.
                .atLeastOnce()
                .pipeline(1, SpringBootPipeline.ofTest(this))
                .verify();
    }
}
