package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.KillTest;
import io.tidemark.chaos.exactlyonce.KillVerdict;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/**
 * Tests an application that commits the offset of an order before it writes the bill. Its plain test passes. The same
 * test finds the bug when the application is killed at each of its requests.
 */
class OrdersSurviveEveryKillIT {
    // docs: kill everywhere
    @KillEverywhere(client = "billing")
    @KafkaCluster(
            shared = true,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void everyOrderIsBilled(Cluster cluster, Producer<String, String> orders, TestedApplication application)
            throws Exception {
        orders.send(new ProducerRecord<>("orders", "order-0")).get();

        application.start(servers -> new OrderBilling(servers, false));

        assertThat(cluster.topic("bills")).eventually().containsValues("bill for order-0");
    }
    // docs: end

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void plainTestPassesInSpiteOfTheBug(Cluster cluster, TestedApplication application) throws Exception {
        testWithBug(cluster, application);
    }

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @WithoutHabits // the runs must send the same requests
    void killsFindTheBug(Cluster cluster) throws Exception {
        // docs: kill test
        KillVerdict verdict = KillTest.on(cluster)
                .client("billing")
                .sameRecordsIn("bills")
                .timeLimit(Duration.ofMinutes(5))
                .verdict(application -> testWithBug(cluster, application));
        // docs: end

        assertThat(verdict.findings())
                .as(verdict.report())
                .extracting(Throwable::getMessage)
                .containsExactly("killed after OFFSET_COMMIT 1: lost bill for order-0 in bills");
    }

    private static void testWithBug(Cluster cluster, TestedApplication application) throws Exception {
        Producer<String, String> orders = cluster.clients().producer(String.class, String.class);
        orders.send(new ProducerRecord<>("orders", "order-0")).get();

        application.start(servers -> new OrderBilling(servers, true));

        assertThat(cluster.topic("bills")).eventually(Duration.ofMinutes(2)).containsValues("bill for order-0");
    }
}
