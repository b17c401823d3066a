package com.example.archive;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.postgresql.PostgreSQLContainer;

/**
 * Testcontainers runs the database, so this test needs Docker or another container engine. The Kafka cluster runs in
 * the JVM of the test. {@code @KafkaCluster} gives the application the address of Kafka, and
 * {@code @DynamicPropertySource} gives it the address of the database.
 */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
class ArchiveTest {
    /** The connection is not encrypted, so that the proxy of {@code verify()} can read the statements. */
    static final PostgreSQLContainer POSTGRES =
            new PostgreSQLContainer("postgres:17-alpine").withUrlParam("sslmode", "disable");

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        POSTGRES.start(); // It runs until the JVM ends, because Spring keeps the application for later tests.
        properties.add("spring.datasource.url", POSTGRES::getJdbcUrl);
        properties.add("spring.datasource.username", POSTGRES::getUsername);
        properties.add("spring.datasource.password", POSTGRES::getPassword);
    }

    @Autowired
    JdbcTemplate jdbc;

    /**
     * Waits for the end of processing before it reads the table. If it waited only for the row, it could pass before
     * the listener has seen the second record. The listener writes to no topic, so the assertion checks the input.
     */
    @Test
    void repeatedOrderIsStoredOnce(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-a")).get();
        producer.send(new ProducerRecord<>("orders", "order-a")).get();

        assertThat(cluster.topic("orders")).sinceTestBegan().whenProcessed("orders").hasRecords(2);
        assertThat(jdbc.queryForList("select order_id from archive", String.class)).containsOnlyOnce("order-a");
    }

    /**
     * {@code verify()} puts a proxy between the application and the database. It then kills the application between
     * statements, makes statements fail, and breaks connections.
     */
    @Test
    void storesEachOrderOnce(Cluster cluster) throws Exception {
        ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("order-${n}")
                .pipeline(1, SpringBootPipeline.ofTest(this))
                .verify();
    }
}
