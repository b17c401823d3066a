package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.evidence.Evidence;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class ProvokedDeadLetterIT {
    @Test
    void aDeadLetterComesFirstOnlyIfItIsTheLastInput() throws Exception {
        try (Scene scene = new Scene()) {
            scene.start(builder ->
                    builder.topic("orders").topic("orders-dlt").topic("bills").topic("bils"));
            Producer<String, String> shop = scene.producer("shop");
            Steps.send(shop, "poison");
            shop.send(new ProducerRecord<>("orders-dlt", "poison")).get();
            assertThat(findingsOf(scene).get(0)).contains("poison was set aside");

            Steps.send(shop, "5");
            shop.send(new ProducerRecord<>("bils", "20")).get();
            assertThat(findingsOf(scene))
                    .satisfiesExactly(
                            first -> assertThat(first).contains("[bils]"),
                            second -> assertThat(second).contains("poison was set aside"));
        }
    }

    private static List<String> findingsOf(Scene scene) {
        Throwable failure =
                catchThrowable(() -> assertThat(scene.cluster().topic("bills")).hasValues("20"));
        return Evidence.of(scene.cluster(), "test", failure).findings().lines().toList();
    }
}
