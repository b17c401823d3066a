package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.tidemark.dropin.DropIn;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** For runs in which the drop-in must start nothing. The application then may have no Kafka, so it has no channels. */
@QuarkusTest
@TestProfile(LeftAlone.NoChannels.class)
class LeftAlone {
    public static class NoChannels implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of(
                    "quarkus.arc.exclude-types", Billing.class.getName(),
                    "mp.messaging.incoming.orders.enabled", "false",
                    "mp.messaging.outgoing.bills.enabled", "false");
        }
    }

    @Test
    void noClusterRuns() {
        assertThrows(IllegalStateException.class, DropIn::cluster);
    }
}
