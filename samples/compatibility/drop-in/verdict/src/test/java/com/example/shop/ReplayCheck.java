package com.example.shop;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.util.backoff.FixedBackOff;

/** A test that knows nothing of Tidemark. {@code .ci/drop-in} runs it with {@code tidemark.replay}, and reads the report. */
@SpringBootTest(properties = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}")
@EmbeddedKafka
class ReplayCheck {
    @TestConfiguration
    static class EndlessRetries {
        @Bean
        DefaultErrorHandler errorHandler() {
            return new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
        }
    }

    @Test
    void storesAnOrder(@Autowired KafkaTemplate<String, String> kafka, @Autowired Payments payments) {
        kafka.send("orders", "order-1");

        await().atMost(Duration.ofSeconds(30)).until(() -> payments.existsById("order-1"));
    }
}
