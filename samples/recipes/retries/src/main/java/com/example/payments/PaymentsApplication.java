package com.example.payments;

import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** A listener that tries each payment three times, and then moves it to a dead letter topic. */
@SpringBootApplication
class PaymentsApplication {
    /** A service that can fail. */
    interface Bank {
        void charge(String payment);
    }

    private final Bank bank;

    PaymentsApplication(Bank bank) {
        this.bank = bank;
    }

    @KafkaListener(topics = "payments", groupId = "payments")
    void pay(String payment) {
        bank.charge(payment);
    }

    @Bean
    static DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> kafka) {
        var deadLetters = new DeadLetterPublishingRecoverer(
                kafka, (record, error) -> new TopicPartition("payments-dlt", record.partition()));
        return new DefaultErrorHandler(deadLetters, new FixedBackOff(100, 2));
    }
}
