package com.example.payments;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/**
 * Tests the retries and the dead letter topic. The tests share one application and one cluster, so each test uses a
 * value of its own.
 *
 * <p>If your listener has {@code @RetryableTopic}, Spring commits the offset as soon as it has moved a failed record to
 * a retry topic. {@code whenProcessed} also waits for the listeners of the retry topics. Pass the names of these topics
 * after the input, because their listeners may not have joined yet.
 *
 * <p>{@code ExactlyOnce.verify()} does not count a record in a dead letter topic as lost. It lists the record as "set
 * aside", and asks whether that is allowed.
 */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@Import(RetriesTest.FakeBank.class)
@KafkaCluster(topics = {@Topic(name = "payments"), @Topic(name = "payments-dlt")})
class RetriesTest {
    /** Refuses the first attempt of each payment, and every attempt of a declined one. */
    static class FakeBank implements PaymentsApplication.Bank {
        final Map<String, Integer> attempts = new ConcurrentHashMap<>();

        @Override
        public void charge(String payment) {
            int attempt = attempts.merge(payment, 1, Integer::sum);
            if (payment.startsWith("declined") || attempt == 1) {
                throw new IllegalStateException("The bank has refused " + payment);
            }
        }
    }

    @Autowired
    FakeBank bank;

    /**
     * Checks that a record is not in the dead letter topic. {@code whenProcessed} first waits until the listener has
     * finished with the record.
     */
    @Test
    void paymentSucceedsAtTheSecondAttempt(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("payments", "valid-1")).get();

        assertThat(cluster.topic("payments-dlt")).whenProcessed("payments").doesNotContainValues("valid-1");
        assertThat(bank.attempts).containsEntry("valid-1", 2);
    }

    @Test
    void paymentIsSetAsideAfterThreeAttempts(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("payments", "declined-2")).get();

        assertThat(cluster.topic("payments-dlt")).eventually().containsValues("declined-2");
        assertThat(bank.attempts).containsEntry("declined-2", 3);
    }

    /**
     * The broker refuses the first dead letter. A wrong error handler would commit the offset anyway, and lose the
     * payment.
     */
    @Test
    void paymentIsKeptIfItsDeadLetterIsRefused(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        chaos.requests().on("PRODUCE").topic("payments-dlt").once().answer(ErrorCode.INVALID_RECORD);

        producer.send(new ProducerRecord<>("payments", "declined-3")).get();

        assertThat(cluster.topic("payments-dlt")).eventually().containsValues("declined-3");
    }
}
