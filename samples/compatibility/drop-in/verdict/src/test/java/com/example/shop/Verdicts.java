package com.example.shop;

import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.dropin.DropIn;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** What the tests with a context of their own have in common. */
@DirtiesContext
abstract class Verdicts {
    @Autowired
    Payments payments;

    @Autowired
    KafkaTemplate<String, String> kafka;

    ExactlyOnce kills() {
        return ExactlyOnce.on(DropIn.cluster())
                .from("orders")
                .inputExample("order-${n}")
                .only(ClientFault.KILL)
                .pipeline(1, SpringBootPipeline.ofTest(this));
    }

    @AfterEach
    void contextWorksAfterwards() {
        kafka.send("orders", "afterwards");
        await().atMost(Duration.ofSeconds(30)).until(() -> payments.existsById("afterwards"));
    }
}
