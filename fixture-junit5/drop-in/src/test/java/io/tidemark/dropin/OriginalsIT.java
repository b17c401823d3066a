package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** This class must not name {@code DropIn}, which says that a test needs Tidemark. */
@Timeout(120)
class OriginalsIT {
    @EmbeddedKafka(kraft = true)
    static class ReadsTheServer {
        @Test
        void reads(EmbeddedKafkaBroker broker) {
            assertThat(((EmbeddedKafkaKraftBroker) broker).getCluster()).isNotNull();
        }
    }

    @Test
    void parameterOfJUnitMakesALaterCallAnErrorOfTheStart() {
        var failures = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("tidemark.drop-in", "strict")
                .selectors(selectClass(ReadsTheServer.class))
                .execute()
                .containerEvents()
                .failed()
                .map(event ->
                        event.getRequiredPayload(TestExecutionResult.class).toString());

        assertThat(failures).singleElement().asString().contains("getCluster()", "OriginalsIT calls it");
        assertThat(System.getProperty("tidemark.drop-in")).isNull();
    }
}
