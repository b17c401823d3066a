package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;

import io.tidemark.spring.SpringBootPipeline;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

@SpringBootTest(properties = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}")
@EmbeddedKafka
class EmbeddedKafkaTest extends Verdicts {
    @MockitoSpyBean
    Shop shop;

    @MockitoSpyBean
    Payments spy;

    @Test
    void storesEachOrderOnce() throws Exception {
        doReturn(-1L).when(spy).count();

        kills().pipeline(1, SpringBootPipeline.ofTest(this, context -> assertThat(
                                context.getBean(Payments.class).count())
                        .isNegative()))
                .verify();
    }
}
