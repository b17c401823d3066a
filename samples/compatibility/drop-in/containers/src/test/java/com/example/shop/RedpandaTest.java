package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.redpanda.RedpandaContainer;

@Timeout(180)
class RedpandaTest {
    @Test
    void keepsSchemasAndOrders() throws Exception {
        try (var redpanda = new RedpandaContainer("redpandadata/redpanda:v24.2.4")) {
            redpanda.start();

            var register = HttpRequest.newBuilder(
                            URI.create(redpanda.getSchemaRegistryAddress() + "/subjects/orders-value/versions"))
                    .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"schemaType\": \"JSON\", \"schema\": \"{}\"}"))
                    .build();
            String answer = HttpClient.newHttpClient()
                    .send(register, HttpResponse.BodyHandlers.ofString())
                    .body();
            assertTrue(answer.contains("\"id\":1"), answer);
            try (var orders = Billing.producer(redpanda.getBootstrapServers())) {
                orders.send(new ProducerRecord<>("orders", "tea")).get();
            }
            Shop.await(redpanda.getBootstrapServers(), "orders", "tea");
        }
    }
}
