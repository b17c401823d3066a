package io.tidemark.spring.internal;

import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.spring.SpringBootPipeline;
import io.tidemark.spring.TwoClusters;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.messaging.handler.annotation.SendTo;

class WiringIT extends TwoClusters {
    @EnableAutoConfiguration
    static class OwnClients {
        @Bean
        static ProducerFactory<?, ?> producers(@Value("${usual}") String servers) {
            return new DefaultKafkaProducerFactory<>(
                    Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
        }

        @KafkaListener(topics = "orders", groupId = "billing", properties = "bootstrap.servers=${usual}")
        @SendTo("bills")
        String bill(String order) {
            return order;
        }
    }

    @Test
    void ownClientsLeaveTheUsualClusterAlone() throws Exception {
        assertBillsOnlyInTheClusterOfTheTest(withFile(OwnClients.class, ""));
    }

    @EnableAutoConfiguration
    static class LongBackOff {
        @KafkaListener(id = "backing-off", topics = "orders")
        void backOff(String order) throws InterruptedException {
            Thread.currentThread().setName("back-off for " + order);
            Thread.sleep(Duration.ofMinutes(2).toMillis());
        }
    }

    @Test
    void killEndsAListenerInItsBackOff() {
        Pipeline pipeline = started(SpringBootPipeline.of(LongBackOff.class));
        try {
            await("the back-off")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> listeners().anyMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
        } finally {
            pipeline.kill();
        }

        await("the end of the listener")
                .atMost(Duration.ofSeconds(30))
                .until(() -> listeners().findAny().isEmpty());
    }

    private static Stream<Thread> listeners() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("back-off for order-0"));
    }
}
