package com.example.shop;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

@SpringBootTest(properties = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}")
@EmbeddedKafka
class EmbeddedKafkaTest extends Verdicts {
    @MockitoSpyBean
    Shop shop;

    @Test
    void storesEachOrderOnce() throws Exception {
        kills().verify();
    }
}
