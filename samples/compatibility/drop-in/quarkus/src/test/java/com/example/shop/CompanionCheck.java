package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.quarkus.test.kafka.InjectKafkaCompanion;
import io.quarkus.test.kafka.KafkaCompanionResource;
import io.smallrye.reactive.messaging.kafka.companion.KafkaCompanion;
import io.tidemark.dropin.DropIn;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without the Dev Service, the companion starts a container of Strimzi. */
@QuarkusTest
@TestProfile(CompanionCheck.TurnedOff.class)
@QuarkusTestResource(value = KafkaCompanionResource.class, restrictToAnnotatedClass = true)
class CompanionCheck {
    public static class TurnedOff implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("quarkus.kafka.devservices.enabled", "false");
        }
    }

    @InjectKafkaCompanion
    KafkaCompanion kafka;

    @Test
    void onlyTheContainerIsReplaced() {
        assertTrue(kafka.getBootstrapServers().startsWith("PLAINTEXT://"), "the address is that of Strimzi");
        assertEquals(DropIn.cluster().clusterId(), kafka.cluster().clusterId());
    }
}
