package com.example.shop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.testcontainers.kafka.KafkaContainer;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = "tidemark.shared=bank")
class ServiceConnectionTest extends Verdicts {
    @TestConfiguration
    static class Services {
        @Bean
        @ServiceConnection
        KafkaContainer kafka() {
            return new KafkaContainer("apache/kafka:3.9.1");
        }

        @Bean
        HttpServer bank() throws IOException {
            HttpServer bank = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            bank.createContext("/", exchange -> {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            bank.start();
            return bank;
        }

        @Bean
        DynamicPropertyRegistrar addresses(HttpServer bank) {
            return properties -> properties.add(
                    "bank.url", () -> "http://127.0.0.1:" + bank.getAddress().getPort());
        }
    }

    @Test
    void findsTheRepeatedCharge() {
        assertThatThrownBy(kills()::verify).hasMessageContainingAll("left 2 requests", "POST /charges");
    }
}
