package io.tidemark.gallery.spring;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Writes each bill in the Kafka transaction of its listener container.
 *
 * <p>The mistake: {@code executeInTransaction} begins a transaction of its own, which commits without the offset.
 */
@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
public class TransactionalApplication {
    private final KafkaTemplate<String, String> kafka;
    private final boolean hasMistake;

    TransactionalApplication(
            KafkaTemplate<String, String> kafka, @Value("${billing.mistake:false}") boolean hasMistake) {
        this.kafka = kafka;
        this.hasMistake = hasMistake;
    }

    @KafkaListener(topics = "orders")
    void bill(ConsumerRecord<String, String> order) {
        if (hasMistake) {
            kafka.executeInTransaction(own -> own.send("bills", order.key(), order.value()));
        } else if (!kafka.isTransactional()) {
            kafka.send("bills", order.key(), order.value()).join();
        } else {
            kafka.send("bills", order.key(), order.value());
        }
    }

    /** By default a container whose producer is fenced goes on without seeking back, and loses the rest of its poll. */
    @Bean
    static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> stopWhenFenced(
            @Value("${billing.stop-when-fenced:true}") boolean stops) {
        return container -> container.getContainerProperties().setStopContainerWhenFenced(stops);
    }

    @EventListener
    void restartWhenFenced(ConsumerStoppedEvent event) {
        if (event.getReason() == ConsumerStoppedEvent.Reason.FENCED) {
            event.getSource(MessageListenerContainer.class).start();
        }
    }

    /** Spring's default would skip a record after ten attempts. */
    @Bean
    static AfterRollbackProcessor<Object, Object> afterRollback() {
        return new DefaultAfterRollbackProcessor<>(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
