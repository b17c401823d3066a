package com.example.shop;

import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.web.client.RestClient;

/** Stores each order once. If it has a bank, it also charges an order again that is delivered again. */
@SpringBootApplication
class Shop {
    @Autowired
    Payments payments;

    @Value("${bank.url:}")
    String bank;

    @KafkaListener(topics = "orders", groupId = "shop")
    void pay(String order) {
        if (!bank.isEmpty()) {
            RestClient.create(bank)
                    .post()
                    .uri("/charges")
                    .body(order)
                    .retrieve()
                    .toBodilessEntity();
        }
        Payment payment = new Payment();
        payment.id = order;
        payments.save(payment);
    }

    @Bean
    static NewTopic orders() {
        return new NewTopic("orders", 2, (short) 1);
    }
}
